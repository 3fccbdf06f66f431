package dev.rensa.client.joint;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a payer has reserved for a payee (docs/internals/protocol-holds.md). Each operation on a hold repeats its terms.
 *
 * @param price {@link Leg#NONE} if taking is free
 */
record HoldTerms(Party payer, Party payee, Leg held, Leg price, long deadlineMillis, long salt, String memo) {

    private static final int MAX_MEMO_BYTES = 64;

    /**
     * One side of a hold.
     *
     * @param asset null for coins
     * @param amount in mon, or in the asset's units
     */
    record Leg(@Nullable Definition asset, Day lastDay, long amount) {

        static final Leg NONE = ofCoins(0);

        static Leg ofCoins(long mon) {
            return new Leg(null, Day.NEVER, mon);
        }

        Id assetId() {
            return asset == null ? Id.ZERO : asset.id();
        }
    }

    boolean hasPrice() {
        return price.amount() > 0;
    }

    /** The assets of both legs, the held one first. */
    List<Definition> assets() {
        return Stream.of(held, price)
                .flatMap(leg -> Stream.ofNullable(leg.asset()))
                .toList();
    }

    BodyWriter write(BodyWriter out) {
        out.party(payer).party(payee);
        for (Leg leg : List.of(held, price)) {
            out.id(leg.assetId()).day(leg.lastDay()).u64(leg.amount());
        }
        return out.u64(deadlineMillis).u64(salt).text(memo, "the memo of a hold", MAX_MEMO_BYTES);
    }

    Id id() {
        return Id.of("rensa/hold", write(new BodyWriter()));
    }
}
