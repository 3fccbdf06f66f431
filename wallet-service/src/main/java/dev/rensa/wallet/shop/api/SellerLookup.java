package dev.rensa.wallet.shop.api;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.ApiKey;
import dev.rensa.wallet.access.Role;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.shop.sale.Seller;
import jakarta.inject.Singleton;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Finds the shop and the asset for which the caller sells, or answers with a problem. */
@Singleton
final class SellerLookup {

    private final Caller caller;
    private final WalletLookup wallets;
    private final AssetLookup assets;
    private final Presenter presenter;

    SellerLookup(Caller caller, WalletLookup wallets, AssetLookup assets, Presenter presenter) {
        this.caller = caller;
        this.wallets = wallets;
        this.assets = assets;
        this.presenter = presenter;
    }

    /** The parameter {@code shop}. */
    @Retention(RetentionPolicy.RUNTIME)
    @Schema(
            description = "Without a till's key: the id of the shop's wallet. A GET also takes its address",
            minLength = 1)
    @interface Shop {}

    /** The caller as a till; empty for an administrator. A token can claim the role, but has no shop. */
    Optional<Seller> till() {
        Optional<Seller> till = tillOfKey();
        if (till.isEmpty() && !caller.has(Role.ADMIN)) {
            throw needsTillKey();
        }
        return till;
    }

    private Optional<Seller> tillOfKey() {
        return caller.key()
                .flatMap(key -> Optional.ofNullable(key.till())
                        .map(it -> new Seller(it.shop(), key.name(), it.assets(), caller.actor())));
    }

    /** Whose sales the caller reads. A reader sees all tills of a shop. A partner's shop has only an address here. */
    Seller reader(@Nullable String shop) {
        if (!caller.has(Role.READER)) {
            return seller(shop);
        }
        if (shop == null) {
            throw ProblemException.malformed(
                    "give the id of the shop's wallet or its address as `shop`, or use the key of a till");
        }
        boolean isAddress = shop.toLowerCase(Locale.ROOT).startsWith(presenter.prefix() + "1") && !shop.contains("-");
        PublicKey key = isAddress
                ? RequestReader.address(shop, "shop", presenter.prefix())
                : wallets.wallet(shop).accounts().getFirst().key();
        return Seller.administrator(key, caller.actor());
    }

    static ProblemException needsTillKey() {
        return new ProblemException(
                WalletProblem.ROLE_MISSING, "this call needs an API key with the role till, which names its shop");
    }

    Seller seller(@Nullable String shop) {
        Optional<Seller> till = till();
        if (till.isEmpty()) {
            if (shop == null) {
                throw ProblemException.malformed(
                        "an administrator must give the id of the shop's wallet as `shop`, or use the key of a till");
            }
            return Seller.administrator(
                    wallets.wallet(shop).accounts().getFirst().key(), caller.actor());
        }
        if (shop != null
                && caller.key()
                        .map(ApiKey::till)
                        .filter(own -> own.shopWallet().equals(shop))
                        .isEmpty()) {
            throw new ProblemException(WalletProblem.OTHER_SHOP, "this till's key belongs to another shop");
        }
        return till.get();
    }

    /** A till's key has the definitions of its assets, so it needs no node for them. */
    AssetDefinition asset(@Nullable String name) {
        Optional<Seller> till = caller.has(Role.READER) ? Optional.empty() : till();
        if (name != null) {
            return till.map(it -> it.allowance(name).definition()).orElseGet(() -> assets.definition(name));
        }
        return till.filter(it -> it.assets().size() == 1)
                .orElseThrow(() -> ProblemException.malformed("give `asset`: only a till with one asset may omit it"))
                .assets()
                .getFirst()
                .definition();
    }
}
