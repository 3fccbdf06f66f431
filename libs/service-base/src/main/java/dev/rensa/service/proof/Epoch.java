package dev.rensa.service.proof;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.receipt.Receipt;
import org.jspecify.annotations.Nullable;

/** The validators after some proven changes, with all earlier epochs. Immutable. */
public final class Epoch {

    private final long number;
    private final Validators validators;
    private final Hash id;
    private final BlockHeader begunBy;
    private final @Nullable Epoch previous;

    private Epoch(Validators validators, BlockHeader begunBy, @Nullable Epoch previous) {
        this.number = previous == null ? 0 : previous.number + 1;
        this.validators = validators;
        this.id = validators.epochId(number);
        this.begunBy = begunBy;
        this.previous = previous;
    }

    static Epoch first(KnownLedger ledger) {
        return new Epoch(ledger.rules().quorum().orElseThrow().validators(), ledger.block0(), null);
    }

    Hash id() {
        return id;
    }

    /** The last block before this epoch. */
    BlockHeader begunBy() {
        return begunBy;
    }

    /** This epoch or the earlier one whose validators vote on a height. */
    Epoch at(long height) {
        Epoch epoch = this;
        while (epoch.previous != null && epoch.begunBy.height() >= height) {
            epoch = epoch.previous;
        }
        return epoch;
    }

    /** Whether this epoch or an earlier one has an id. */
    boolean includes(Hash other) {
        Epoch epoch = this;
        while (epoch.previous != null && !epoch.id.equals(other)) {
            epoch = epoch.previous;
        }
        return epoch.id.equals(other);
    }

    /** Whether it is another epoch, or follows from it. */
    boolean continues(Epoch other) {
        return at(other.begunBy.height() + 1).begunBy.equals(other.begunBy);
    }

    /**
     * Checks the certificate of a block of this epoch, and returns the epoch of the next block.
     *
     * @throws UnprovenException if it proves nothing
     */
    Epoch after(BlockHeader header, Certificate certificate, KnownLedger ledger) {
        if (header.height() <= begunBy.height()
                || !certificate.finalizes(header.hash(), validators, number, ledger.hash())) {
            throw UnprovenException.forgery("no quorum of the validators made its block " + header.height() + " final");
        }
        if (!Proposal.of(header).endsEpoch()) {
            return this;
        }
        return new Receipt.Change(header, certificate)
                .applyTo(validators, ledger.rules())
                .map(changed -> new Epoch(changed, header, this))
                .orElseThrow(() ->
                        UnprovenException.forgery("its block " + header.height() + " did not change the validators"));
    }
}
