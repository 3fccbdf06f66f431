package dev.rensa.protocol.genesis;

import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.CalendarKey;
import dev.rensa.protocol.state.CalendarSum;
import dev.rensa.protocol.state.ChangedPolicy;
import dev.rensa.protocol.state.Guardian;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.KnownAccount;
import dev.rensa.protocol.state.KnownAccountKey;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.MixedKeyMap;
import dev.rensa.protocol.state.OpenHold;
import dev.rensa.protocol.state.ReversalKey;
import dev.rensa.protocol.state.ReversalSum;
import dev.rensa.protocol.state.Standing;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.state.SymbolState;
import dev.rensa.protocol.state.UndefinedAsset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** R-A14: checks that the entries of a genesis keep what the operations keep true about a state. */
final class GenesisAssets {
    private final MixedKeyMap<StateKey, StateEntry> entries = new MixedKeyMap<>(LotKey.class);
    private final StateReader state = key -> Objects.requireNonNullElseGet(entries.get(key), key::absent);
    private final Map<AssetId, Books> books = new HashMap<>();
    private final long timeMillis;

    /** The entries of one asset that must add up. */
    private record Books(
            AssetState asset,
            Map<CalendarKey, CalendarSum> sums,
            Map<ReversalKey, ReversalSum> reversals,
            NavigableMap<Day, Long> lots) {}

    private GenesisAssets(long timeMillis) {
        this.timeMillis = timeMillis;
    }

    /**
     * Returns the entries in the order of their keys.
     *
     * @throws InvalidGenesisException if they contradict each other or the other fields
     */
    static List<HashedEntry> checked(List<HashedEntry> entries, int rules, long timeMillis, String coinSymbol) {
        require(entries.isEmpty() || rules >= RulesVersion.ASSETS, "need a quorum network with `rules` 2");
        require(
                rules >= RulesVersion.REFUNDS
                        || entries.stream().noneMatch(it -> it instanceof Guardian || it instanceof ReversalSum),
                "have a guardian, a refund or a revocation, which need `rules` 3");
        require(
                rules >= RulesVersion.POLICY_CHANGES || entries.stream().noneMatch(ChangedPolicy.class::isInstance),
                "have the changed policy of a joint account, which needs `rules` 5");
        require(entries.size() <= Genesis.MAX_ASSET_ENTRIES, "must be at most " + Genesis.MAX_ASSET_ENTRIES);
        try {
            new GenesisAssets(timeMillis).check(entries, coinSymbol);
        } catch (ArithmeticException _) {
            throw invalid("have a sum above 2^63 - 1");
        }
        return entries.stream()
                .map(entry -> Map.entry(entry.stateKey().toBytes(), entry))
                .sorted(Map.Entry.comparingByKey(Arrays::compareUnsigned))
                .map(Map.Entry::getValue)
                .toList();
    }

    private void check(List<HashedEntry> all, String coinSymbol) {
        for (HashedEntry entry : all) {
            require(!entry.isEmpty(), "must not contain an empty entry");
            require(entries.putIfAbsent(entry.stateKey(), entry) == null, "must not contain a key twice");
            if (entry instanceof AssetState asset) {
                require(!asset.definition().namesCoin(coinSymbol), asset, "has the symbol of the coin");
                books.put(asset.id(), new Books(asset, new HashMap<>(), new HashMap<>(), new TreeMap<>()));
            }
        }
        all.forEach(this::checkReferences);
        for (Books each : books.values()) {
            checkLevels(each);
            checkReversals(each);
            checkDays(each);
            checkLots(each);
        }
    }

    private void checkReferences(HashedEntry entry) {
        switch (entry) {
            case AssetState asset -> {
                require(
                        state.asset(asset.definition().symbol()).equals(Optional.of(asset)),
                        asset,
                        "does not own its symbol");
                require(isMarked(asset.issuer()), asset, "has an issuer that is not a known account");
            }
            case SymbolState symbol -> {
                AssetState asset = booksOf(symbol.asset()).asset();
                require(asset.definition().symbol().equals(symbol.stateKey().symbol()), asset, "has a second symbol");
            }
            case Lot lot -> addLot(lot);
            case Standing standing -> {
                AssetState asset = booksOf(standing.stateKey().asset()).asset();
                require(
                        !standing.frozen() || asset.definition().is(AssetFlag.CONTROLLABLE),
                        asset,
                        "is not controllable, but has a frozen account");
            }
            case CalendarSum sum -> booksOf(sum.stateKey().asset()).sums().put(sum.stateKey(), sum);
            case ReversalSum sum ->
                booksOf(sum.stateKey().days().asset()).reversals().put(sum.stateKey(), sum);
            case Guardian guardian ->
                require(
                        isMarked(guardian.account()),
                        booksOf(guardian.stateKey().asset()).asset(),
                        "has a guardian that is not a known account");
            case OpenHold _ -> throw invalid("must not contain a hold: give its amount to the payer");
            case KnownAccount _, UndefinedAsset _, ChangedPolicy _ -> {}
        }
    }

    private void addLot(Lot lot) {
        LotKey key = lot.stateKey();
        Books own = booksOf(key.asset());
        AssetState asset = own.asset();
        require(isMarked(key.holder()), asset, "has a holder that is not a known account");
        require(
                !asset.definition().is(AssetFlag.MEMBERS_ONLY)
                        || state.standing(key.holder(), asset.id()).member(),
                asset,
                "has a holder that is not a member");
        own.lots().merge(key.lastDay(), lot.amount(), Math::addExact);
    }

