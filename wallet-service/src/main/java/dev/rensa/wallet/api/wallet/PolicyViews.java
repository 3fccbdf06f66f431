package dev.rensa.wallet.api.wallet;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.NullRefusal;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.policy.AssetLimits;
import dev.rensa.wallet.policy.Policy;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A wallet's spending policy. Requests and responses have the same form. */
public final class PolicyViews {

    private static final String NEGATIVE = "must not be below 0; leave it out for no limit";

    private static final String QUANTITY = "^[0-9]{1,19}([.][0-9]{1,8})?$";
    private static final String NO_QUANTITY = "a limit of an asset must be a decimal text such as \"1.5\"";

    private PolicyViews() {}

    /** What a wallet may spend. Sums are in mon, fees included; what is left out is not limited. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record PolicyView(
            @JsonDeserialize(using = NullRefusal.class)
            @Min(value = 0, message = NEGATIVE)
            @Schema(maximum = WalletInputs.MOST, examples = "1000000000")
            @Nullable
            Long maxTransfer,

            @JsonDeserialize(using = NullRefusal.class)
            @Min(value = 0, message = NEGATIVE)
            @Schema(maximum = WalletInputs.MOST, examples = "10000000000")
            @Nullable
            Long maxDay,

            @JsonDeserialize(using = NullRefusal.class)
            @Min(value = 0, message = NEGATIVE)
            @Schema(maximum = WalletInputs.MOST, examples = "500000000")
            @Nullable
            Long approvalAbove,

            @JsonDeserialize(using = NullRefusal.class)
            @Size(max = Policy.MAX_RECIPIENTS)
            @Schema(pattern = TextFormats.ADDRESS)
            @Nullable
            List<String> recipients,

            @Size(max = Policy.MAX_ASSETS) @Nullable List<@NotNull @Valid AssetLimitsView> assets) {

        /** Moves the coin's entry of {@code assets}, if there is one, into the fields in mon. */
        PolicyView withCoinInMon(Predicate<String> isCoin) {
            List<AssetLimitsView> all = assets == null ? List.of() : assets;
            List<AssetLimitsView> ofCoin =
                    all.stream().filter(each -> isCoin.test(each.asset())).toList();
            if (ofCoin.isEmpty()) {
                return this;
            }
            if (ofCoin.size() > 1 || maxTransfer != null || maxDay != null || approvalAbove != null) {
                throw ProblemException.malformed("give the limits of the coin once: in `assets`, or in mon beside it");
            }
            AssetLimitsView coin = ofCoin.getFirst();
            return new PolicyView(
                    mon(coin.maxTransfer()),
                    mon(coin.maxDay()),
                    mon(coin.approvalAbove()),
                    recipients,
                    all.stream().filter(each -> !each.equals(coin)).toList());
        }

        /** The same policy with the coin as the first of its assets. */
        PolicyView withCoinAmongAssets(String symbol) {
            List<AssetLimitsView> all = new ArrayList<>(assets == null ? List.of() : assets);
            all.addFirst(new AssetLimitsView(
                    symbol, symbol, Amount.COIN_DECIMALS, coins(maxTransfer), coins(maxDay), coins(approvalAbove)));
            return new PolicyView(null, null, null, recipients, all);
        }

        private static @Nullable String coins(@Nullable Long mon) {
            return mon == null ? null : Amount.ofMon(mon).toCoins();
        }

        private static @Nullable Long mon(@Nullable String coins) {
            try {
                return coins == null
                        ? null
                        : new BigDecimal(coins)
                                .movePointRight(Amount.COIN_DECIMALS)
                                .longValueExact();
            } catch (ArithmeticException e) {
                throw new ProblemException(
                        RejectionReason.AMOUNT_OUT_OF_RANGE, "a limit of the coin exceeds 2^63 - 1 mon");
            }
        }
    }

    /**
     * What a wallet may issue, transfer, redeem, reclaim, refund and revoke of one asset, as decimal texts. What is left out is not
     * limited.
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record AssetLimitsView(
            @NotNull @Schema(pattern = WalletInputs.ASSET, examples = "POINT")
            String asset,

            @Nullable String symbol,
            @Nullable Integer decimals,

            @JsonDeserialize(using = NullRefusal.class)
            @Pattern(regexp = QUANTITY, message = NO_QUANTITY)
            @Schema(examples = "5000")
            @Nullable
            String maxTransfer,

            @JsonDeserialize(using = NullRefusal.class)
            @Pattern(regexp = QUANTITY, message = NO_QUANTITY)
            @Schema(examples = "100000")
            @Nullable
            String maxDay,

            @JsonDeserialize(using = NullRefusal.class)
            @Pattern(regexp = QUANTITY, message = NO_QUANTITY)
            @Schema(examples = "1000")
            @Nullable
            String approvalAbove) {

        public static AssetLimitsView of(AssetLimits limits) {
            AssetDefinition asset = limits.definition();
            return new AssetLimitsView(
                    asset.id().toHex(),
                    asset.symbol(),
                    asset.decimals(),
                    quantity(asset, limits.maxTransfer()),
                    quantity(asset, limits.maxDay()),
                    quantity(asset, limits.approvalAbove()));
        }

        /** Reads the limits with the decimals of their asset. */
        public AssetLimits toLimits(AssetDefinition definition) {
            return new AssetLimits(
                    definition,
                    units(definition, maxTransfer),
                    units(definition, maxDay),
                    units(definition, approvalAbove));
        }

        private static @Nullable String quantity(AssetDefinition definition, @Nullable Long units) {
            return units == null ? null : definition.toQuantity(units);
        }

        private static @Nullable Long units(AssetDefinition definition, @Nullable String quantity) {
            try {
                return quantity == null ? null : definition.toUnits(new BigDecimal(quantity));
            } catch (MalformedException e) {
                throw new ProblemException(e.rejection());
            }
        }
    }
}
