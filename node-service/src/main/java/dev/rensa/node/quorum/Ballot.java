package dev.rensa.node.quorum;

import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The key that this validator votes to add or remove. It is persisted, because a block without it would withdraw the
 * vote after a restart. Writer thread only.
 */
final class Ballot {
    private static final byte[] KEY = "quorum-ballot".getBytes(StandardCharsets.US_ASCII);

    private final ChainStorage storage;
    private Choice choice;

    /** Whether this validator's previous turn with an open ballot fell on a checkpoint. */
    private boolean hadCheckpoint;

    private long turnSlot;
    private boolean isPassing;

    private record Choice(PublicKey key, boolean shouldBeValidator) {

        private static Choice read(ByteReader reader) {
            return new Choice(reader.readFixed(PublicKey.LENGTH, PublicKey::of), reader.readU8() == 1);
        }
    }

    Ballot(ChainStorage storage) {
        this.storage = storage;
        byte[] stored = storage.get(Column.META, KEY);
        this.choice = stored == null ? new Choice(PublicKey.ZERO, false) : ByteReader.decodeAll(stored, Choice::read);
    }

    /** What the headers of this validator must name: the key to add or remove, or the zero key if nothing is to be changed. */
    PublicKey against(Validators validators) {
        boolean isOpen =
                validators.canChangeBy(choice.key()) && validators.contains(choice.key()) != choice.shouldBeValidator();
        return isOpen ? choice.key() : PublicKey.ZERO;
    }

    /** Forgets a choice that was carried out. It would otherwise undo a later change of the same key. */
    void spend(Validators validators) {
        if (!choice.key().isZero() && validators.contains(choice.key()) == choice.shouldBeValidator()) {
            set(PublicKey.ZERO, false);
        }
    }

    /**
     * Whether this leader lets its slot pass, although its ballot is not on the chain yet. Checkpoints have no room for
     * a ballot, and with a short interval all turns of a validator can fall on them. One skipped slot shifts the turns.
     */
    boolean passes(long slot, boolean isCheckpoint) {
        if (slot != turnSlot) {
            turnSlot = slot;
            isPassing = isCheckpoint && hadCheckpoint;
            hadCheckpoint = isCheckpoint && !isPassing;
        }
        return isPassing;
    }

    /**
     * Takes an operator's vote. The opposite of the open vote withdraws it. A header has room for one ballot, so a vote
     * about another key is refused while one is open.
     */
    Optional<Rejection> cast(PublicKey key, boolean shouldBeValidator, Validators validators) {
        PublicKey open = against(validators);
        if (open.isZero() || open.equals(key)) {
            set(key, shouldBeValidator);
        } else if (validators.contains(key) != shouldBeValidator) {
            return Optional.of(new Rejection(
                    RejectionReason.BALLOT_OPEN,
                    "this validator's vote to " + (choice.shouldBeValidator() ? "add " : "remove ") + open.toHex()
                            + " is still open: wait until it is carried out, or withdraw it with "
                            + (choice.shouldBeValidator() ? "DELETE" : "PUT") + " /validators/" + open.toHex()));
        }
        return Optional.empty();
    }

    /**
     * Why a change could stop the network.
     *
     * @param isRunning whether a key is this node's or a peer's
     * @param newcomer a validator that was added and has not voted. After another change it would have to wait like one
     *     that has lost its votes
     */
    static Optional<Rejection> riskOf(
            PublicKey key,
            boolean shouldBeValidator,
            Validators validators,
            Predicate<PublicKey> isRunning,
            Optional<PublicKey> newcomer) {
        if (validators.contains(key) == shouldBeValidator || !validators.canChangeBy(key)) {
            return Optional.empty();
        }
        if (shouldBeValidator && !isRunning.test(key)) {
            return unsafe("no connected node has the key " + key.toHex() + ": check the key and start its node");
        }
        Optional<PublicKey> absent = newcomer.filter(added -> !added.equals(key) && !isRunning.test(added));
        if (absent.isPresent()) {
            return unsafe("the validator " + absent.get().toHex()
                    + " was added last, has not voted and is not connected: start it or remove it first");
        }
        Validators after = validators.changedBy(key);
        long reached = after.keys().stream().filter(isRunning).count();
        return reached >= after.quorum()
                ? Optional.empty()
                : unsafe("after this change " + after.quorum() + " validators must agree, and this node reaches only "
                        + reached + ": start the others first");
    }

    private static Optional<Rejection> unsafe(String why) {
        return Optional.of(new Rejection(RejectionReason.UNSAFE_CHANGE, why + ", or insist with ?force=true"));
    }

    private void set(PublicKey key, boolean shouldBeValidator) {
        choice = new Choice(key, shouldBeValidator);
        ByteWriter writer = new ByteWriter(PublicKey.LENGTH + 1).writeFixed(key).writeU8(shouldBeValidator ? 1 : 0);
        storage.commit(new StorageBatch().put(Column.META, KEY, writer.toBytes()));
        storage.sync();
    }
}
