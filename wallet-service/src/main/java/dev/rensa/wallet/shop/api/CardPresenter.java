package dev.rensa.wallet.shop.api;

import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.access.KeyRing;
import dev.rensa.wallet.api.common.QrCode;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletStore;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.shop.api.SaleViews.Figure;
import dev.rensa.wallet.shop.card.Card;
import dev.rensa.wallet.shop.card.CardCode;
import dev.rensa.wallet.shop.sale.RefundStore;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.SaleRefund;
import dev.rensa.wallet.shop.sale.SaleStore;
import jakarta.inject.Singleton;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Shows what a card has, to a till or to its customer. */
@Singleton
final class CardPresenter {

    private static final int MAX_SALES = 20;

    /** Each asset on the card's page takes a call to a node. */
    private static final int MAX_ASSETS = 20;

    /** Strangers can issue any number of assets to an account, and each needs its definition. */
    private static final int MAX_EXAMINED = 100;

    private final Assets assets;
    private final WalletStore wallets;
    private final SaleStore sales;
    private final RefundStore refunds;
    private final KeyRing ring;
    private final Nodes nodes;
    private final CardEntries entries;

    CardPresenter(
            Assets assets,
            WalletStore wallets,
            SaleStore sales,
            RefundStore refunds,
            KeyRing ring,
            Nodes nodes,
            CardEntries entries) {
        this.assets = assets;
        this.wallets = wallets;
        this.sales = sales;
        this.refunds = refunds;
        this.ring = ring;
        this.nodes = nodes;
        this.entries = entries;
    }

    CardViews.CardBalance balance(PublicKey holder, AssetDefinition asset) {
        AssetId id = asset.id();
        LotsView view = assets.lots(holder, id);
        NavigableMap<Day, Long> lots = Assets.unexpired(view, id);
        long units = lots.values().stream().mapToLong(Long::longValue).sum();
        Map.Entry<Day, Long> next = lots.headMap(Day.NEVER, false).firstEntry();
        long owed = owed(new RefundStore.Holding(nodes.requireNetwork().hash(), id, holder));
        return new CardViews.CardBalance(
                id.toHex(),
                asset.symbol(),
                asset.name(),
                asset.decimals(),
                units,
                asset.toQuantity(units),
                Assets.standing(view, id).frozen(),
                next == null
                        ? null
                        : new CardViews.NextExpiry(
                                next.getKey().toString(), next.getValue(), asset.toQuantity(next.getValue())),
                owed == 0 ? null : Figure.of(asset, owed));
    }

    /** A card without a debt costs one look-up. */
    private long owed(RefundStore.Holding holding) {
        if (refunds.wakes(holding).isEmpty()) {
            return 0;
        }
        return refunds.refunds(holding).entrySet().stream()
                .filter(sale -> sale.getValue().stream().anyMatch(refund -> refund.owed() > 0))
                .flatMap(sale -> sales.find(sale.getKey()).stream())
                .mapToLong(Sale::owed)
                .sum();
    }

    CardViews.CardPage page(Card card, CardCode code) {
        Wallet wallet = wallets.find(card.wallet()).orElseThrow();
        PublicKey holder = wallet.accounts().getFirst().key();
        List<Sale> latest = sales.latest(nodes.requireNetwork().hash(), wallet.id(), MAX_SALES);
        List<Sale> last =
                latest.stream().filter(sale -> sale.outcome().isFinal()).toList();
        Map<PublicKey, Optional<String>> shops = new HashMap<>();
        Function<PublicKey, Optional<String>> shopNames = shop -> shops.computeIfAbsent(shop, this::shopName);
        List<AssetDefinition> shown = shownAssets(holder, last).toList();
        return new CardViews.CardPage(
                code.grouped(),
                QrCode.svg(code.compact()),
                wallet.label(),
                shown.stream().map(asset -> balance(holder, asset)).toList(),
                last.stream()
                        .map(sale -> sale(sale, shopNames.apply(sale.terms().shop())))
                        .toList(),
                entries.of(wallet, latest, asset -> shown.contains(asset) || isOfService(asset), shopNames));
    }

    /** Only assets that have to do with this service are shown. Otherwise a stranger could put any name on the page. */
    private Stream<AssetDefinition> shownAssets(PublicKey holder, List<Sale> last) {
        Stream<AssetDefinition> held = assets.exist()
                ? assets.lots(holder, null).lots().stream()
                        .map(lot -> AssetId.fromHex(lot.asset()))
                        .distinct()
                        .limit(MAX_EXAMINED)
                        .map(assets::definition)
                        .filter(this::isOfService)
                : Stream.empty();
        return Stream.concat(
                        last.stream().map(sale -> assets.definition(sale.terms().asset())), held)
                .distinct()
                .limit(MAX_ASSETS)
                .sorted(Comparator.comparing(AssetDefinition::symbol));
    }

    private boolean isOfService(AssetDefinition asset) {
        return wallets.payerOf(asset.creator()).isPresent() || ring.hasTillFor(asset);
    }

    Optional<String> shopName(PublicKey shop) {
        return wallets.holderOf(shop).flatMap(wallets::find).map(Wallet::label);
    }

    private CardViews.CardSale sale(Sale sale, Optional<String> shopName) {
        Sale.Terms terms = sale.terms();
        AssetDefinition asset = assets.definition(terms.asset());
        return new CardViews.CardSale(
                terms.order(),
                shopName.orElse(null),
                asset.symbol(),
                terms.atMillis(),
                Figure.of(asset, terms.spent()),
                Figure.of(asset, sale.earning().isFinal() ? terms.earned() : 0),
                Figure.of(asset, sale.undone(SaleRefund::reachedCard)),
                Figure.of(asset, sale.undone(SaleRefund::takenBack)));
    }
}
