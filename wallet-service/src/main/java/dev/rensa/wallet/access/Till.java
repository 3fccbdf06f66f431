package dev.rensa.wallet.access;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a key with the role {@code till} may do.
 *
 * @param shopWallet the id of the wallet whose first account is the shop
 * @param assets 1 to {@link #MAX_ASSETS}, all different
 */
public record Till(String shopWallet, PublicKey shop, List<Allowance> assets) {

    /** A look at a card reads the balance of each. */
    public static final int MAX_ASSETS = 10;

    public Till {
        assets = List.copyOf(assets);
    }

    /** For the audit log. */
    String describe() {
        return assets.stream()
                .map(each -> each.definition().format(each.maxCharge()) + " to charge and "
                        + each.definition().format(each.maxEarn()) + " to give")
                .collect(Collectors.joining(", ", ", at the shop of wallet " + shopWallet + ", with ", " per day"));
    }

    /**
     * An asset with the limits for one of its days, in its smallest unit.
     *
     * @param maxCharge for what cards spend, and separately for what refunds return
     * @param maxEarn for what cards earn, and separately for what refunds take back
     */
    public record Allowance(AssetDefinition definition, long maxCharge, long maxEarn) {

        /** A till always has limits, because its key lies in a shop. */
        public static final String DEFAULT_CHARGE = "100000";

        public static final String DEFAULT_EARN = "10000";

        /** Whether a symbol or an id names the asset. */
        public boolean isNamed(String name) {
            return definition.symbol().equals(name) || definition.id().toHex().equalsIgnoreCase(name);
        }
    }
}
