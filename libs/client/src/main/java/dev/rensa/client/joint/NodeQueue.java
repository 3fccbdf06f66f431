package dev.rensa.client.joint;

import dev.rensa.client.error.JointException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;

/** One reading of a node's queue for one account. */
final class NodeQueue {

    private static final int NOT_FOUND = 404;

    /** P-32: how many of the next nonces the queue takes. */
    private static final int OPEN_NONCES = 32;

    /** The nonce follows the version, the network's id and the sender. */
    private static final int NONCE_DIGIT = 2 * (1 + 4 + 32);

    private final Function<HttpCall, JsonObject> node;
    private final JointAccount account;
    private final List<JsonObject> entries;

    NodeQueue(Function<HttpCall, JsonObject> node, JointAccount known) {
        JsonObject answer = read(node, known);
        this.node = node;
        this.account = answer.findObject("changedPolicy").map(known::under).orElseGet(known::asAtFirst);
        this.entries = answer.list("proposals", entry -> entry);
    }

    /** A node that is not upgraded yet has no queue, and no account of its network has changed its signers. */
    private static JsonObject read(Function<HttpCall, JsonObject> node, JointAccount account) {
        try {
            return node.apply(HttpCall.get("accounts", account.address(), "proposals"));
        } catch (RefusalException refusal) {
            if (refusal.status() != NOT_FOUND) {
                throw refusal;
            }
            return JsonObject.EMPTY;
        }
    }

    /** The account with its present signers. */
    JointAccount account() {
        return account;
    }

    /**
     * The lowest nonce from this one on that no open proposal has. If the queue has none free, it is this one: a signer
     * who fills the queue must not keep the others from replacing it.
     */
    long freeNonceFrom(long first, long nextNonce) {
        List<Long> taken = entries.stream().map(NodeQueue::nonceOf).toList();
        return LongStream.range(first, nextNonce + OPEN_NONCES)
                .filter(nonce -> !taken.contains(nonce))
                .findFirst()
                .orElse(first);
    }

    private static long nonceOf(JsonObject entry) {
        String draft = entry.text("draft");
        if (draft.length() < NONCE_DIGIT + 2 * Long.BYTES) {
            throw new IllegalArgumentException("the node has sent a draft that is cut");
        }
        return HexFormat.fromHexDigitsToLong(draft, NONCE_DIGIT, NONCE_DIGIT + 2 * Long.BYTES);
    }

    OpenProposals open(Instant ledgerTime) {
        JsonObject state = node.apply(HttpCall.get("accounts", account.address()));
        long next = state.number("nextNonce");
        List<Proposal> proposals = new ArrayList<>();
        List<Long> unreadable = new ArrayList<>();
        for (JsonObject entry : entries) {
            if (nonceOf(entry) >= next) {
                decode(entry).ifPresentOrElse(proposals::add, () -> unreadable.add(nonceOf(entry)));
            }
        }
        return new OpenProposals(account, next, state.number("height"), ledgerTime, proposals, unreadable);
    }

    private Optional<Proposal> decode(JsonObject entry) {
        try {
            String unsigned = account.signedPartOf(entry.text("draft"));
            List<String> definitions = account.network().definitionsOf(unsigned, this::definition);
            return Optional.of(new Proposal(account, unsigned, definitions).withSignaturesOf(entry));
        } catch (IllegalArgumentException | JointException e) {
            return Optional.empty();
        } catch (RefusalException refusal) {
            if (!refusal.code().equals("unknown-asset")) {
                throw refusal;
            }
            return Optional.empty();
        }
    }

    private String definition(String asset) {
        JsonObject fields = node.apply(HttpCall.get("assets", asset)).object("definition");
        return Definition.of(fields, Party.parse(fields.text("creator"), account.network()))
                .write(new BodyWriter())
                .toHex();
    }
}
