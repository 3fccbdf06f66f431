package dev.rensa.protocol.api.hold;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.transaction.Leg;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * One side of a hold.
 *
 * @param asset its id; absent for coins
 * @param lastDay absent for coins, and if the asset never expires
 * @param amount in mon, or in the asset's smallest unit
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LegView(@Nullable String asset, @Nullable String lastDay, long amount) {

    public static LegView of(Leg leg) {
        return new LegView(
                leg.isCoins() ? null : leg.asset().toHex(), leg.lastDay().toText(), leg.amount());
    }

    Leg toLeg() {
        return new Leg(
                asset == null ? AssetId.ZERO : AssetId.fromHex(asset),
                Day.of(lastDay == null ? null : LocalDate.parse(lastDay)),
                amount);
    }
}
