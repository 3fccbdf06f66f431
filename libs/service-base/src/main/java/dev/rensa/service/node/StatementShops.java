package dev.rensa.service.node;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.api.asset.StatementView.ShopView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The sums per shop from a node of a release before 0.4, which has them only in its statement. */
final class StatementShops {

    private final StatementView statement;
    private final String addressPrefix;

    StatementShops(StatementView statement, String addressPrefix) {
        this.statement = statement;
        this.addressPrefix = addressPrefix;
    }

    /**
     * The page that a newer node would send.
     *
     * @throws NodeRefusalException if the statement lacks redemptions, because they can belong to any shop
     */
    ShopsPage page(@Nullable String shop, @Nullable String after, int limit) throws NodeRefusalException {
        if (statement.unlisted() != 0) {
            throw new NodeRefusalException(Problem.of(
                    409,
                    "node-too-old",
                    "the node's statement lacks some redemptions of this period: upgrade all nodes to 0.4 or later"));
        }
        TreeMap<PublicKey, ShopView> all = new TreeMap<>();
        for (ShopView listed : statement.shops()) {
            all.put(key(listed.shop()), listed);
        }
        Collection<ShopView> found;
        if (shop != null) {
            PublicKey only = key(shop);
            found = List.of(all.getOrDefault(only, new ShopView(new Address(addressPrefix, only).toString(), 0, 0)));
        } else {
            found = (after == null ? all : all.tailMap(key(after), false)).values();
        }
        List<ShopView> shops = found.stream().limit(limit).toList();
        return new ShopsPage(
                statement.asset(),
                statement.definition(),
                statement.from(),
                statement.to(),
                statement.closed(),
                true,
                shops,
                found.size() > shops.size() ? shops.getLast().shop() : null,
                statement.height(),
                false);
    }

    private PublicKey key(String address) throws NodeRefusalException {
        try {
            return Address.parse(address, addressPrefix).key();
        } catch (InvalidAddressException e) {
            throw new NodeRefusalException(
                    Problem.of(400, RejectionReason.INVALID_ADDRESS.code(), String.valueOf(e.getMessage())));
        }
    }
}
