package dev.rensa.protocol.transaction;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.stream.Stream;

/**
 * A step in the life of a hold. For example, a guest places a hold of 300 coins for a hotel:
 *
 * <ol>
 *   <li>{@link Place} takes the 300 coins from the guest's account.
 *   <li>{@link Take} of 240 pays the hotel, and returns 60 to the guest.
 *   <li>{@link Release}, in place of the second step, returns all 300.
 * </ol>
 */
public sealed interface HoldOperation extends AssetOperation {

    HoldTerms terms();

    /** What the operation does to balances and lots, debits first. No change is 0. */
    List<Change> changes();

    /** The held asset, or {@link AssetId#ZERO} for coins. */
    @Override
    default AssetId asset() {
        return terms().held().asset();
    }

    @Override
    default List<AssetId> assets() {
        return terms().assets();
    }

    @Override
    default String memo() {
        return terms().memo();
    }

    /** Why an account's balance or lot changes. */
    enum Cause {
        HELD,
        TAKEN,
        RETURNED,
        PRICE
    }

    /**
     * One change of an account's coins or of one of its lots.
     *
     * @param leg names the coins or the lot
     * @param amount signed
     */
    record Change(PublicKey account, Leg leg, long amount, Cause cause) {}

    /** The payer reserves an amount. */
    record Place(HoldTerms terms) implements HoldOperation {
        @Override
        public OperationKind kind() {
            return OperationKind.HOLD;
        }

        @Override
        public List<Change> changes() {
            return List.of(new Change(terms.payer(), terms.held(), -terms.held().amount(), Cause.HELD));
        }
    }

    /** The payee takes an amount, and pays the price. The rest returns. */
    record Take(HoldTerms terms, long amount) implements HoldOperation {

        /**
         * R-O2: the amount is a part of what is held, and all of it in an exchange.
         *
         * @throws MalformedException if the amount breaks the rule
         */
        public Take {
            long held = terms.held().amount();
            if (amount < 1) {
                throw new MalformedException(RejectionReason.AMOUNT_NOT_POSITIVE, "the amount must be at least 1 unit");
            }
            if (amount > held) {
                throw new MalformedException(
                        RejectionReason.MORE_THAN_HELD,
                        "it would take " + amount + " of the smallest unit, but only " + held + " are held");
            }
            if (terms.hasPrice() && amount != held) {
                throw new MalformedException(
                        RejectionReason.PARTIAL_EXCHANGE, "a hold with a price can only be taken as a whole");
            }
        }

        @Override
        public OperationKind kind() {
            return OperationKind.TAKE;
        }

        @Override
        public List<Change> changes() {
            return Stream.of(
                            new Change(
                                    terms.payee(), terms.price(), -terms.price().amount(), Cause.PRICE),
                            new Change(
                                    terms.payer(), terms.price(), terms.price().amount(), Cause.PRICE),
                            new Change(terms.payee(), terms.held(), amount, Cause.TAKEN),
                            new Change(terms.payer(), terms.held(), terms.held().amount() - amount, Cause.RETURNED))
                    .filter(change -> change.amount() != 0)
                    .toList();
        }
    }

    /** Everything returns to the payer. */
    record Release(HoldTerms terms) implements HoldOperation {
        @Override
        public OperationKind kind() {
            return OperationKind.RELEASE;
        }

        @Override
        public List<Change> changes() {
            return List.of(new Change(terms.payer(), terms.held(), terms.held().amount(), Cause.RETURNED));
        }
    }
}
