package dev.rensa.node.api.asset;

import dev.rensa.node.chain.HeadState;
import dev.rensa.node.chain.asset.AssetIndex;
import dev.rensa.node.chain.asset.SaleReversals;
import dev.rensa.node.chain.asset.ShopFigures;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.api.asset.AssetDaysView;
import dev.rensa.protocol.api.asset.AssetView;
import dev.rensa.protocol.api.asset.AssetsPage;
import dev.rensa.protocol.api.asset.DefinitionView;
import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.api.asset.ReversalsView;
import dev.rensa.protocol.api.asset.ReversalsView.ReversalView;
import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.api.asset.TotalsView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.execution.AssetCalendar;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.CalendarKey;
import dev.rensa.protocol.state.CalendarSum;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.ReversalKey;
import dev.rensa.protocol.state.ReversalSum;
import dev.rensa.protocol.state.Standing;
import dev.rensa.protocol.state.StandingKey;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Builds the answers about assets from one state and one ledger time. */
public final class AssetAnswers {

    /** The most shops of a statement. With their addresses they take about 1 MB. */
    private static final int MAX_SHOPS = 10_000;

    /** The most transactions that undo one sale. Only an issuer that misbehaves makes more. */
    private static final int MAX_REVERSALS = 1_000;

    private static final int NOT_FOUND = 404;

    private final HeadState state;
    private final String addressPrefix;
    private final long height;
    private final long timeMillis;

    /** One request can ask for the lots of many holders. These two maps save reading the asset for each. */
    private final Map<String, AssetId> ids = new HashMap<>();

    private final Map<AssetId, Day> todays = new HashMap<>();

    /**
     * Prepares answers.
     *
     * @param clockMillis the ledger clock. Lots expire by it, also while no block is made
     */
    public AssetAnswers(HeadState state, String addressPrefix, long clockMillis) {
        this.state = state;
        this.addressPrefix = addressPrefix;
        this.height = state.head().height();
        this.timeMillis = Math.max(clockMillis, state.head().header().timestampMillis());
    }

    public AssetsPage assets(@Nullable String after, int limit) {
        List<AssetState> found = state.assets(after == null ? "" : after, limit + 1);
        return new AssetsPage(
                found.stream().limit(limit).map(this::view).toList(),
                found.size() > limit ? found.get(limit - 1).definition().symbol() : null);
    }

    public AssetView asset(String name) {
        return view(require(name));
    }

    private AssetView view(AssetState asset) {
        return new AssetView(
                asset.id().toHex(),
                DefinitionView.of(asset.definition(), addressPrefix),
                address(asset.issuer()),
                TotalsView.of(AssetCalendar.at(timeMillis, asset, state)),
                today(asset).toString(),
                height,
                timeMillis,
                state.guardian(asset.id()).map(this::address).orElse(null));
    }

    public AssetDaysView days(String name, @Nullable String from, @Nullable String to) {
        AssetState asset = require(name);
        DayRange range = DayRange.ofCalendar(from, to, today(asset));
        List<AssetDaysView.DayFigures> days = new ArrayList<>();
        addDays(
                asset.id(),
                CalendarKey.LEVELS - 1,
                range.from().number(),
                range.to().number(),
                days);
        return new AssetDaysView(
                asset.id().toHex(),
                range.from().toString(),
                range.to().toString(),
                today(asset).toString(),
                TotalsView.of(AssetCalendar.atStartOf(range.from(), asset.id(), state)),
                days);
    }

    /** Descends only into sums that are not empty, so the work is limited by the days that have figures. */
    private void addDays(AssetId asset, int level, int first, int last, List<AssetDaysView.DayFigures> days) {
        int shift = CalendarKey.LEVEL_BITS * level;
        for (int index = first >> shift; index <= last >> shift; index++) {
            CalendarSum sum = (CalendarSum) state.entry(new CalendarKey(asset, level, index));
            ReversalSum reversed = (ReversalSum) state.entry(new ReversalKey(sum.stateKey()));
            if (sum.isEmpty() && reversed.isEmpty()) {
                continue;
            }
            if (level == 0) {
                days.add(new AssetDaysView.DayFigures(
                        new Day(index).toString(),
                        sum.issued() - reversed.revoked(),
                        sum.redeemed() - reversed.refunded(),
                        sum.due(),
                        reversed.refunded(),
                        reversed.revoked()));
            } else {
                addDays(
                        asset,
                        level - 1,
                        Math.max(first, index << shift),
                        Math.min(last, ((index + 1) << shift) - 1),
                        days);
            }
        }
    }

