package dev.rensa.client.view;

import dev.rensa.client.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A proposal of a joint account, as a member's wallet service has decoded it from the signed bytes.
 *
 * @param json the wallet's whole answer
 */
public record TreasuryProposal(JsonObject json) {

    /** What has become of a proposal. */
    public enum State {
        /** It can still be carried out. */
        OPEN,
        /** A final block has it. Only this state means paid. */
        CARRIED_OUT,
        /** Enough signers have declined it. */
        CANCELLED,
        /** Another transaction has used its nonce. */
        LOST,
        /** The signers changed before its turn. */
        SIGNERS_CHANGED,
        /** It was dropped before it left the wallet service. */
        DISCARDED,
        /** The wallet cannot tell, or the state is newer than this library. It may have been paid. */
        UNKNOWN
    }

    /** What its signers sign. It names the proposal for all members. */
    public String digest() {
        return json.text("digest");
    }

    /** The wallet that knows it. */
    public String walletId() {
        return json.text("walletId");
    }

    /** The address of the joint account. */
    public String address() {
        return json.text("address");
    }

    /** Its place among the account's transactions. */
    public long nonce() {
        return json.number("nonce");
    }

    /** Its state when it was read. */
    public State state() {
        String name = json.text("state").toUpperCase(Locale.ROOT).replace('-', '_');
        return Arrays.stream(State.values())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(State.UNKNOWN);
    }

    /** What it does, with the fields of {@code ProposedOperationView}. A payment is a {@code transfer} for each lot. */
    public List<JsonObject> operations() {
        return json.list("operations", operation -> operation);
    }

    /** The signers under which it was proposed. */
    public List<TreasurySigner> signers() {
        return json.object("policy").list("signers", TreasurySigner::new);
    }

    /** The signers after it; empty unless it changes them. */
    public List<TreasurySigner> nextSigners() {
        return json.findObject("nextPolicy").orElse(JsonObject.EMPTY).list("signers", TreasurySigner::new);
    }

    /** What a signer must know first, such as {@code rival}, {@code late} or {@code repeats}. */
    public List<String> warnings() {
        return json.texts("warnings");
    }

    /** The code with which the nodes last refused it. The wallet tries again. */
    public Optional<String> refusalCode() {
        return json.findText("refusalCode");
    }

    /** The transaction that has ended it. That is its own only if it is {@link State#CARRIED_OUT}. */
    public Optional<String> transactionId() {
        return json.findText("transactionId");
    }

    /** Whether an earlier request with the same idempotency key has made it. */
    public boolean isRepeated() {
        return json.flag("repeated");
    }
}
