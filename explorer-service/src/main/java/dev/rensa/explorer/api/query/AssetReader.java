package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.view.AccountAssetsInfo;
import dev.rensa.explorer.api.view.AssetInfo;
import dev.rensa.explorer.api.view.ChainViews;
import dev.rensa.explorer.index.AccountEntry;
import dev.rensa.explorer.index.AccountHistory;
import dev.rensa.explorer.index.AssetLookups;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.index.IndexCursor;
import dev.rensa.explorer.index.IndexedAsset;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.asset.AssetDaysView;
import dev.rensa.protocol.api.asset.AssetView;
import dev.rensa.protocol.api.asset.AssetsPage;
import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.ShopSums;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Assets, for the API and the pages. Totals and statements come from a node, holders and history from the index. */
@ApplicationScoped
public class AssetReader {

    /** An id, or a symbol in any case. */
    public static final String NAME = "^([0-9a-fA-F]{64}|[A-Za-z][A-Za-z0-9]{0,11})$";

    public static final String MONTH = "^[0-9]{4}-(0[1-9]|1[0-2])$";

    /** The largest page of a node. */
    private static final int LOTS_PAGE = 1_000;

    private static final int MAX_LOT_PAGES = 5;
    private static final int MAX_HELD_SYMBOLS = 100;

    private final AssetLookups index;
    private final ChainQueries queries;
    private final ChainReader chain;
    private final NodeQueries nodes;
    private final LedgerTime clock;

    AssetReader(AssetLookups index, ChainQueries queries, ChainReader chain, NodeQueries nodes, LedgerTime clock) {
        this.index = index;
        this.queries = queries;
        this.chain = chain;
        this.nodes = nodes;
        this.clock = clock;
    }

    public AssetInfo.AssetListInfo list(@Nullable String after, int limit) {
        if (chain.cursor().genesis().quorum().isEmpty()) {
            return new AssetInfo.AssetListInfo(List.of(), null);
        }
        AssetsPage page = nodes.ask(node -> node.assets(after, limit));
        return new AssetInfo.AssetListInfo(
                page.assets().stream().map(this::info).toList(), page.next());
    }

    public AssetInfo asset(String name) {
        String checked = checked(name);
        return info(nodes.ask(node -> node.asset(checked)).orElseThrow(() -> unknown(name)));
    }

    public AssetDaysView days(String name, @Nullable String from, @Nullable String to) {
        String checked = checked(name);
        return nodes.ask(node -> node.assetDays(checked, from, to));
    }

    /** The statement of a month or of a period of days; by default of this month. */
    public StatementView statement(String name, @Nullable String month, @Nullable String from, @Nullable String to) {
        String checked = checked(name);
        if (month == null) {
            return ShopSums.fullestStatement(nodes.askInTurn(node -> node.assetStatement(checked, from, to)));
        }
        if (from != null || to != null || !month.matches(MONTH)) {
            throw ProblemException.malformed(
                    "`month` must be a month such as 2027-03, and stand without `from` and `to`");
        }
        YearMonth whole = YearMonth.parse(month);
        return statement(
                name, null, whole.atDay(1).toString(), whole.atEndOfMonth().toString());
    }

    /** A page of the sums per shop in a period of days, or only the sum of {@code shop}. */
    public ShopsPage shops(
            String name,
            @Nullable String from,
            @Nullable String to,
            @Nullable String shop,
            @Nullable String after,
            int limit) {
        String checked = checked(name);
        String only = shop == null ? null : chain.requireAddress(shop);
        String last = after == null ? null : chain.requireAddress(after);
        return ShopSums.fullestPage(nodes.askInTurn(node -> node.assetShops(checked, from, to, only, last, limit)));
    }

    public AssetInfo.HoldersInfo holders(String name, int limit) {
        chain.requirePresent();
        IndexCursor cursor = chain.cursor();
        IndexedAsset asset = indexed(name);
        return new AssetInfo.HoldersInfo(
                asset.id().toHex(),
                cursor.height(),
                asset.holders(),
                index.largestHolders(asset.definition().symbol(), limit).stream()
                        .map(it -> new AssetInfo.HolderInfo(
                                new Address(cursor.genesis().addressPrefix(), it.key()).toString(),
                                it.amount(),
                                asset.definition().toQuantity(it.amount())))
                        .toList(),
                index.inHolds(asset.id()));
    }