    public StatementView statement(String name, @Nullable String from, @Nullable String to) {
        AssetState asset = require(name);
        Day today = today(asset);
        DayRange range = DayRange.ofStatement(from, to, today);
        // What is due today or later has not expired yet.
        AssetTotals now = AssetCalendar.at(timeMillis, asset, state);
        AssetTotals opening =
                today.isBefore(range.from()) ? now : AssetCalendar.atStartOf(range.from(), asset.id(), state);
        AssetTotals closing = range.to().isBefore(today) ? AssetCalendar.atEndOf(range.to(), asset.id(), state) : now;
        long redeemed = closing.redeemed() - opening.redeemed();
        ReversalSum reversed = AssetCalendar.reversed(range.from(), range.to(), asset.id(), state);
        Day last = range.to().isBefore(today) ? range.to() : today;
        GivenPoints given = GivenPoints.read(state, asset.id(), range.from(), last);
        List<StatementView.ShopView> shops = largestShops(asset.id(), range.from(), last, given);
        return new StatementView(
                asset.id().toHex(),
                DefinitionView.of(asset.definition(), addressPrefix),
                range.from().toString(),
                range.to().toString(),
                isClosed(asset, range),
                TotalsView.of(opening),
                TotalsView.of(closing),
                closing.issued() - opening.issued(),
                redeemed,
                closing.expired() - opening.expired(),
                shops,
                redeemed
                        - shops.stream()
                                .mapToLong(StatementView.ShopView::redeemed)
                                .sum(),
                height,
                timeMillis,
                reversed.refunded(),
                reversed.revoked(),
                reversed.refunded()
                        - shops.stream()
                                .mapToLong(StatementView.ShopView::refunded)
                                .sum(),
                given.isComplete()
                        && shops.stream()
                                        .filter(StatementView.ShopView::hasIssues)
                                        .count()
                                == given.byShop().size());
    }