    /** The sums of the upper levels follow from those of single days. */
    private static void checkLevels(Books books) {
        Map<CalendarKey, CalendarSum> expected = new HashMap<>();
        for (CalendarSum day : days(books)) {
            for (int level = 0; level < CalendarKey.LEVELS; level++) {
                CalendarKey key = CalendarKey.covering(books.asset().id(), level, dayOf(day));
                expected.put(
                        key, expected.getOrDefault(key, key.absent()).plus(day.issued(), day.redeemed(), day.due()));
            }
        }
        expected.values().removeIf(CalendarSum::isEmpty);
        require(books.sums().equals(expected), books.asset(), "has sums that differ from those of their days");
    }

    private void checkReversals(Books books) {
        AssetState asset = books.asset();
        Map<ReversalKey, ReversalSum> expected = new HashMap<>();
        for (ReversalSum day : books.reversals().values()) {
            CalendarKey days = day.stateKey().days();
            for (int level = 0; days.level() == 0 && level <= CalendarKey.LEVELS; level++) {
                ReversalKey key = level == CalendarKey.LEVELS
                        ? ReversalKey.total(asset.id())
                        : new ReversalKey(CalendarKey.covering(asset.id(), level, new Day(days.index())));
                expected.put(key, expected.getOrDefault(key, key.absent()).plus(day.refunded(), day.revoked()));
            }
        }
        require(books.reversals().equals(expected), asset, "has reversal sums that differ from those of their days");
        ReversalSum all = state.reversed(asset.id());
        require(all.refunded() <= Long.MAX_VALUE - asset.issued(), asset, "has issued and refunded more than 2^63 - 1");
        require(
                all.revoked() == 0 || asset.definition().is(AssetFlag.CONTROLLABLE),
                asset,
                "is not controllable, but has a revocation");
    }

    /** Totals that can be certified never change, so the calendar has only what is due in the future. */
    private void checkDays(Books books) {
        AssetState asset = books.asset();
        Day today = asset.definition().dayAt(timeMillis);
        long issued = 0;
        long redeemed = 0;
        long due = 0;
        long expired = 0;
        for (CalendarSum day : days(books)) {
            ReversalSum undone = (ReversalSum) state.entry(new ReversalKey(day.stateKey()));
            require(
                    !today.isBefore(dayOf(day)) || (day.issued() == 0 && day.redeemed() == 0 && undone.isEmpty()),
                    asset,
                    "was issued or redeemed after `timestampMillis`");
            require(dayOf(day).number() - today.number() <= Day.MAX_AHEAD, asset, "has an expiry date too far ahead");
            issued = Math.addExact(issued, day.issued() - undone.revoked());
            redeemed = Math.addExact(redeemed, day.redeemed() - undone.refunded());
            due = Math.addExact(due, day.due());
            expired = dayOf(day).isBefore(today) ? due : expired;
            require(redeemed >= 0, asset, "has refunded more than was redeemed");
            require(Math.addExact(redeemed, due) <= issued, asset, "has redeemed and expired more than was issued");
        }
        ReversalSum all = state.reversed(asset.id());
        require(
                issued == asset.issued() - all.revoked() && redeemed == asset.redeemed() - all.refunded(),
                asset,
                "has totals that differ from those of its days");
        require(
                issued - redeemed - due == books.lots().getOrDefault(Day.NEVER, 0L),
                asset,
                "has lots that differ from its totals");
        long cap = asset.definition().cap();
        require(cap == 0 || issued - redeemed - expired <= cap, asset, "exceeds its cap");
    }

    /** What is due on a day is in its lots. Lots of a past day may have been cleared. */
    private void checkLots(Books books) {
        Day today = books.asset().definition().dayAt(timeMillis);
        Map<Day, Long> missing = new HashMap<>();
        days(books).forEach(day -> missing.put(dayOf(day), day.due()));
        books.lots().headMap(Day.NEVER).forEach((day, amount) -> missing.merge(day, -amount, Long::sum));
        missing.forEach((day, amount) -> require(
                amount == 0 || (amount > 0 && day.isBefore(today)),
                books.asset(),
                "has lots that differ from what is due on their expiry date"));
    }

    /** The sums of the days that have any figure. The sum of a day with only reversals is empty. */
    private static List<CalendarSum> days(Books books) {
        return Stream.concat(
                        books.sums().keySet().stream(),
                        books.reversals().keySet().stream().map(ReversalKey::days))
                .filter(key -> key.level() == 0)
                .distinct()
                .sorted()
                .map(key -> books.sums().getOrDefault(key, key.absent()))
                .toList();
    }

    private static Day dayOf(CalendarSum day) {
        return new Day(day.stateKey().index());
    }

    private boolean isMarked(PublicKey account) {
        return entries.get(new KnownAccountKey(account)) != null;
    }

    private Books booksOf(AssetId asset) {
        Books own = books.get(asset);
        if (own == null) {
            throw invalid("name the asset " + asset + ", but do not define it");
        }
        return own;
    }

    private static void require(boolean holds, AssetState asset, String otherwise) {
        if (!holds) {
            throw invalid("are inconsistent: " + asset.definition().symbol() + " " + otherwise);
        }
    }

    private static void require(boolean holds, String rule) {
        if (!holds) {
            throw invalid(rule);
        }
    }

    private static InvalidGenesisException invalid(String rule) {
        return new InvalidGenesisException("/assetEntries", "`assetEntries` " + rule);
    }
}