    public AssetInfo.AssetHistoryInfo history(String name, @Nullable String after, int limit) {
        ChainViews views = new ChainViews(chain.cursor(), queries);
        AccountHistory.Page page =
                index.transactions(indexed(name).definition().symbol(), AccountReader.place(after), limit);
        return new AssetInfo.AssetHistoryInfo(
                page.entries().stream()
                        .map(entry -> views.transaction(((AccountEntry.Transfer) entry).mined()))
                        .toList(),
                page.entries().size() < limit ? null : Long.toString(page.last()));
    }

    /** The lots and standings of an account. A node has them, so they do not wait for the index. */
    public AccountAssetsInfo of(String address) {
        String checked = chain.requireAddress(address);
        if (!clock.hasAssets()) {
            return new AccountAssetsInfo(checked, List.of(), true, chain.tipHeight());
        }
        List<LotsView> pages = new ArrayList<>();
        do {
            String after = pages.isEmpty() ? null : pages.getLast().next();
            pages.add(nodes.ask(node -> node.lots(checked, null, after, LOTS_PAGE)));
        } while (pages.getLast().next() != null && pages.size() < MAX_LOT_PAGES);
        List<AccountAssetsInfo.HeldInfo> held = AccountLots.of(pages).stream()
                .map(each -> held(each.standing(), each.lots()))
                .sorted(Comparator.comparing(AccountAssetsInfo.HeldInfo::symbol))
                .toList();
        return new AccountAssetsInfo(
                checked, held, pages.getLast().next() == null, pages.getLast().height());
    }

    /** The symbols of the assets that an account has ever held. */
    public List<String> everHeld(String address) {
        return index.heldBy(Inputs.account(address, chain.cursor().genesis().addressPrefix()), MAX_HELD_SYMBOLS);
    }

    /** The asset that a parameter names; empty if it is absent or names the coin. */
    Optional<IndexedAsset> unlessCoin(@Nullable String name) {
        return name == null || name.equalsIgnoreCase(chain.cursor().genesis().coinSymbol())
                ? Optional.empty()
                : Optional.of(indexed(name));
    }

    private IndexedAsset indexed(String name) {
        String checked = checked(name);
        return (AssetDefinition.isSymbol(checked) ? index.asset(checked) : index.asset(AssetId.fromHex(checked)))
                .orElseThrow(() -> unknown(name));
    }

    private AccountAssetsInfo.HeldInfo held(LotsView.StandingView standing, List<LotsView.LotView> lots) {
        AssetDefinition asset = queries.definition(AssetId.fromHex(standing.asset()))
                .orElseGet(() -> asset(standing.asset())
                        .definition()
                        .toDefinition(chain.cursor().genesis().addressPrefix()));
        long amount = lots.stream().mapToLong(LotsView.LotView::amount).sum();
        return new AccountAssetsInfo.HeldInfo(
                standing.asset(),
                asset.symbol(),
                asset.name(),
                asset.decimals(),
                amount,
                asset.toQuantity(amount),
                standing.frozen(),
                standing.member(),
                lots.stream()
                        .map(lot -> new AccountAssetsInfo.HeldLotInfo(
                                lot.lastDay(), lot.amount(), asset.toQuantity(lot.amount())))
                        .toList());
    }

    private AssetInfo info(AssetView view) {
        return AssetInfo.of(view, chain.lacksHistory() ? Optional.empty() : index.asset(AssetId.fromHex(view.id())));
    }

    private static String checked(String name) {
        if (!name.matches(NAME)) {
            throw ProblemException.malformed(
                    Inputs.quote(name) + " is neither the symbol of an asset nor its id of 64 hexadecimal digits");
        }
        return name.length() > AssetDefinition.MAX_SYMBOL_BYTES
                ? name.toLowerCase(Locale.ROOT)
                : name.toUpperCase(Locale.ROOT);
    }

    private static ProblemException unknown(String name) {
        return new ProblemException(
                ExplorerProblem.UNKNOWN_ASSET, "No asset " + Inputs.quote(name) + " is known; /api/assets lists all.");
    }
}