    private List<StatementView.ShopView> largestShops(AssetId asset, Day from, Day to, GivenPoints given) {
        Map<PublicKey, ShopFigures> redemptions = state.redemptions(asset, from, to);
        if (redemptions.isEmpty() && !state.shops(asset, from, to, null, 1).isEmpty()) {
            // There are too many shops to read. One that has given points must not seem to be owed nothing.
            return List.of();
        }
        return given.addShopsTo(redemptions, null).entrySet().stream()
                .sorted(Map.Entry.<PublicKey, ShopFigures>comparingByValue(Comparator.comparingLong(ShopFigures::net))
                        .reversed()
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(MAX_SHOPS)
                .map(shop -> shopView(shop, given))
                .toList();
    }

    private StatementView.ShopView shopView(Map.Entry<PublicKey, ShopFigures> shop, GivenPoints given) {
        ShopFigures issues = given.at(shop.getKey());
        return new StatementView.ShopView(
                address(shop.getKey()), shop.getValue().net(), shop.getValue().undone(), issues.net(), issues.undone());
    }

    /**
     * What a request asks of the sums per shop.
     *
     * @param only the one shop; then the other two are unused
     */
    public record ShopChoice(
            @Nullable PublicKey only, @Nullable PublicKey after, int limit) {}

    /** A page of the sums per shop. */
    public ShopsPage shops(
            String name, @Nullable String from, @Nullable String to, ShopChoice choice, Genesis genesis) {
        AssetState asset = require(name);
        Day today = today(asset);
        DayRange range = DayRange.ofStatement(from, to, today);
        Day last = range.to().isBefore(today) ? range.to() : today;
        PublicKey only = choice.only();
        GivenPoints given = GivenPoints.read(state, asset.id(), range.from(), last);
        Map<PublicKey, ShopFigures> found = only == null
                ? given.addShopsTo(
                        state.shops(asset.id(), range.from(), last, choice.after(), choice.limit() + 1), choice.after())
                : Map.of(only, state.redeemedAt(asset.id(), range.from(), last, only));
        List<StatementView.ShopView> shops = found.entrySet().stream()
                .limit(choice.limit())
                .map(shop -> shopView(shop, given))
                .toList();
        return new ShopsPage(
                asset.id().toHex(),
                DefinitionView.of(asset.definition(), addressPrefix),
                range.from().toString(),
                range.to().toString(),
                isClosed(asset, range),
                hasAll(asset, range.from(), last, genesis),
                shops,
                found.size() > shops.size() ? shops.getLast().shop() : null,
                height,
                given.isComplete());
    }

    /**
     * Neither a snapshot nor an asset that the genesis has copied says where earlier redemptions took place. So the sums
     * per shop are compared with the totals, but only for the days up to that beginning.
     */
    private boolean hasAll(AssetState asset, Day from, Day to, Genesis genesis) {
        OptionalLong snapshotMillis = state.snapshotMillis();
        if (snapshotMillis.isEmpty() && genesis.assetEntries().isEmpty()) {
            return true;
        }
        Day lacked = asset.definition().dayAt(snapshotMillis.orElse(genesis.timestampMillis()));
        if (lacked.isBefore(from) || to.isBefore(from)) {
            return true;
        }
        Day last = to.isBefore(lacked) ? to : lacked;
        long total = AssetCalendar.atEndOf(last, asset.id(), state).redeemed()
                - AssetCalendar.atStartOf(from, asset.id(), state).redeemed();
        ShopFigures indexed =
                state.redemptions(asset.id(), from, last).values().stream().reduce(ShopFigures.ZERO, ShopFigures::plus);
        return indexed.net() == total
                && indexed.undone()
                        == AssetCalendar.reversed(from, last, asset.id(), state).refunded();
    }

    /** The refunds and revocations that name a sale. */
    public ReversalsView reversals(String name, TransactionId sale) {
        AssetState asset = require(name);
        List<SaleReversals.Row> found = state.reversals(asset.id(), sale, MAX_REVERSALS + 1);
        List<ReversalView> listed = found.stream()
                .limit(MAX_REVERSALS)
                .map(it -> new ReversalView(it.transaction().toHex(), it.height(), it.refunded(), it.revoked()))
                .toList();
        return new ReversalsView(
                asset.id().toHex(),
                sale.toHex(),
                listed.stream().mapToLong(ReversalView::refunded).sum(),
                listed.stream().mapToLong(ReversalView::revoked).sum(),
                listed,
                found.size() <= MAX_REVERSALS && state.hasAllReversalsOf(sale),
                address(asset.issuer()),
                state.account(asset.issuer()).nextNonce(),
                height);
    }

    private boolean isClosed(AssetState asset, DayRange range) {
        return range.to()
                .isBefore(asset.definition().dayAt(state.head().header().timestampMillis()));
    }

    /**
     * A page of an account's lots and standings.
     *
     * @param after hexadecimal digits
     */
    public LotsView lots(PublicKey holder, @Nullable String name, @Nullable String after, int limit) {
        AssetId only = name == null
                ? null
                : ids.computeIfAbsent(name, it -> require(it).id());
        List<HashedEntry> found =
                state.holdings(holder, only, HexFormat.of().parseHex(after == null ? "" : after), limit + 1);
        List<LotsView.LotView> lots = new ArrayList<>();
        List<LotsView.StandingView> standings = new ArrayList<>();
        for (HashedEntry entry : found.subList(0, Math.min(limit, found.size()))) {
            if (entry instanceof Lot(LotKey key, long amount)) {
                Day day = todays.computeIfAbsent(key.asset(), asset -> today(state.requireAsset(asset)));
                lots.add(new LotsView.LotView(
                        key.asset().toHex(),
                        key.lastDay().toText(),
                        amount,
                        key.lastDay().isBefore(day)));
            } else if (entry instanceof Standing(StandingKey key, boolean member, boolean frozen)) {
                standings.add(new LotsView.StandingView(key.asset().toHex(), member, frozen));
            }
        }
        return new LotsView(
                address(holder),
                state.knows(holder),
                state.account(holder).nextNonce(),
                lots,
                standings,
                found.size() > limit ? HexFormat.of().formatHex(AssetIndex.position(found.get(limit - 1))) : null,
                height,
                timeMillis);
    }

    /** The lot that a request names. */
    public LotKey lotKey(PublicKey holder, String name, String lastDay) {
        return new LotKey(
                holder, require(name).id(), lastDay.equals("never") ? Day.NEVER : DayRange.day("lastDay", lastDay));
    }

    AssetState require(String name) {
        Optional<AssetState> asset =
                name.matches(TextFormats.HASH) ? state.asset(AssetId.fromHex(name)) : state.asset(name);
        // The reason has another status when a transaction is refused for it.
        return asset.orElseThrow(() ->
                new ProblemException(Problem.of(NOT_FOUND, RejectionReason.UNKNOWN_ASSET.code(), whyUnknown(name))));
    }

    private String whyUnknown(String name) {
        if (state.head().header().version() < RulesVersion.ASSETS) {
            return "this network has no assets: they need a quorum network with rules 2 or later, and the last block has rules 1";
        }
        return AssetDefinition.isSymbol(name) || name.matches(TextFormats.HASH)
                ? "there is no asset " + name + "; /assets lists them"
                : "no asset has this name: give a symbol in capitals, such as POINT, or an id of 64 hexadecimal digits";
    }

    private Day today(AssetState asset) {
        return asset.definition().dayAt(timeMillis);
    }

    private String address(PublicKey key) {
        return new Address(addressPrefix, key).toString();
    }
}
