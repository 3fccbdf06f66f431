package dev.rensa.client.joint;

import dev.rensa.client.error.RefusalException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.joint.Submission.Outcome;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.receipt.ProvenNetwork;
import dev.rensa.client.receipt.ProvenPayment;
import dev.rensa.client.receipt.ReceiptVerifier;
import dev.rensa.client.receipt.UnprovenReceiptException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * One submission of a proposal. For example, the bank submits a copy that it has signed with the café, and the hotel
 * then submits one with other signers. Their transaction ids differ, so only the nonce and the body can decide:
 *
 * <ol>
 *   <li>While the nonce is unused, send the transaction. Nodes ignore a repetition.
 *   <li>Find the transaction that has used the nonce: by the own id, or else in the blocks, from the newest one back.
 *   <li>Verify its receipt, and compare its body with the proposal.
 * </ol>
 */
final class Delivery {

    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final int PAGE_BLOCKS = 100;

    /** Another transaction has the nonce, or is about to get it. It may be this proposal. */
    private static final Set<String> RIVALS = Set.of("nonce-too-low", "replacement-fee-too-low", "already-known");

    private final Function<HttpCall, JsonObject> node;
    private final Proposal proposal;
    private final ReceiptVerifier verifier;
    private final String address;
    private final Duration patience;
    private final long startNanos = System.nanoTime();

    /** Whether the node has got the transaction first from this submission. */
    private boolean isFirst;

    private boolean mayBePaid;

    Delivery(Function<HttpCall, JsonObject> node, Proposal proposal, Duration patience, ReceiptVerifier verifier) {
        this.verifier = verifier;
        this.node = node;
        this.proposal = proposal;
        this.address = proposal.account().address();
        this.patience = patience;
    }

    /** Once the node has taken the transaction, no later refusal means that it is unpaid. */
    Submission run() {
        try {
            return deliver();
        } catch (RefusalException refusal) {
            if (!mayBePaid) {
                throw refusal;
            }
            return open(Outcome.NOT_FINAL);
        }
    }

    private Submission deliver() {
        JsonObject state = account();
        while (!hasUsedTheNonce(state)) {
            boolean isQueued = sendAndSeeQueued();
            mayBePaid = true;
            if (isQueued || state.number("pendingNextNonce") < proposal.nonce()) {
                return open(Outcome.QUEUED);
            }
            if (!pause()) {
                return open(Outcome.NOT_FINAL);
            }
            state = account();
        }
        long height = state.number("height");
        return ownId().or(() -> search(height)).flatMap(this::judge).orElseGet(() -> open(Outcome.UNKNOWN));
    }

    private JsonObject account() {
        return node.apply(HttpCall.get("accounts", address));
    }

    private boolean hasUsedTheNonce(JsonObject account) {
        return account.number("nextNonce") > proposal.nonce();
    }

    private boolean sendAndSeeQueued() {
        HttpCall call = HttpCall.of("POST", "transactions")
                .body(HexFormat.of().parseHex(proposal.transaction()), "application/octet-stream")
                .repeatable();
        try {
            JsonObject answer = node.apply(call);
            isFirst |= !answer.text("state").equals("known");
            return answer.text("state").equals("queued");
        } catch (RefusalException refusal) {
            // A change of the signers that has just become final is refused for its old signers.
            if (!RIVALS.contains(refusal.code()) && !hasUsedTheNonce(account())) {
                throw refusal;
            }
            return false;
        }
    }

    private Optional<String> ownId() {
        return proposal.missing() > 0
                ? Optional.empty()
                : find(HttpCall.get("transactions", ProvenNetwork.transactionId(proposal.transaction())))
                        .filter(transaction -> transaction.has("block"))
                        .map(transaction -> transaction.text("id"));
    }

    /** Nodes have no index of nonces. */
    private Optional<String> search(long height) {
        for (long last = height; last > 0 && (last == height || hasTime()); last -= PAGE_BLOCKS) {
            long from = Math.max(1, last - PAGE_BLOCKS + 1);
            // A page of full blocks ends early.
            while (from <= last) {
                Optional<JsonObject> page =
                        find(HttpCall.get("chain").query("from", from).query("limit", last - from + 1));
                List<JsonObject> blocks = page.orElse(JsonObject.EMPTY).list("chain", block -> block);
                Optional<String> found = blocks.stream()
                        .flatMap(block -> block.list("transactions", transaction -> transaction).stream())
                        .filter(this::hasTheNonce)
                        .map(transaction -> transaction.text("id"))
                        .findFirst();
                if (found.isPresent() || blocks.isEmpty()) {
                    return found;
                }
                from += blocks.size();
            }
        }
        return Optional.empty();
    }

    private boolean hasTheNonce(JsonObject transaction) {
        return transaction.text("sender").equals(address) && transaction.number("nonce") == proposal.nonce();
    }

    private Optional<Submission> judge(String id) {
        HttpCall call = HttpCall.get("transactions", id, "receipt");
        Optional<JsonObject> receipt = find(call);
        while (receipt.isEmpty() && pause()) {
            receipt = find(call);
        }
        return receipt.flatMap(this::judge);
    }

    private Optional<Submission> judge(JsonObject receipt) {
        try {
            return Optional.of(verifier.verify(receipt.toJson()))
                    .filter(proof -> hasTheNonce(proof.json()))
                    .map(proof -> new Submission(outcome(proof, receipt.text("transaction")), Optional.of(proof)));
        } catch (UnprovenReceiptException e) {
            return Optional.empty();
        }
    }

    private Outcome outcome(ProvenPayment proof, String transaction) {
        if (proposal.isBodyOf(transaction)) {
            return isFirst && transaction.equals(proposal.transaction()) ? Outcome.FINAL : Outcome.REPEATED;
        }
        return proof.isCancellation() ? Outcome.CANCELLED : Outcome.NONCE_TAKEN;
    }

    /** Empty if the node never had it, or has pruned it. */
    private Optional<JsonObject> find(HttpCall call) {
        try {
            return Optional.of(node.apply(call));
        } catch (RefusalException refusal) {
            return Optional.empty();
        }
    }

    private boolean pause() {
        if (!hasTime()) {
            return false;
        }
        LockSupport.parkNanos(PAUSE.toNanos());
        return true;
    }

    private boolean hasTime() {
        return Duration.ofNanos(System.nanoTime() - startNanos).compareTo(patience) < 0
                && !Thread.currentThread().isInterrupted();
    }

    private static Submission open(Outcome outcome) {
        return new Submission(outcome, Optional.empty());
    }
}
