package dev.rensa.client.joint;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** One operation as the ledger has it (docs/internals/protocol-assets.md). */
sealed interface Step {

    /** The operations that a joint account can propose. */
    enum Kind {
        DEFINE(1),
        ISSUE(2),
        TRANSFER(3),
        REDEEM(4),
        ADMIT(5),
        FREEZE(6),
        UNFREEZE(7),
        RECLAIM(8),
        HAND_OVER(9),
        REVOKE(13),
        APPOINT(14),
        HOLD(15),
        TAKE(16),
        RELEASE(17);

        private final int number;

        Kind(int number) {
            this.number = number;
        }

        /** Takes the name in a request, such as {@code hand-over}. */
        static Kind parse(String code) {
            return Arrays.stream(values())
                    .filter(kind -> kind.name()
                            .toLowerCase(Locale.ROOT)
                            .replace('_', '-')
                            .equals(code))
                    .findFirst()
                    .orElseThrow(
                            () -> new IllegalArgumentException("a joint account cannot propose the operation " + code));
        }
    }

    /** A proposal carries these definitions, so that signers can read its amounts. */
    List<Definition> assets();

    void write(BodyWriter out);

    /** Creates an asset. */
    record Define(Definition asset, String memo) implements Step {

        @Override
        public List<Definition> assets() {
            return List.of(asset);
        }

        @Override
        public void write(BodyWriter out) {
            asset.write(out.u8(Kind.DEFINE.number)).memo(memo);
        }
    }

    /**
     * Creates, moves or destroys an amount of one lot.
     *
     * @param parties those that the kind names, a holder before a recipient
     */
    record Movement(Kind kind, Definition asset, List<Party> parties, Day lastDay, long units, String memo)
            implements Step {

        @Override
        public List<Definition> assets() {
            return List.of(asset);
        }

        @Override
        public void write(BodyWriter out) {
            out.u8(kind.number).id(asset.id());
            parties.forEach(out::party);
            if (kind == Kind.REVOKE) {
                // It names no sale.
                out.id(Id.ZERO);
            }
            out.day(lastDay).u64(units).memo(memo);
        }
    }

    /** Changes an account's standing, or gives it a role. */
    record Decision(Kind kind, Definition asset, Party party, String memo) implements Step {

        @Override
        public List<Definition> assets() {
            return List.of(asset);
        }

        @Override
        public void write(BodyWriter out) {
            out.u8(kind.number).id(asset.id()).party(party).memo(memo);
        }
    }

    /**
     * Places, takes or releases a hold.
     *
     * @param taken 0 unless it is a take
     */
    record OnHold(Kind kind, HoldTerms terms, long taken) implements Step {

        @Override
        public List<Definition> assets() {
            return terms.assets();
        }

        @Override
        public void write(BodyWriter out) {
            terms.write(out.u8(kind.number));
            if (kind == Kind.TAKE) {
                out.u64(taken);
            }
        }
    }
}
