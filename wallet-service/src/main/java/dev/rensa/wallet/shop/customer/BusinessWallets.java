package dev.rensa.wallet.shop.customer;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.asset.AssetsPage;
import dev.rensa.protocol.api.route.AssetApi;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.access.ApiKeyStore;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Nodes;
import jakarta.inject.Singleton;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the wallets of shops and issuers from those of customers. Thread-safe. */
@Singleton
public final class BusinessWallets {

    private final ApiKeyStore keys;
    private final Assets assets;
    private final Nodes nodes;

    public BusinessWallets(ApiKeyStore keys, Assets assets, Nodes nodes) {
        this.keys = keys;
        this.assets = assets;
        this.nodes = nodes;
    }

    /** Whether one of a wallet's accounts has ever had a till, or is the issuer of an asset. */
    public boolean contains(Wallet wallet) {
        Set<PublicKey> accounts = wallet.accounts().stream().map(Account::key).collect(Collectors.toSet());
        return keys.list().stream()
                        .flatMap(key -> Stream.ofNullable(key.till()))
                        .anyMatch(till -> accounts.contains(till.shop()))
                || (assets.exist() && hasIssuer(accounts));
    }

    /** Whether a till with a valid key sells for a wallet. */
    public boolean hasTill(Wallet wallet) {
        return keys.list().stream()
                .filter(key -> key.revokedAtMillis() == null)
                .flatMap(key -> Stream.ofNullable(key.till()))
                .anyMatch(till -> till.shopWallet().equals(wallet.id().value()));
    }

    private boolean hasIssuer(Set<PublicKey> accounts) {
        String prefix = nodes.requireNetwork().addressPrefix();
        String next = null;
        do {
            String after = next;
            AssetsPage page = assets.ask(node -> node.assets(after, AssetApi.MAX_ASSETS));
            if (page.assets().stream()
                    .map(asset -> Address.parse(asset.issuer(), prefix).key())
                    .anyMatch(accounts::contains)) {
                return true;
            }
            next = page.next();
        } while (next != null);
        return false;
    }
}
