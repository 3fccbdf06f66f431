package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.view.AccountHistoryInfo;
import dev.rensa.explorer.api.view.AccountHistoryInfo.EntryInfo;
import dev.rensa.explorer.api.view.BalancesInfo;
import dev.rensa.explorer.api.view.BalancesInfo.PointInfo;
import dev.rensa.explorer.api.view.ChainViews;
import dev.rensa.explorer.api.view.JointSigners;
import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.explorer.index.AccountEntry;
import dev.rensa.explorer.index.AccountEntry.Reward;
import dev.rensa.explorer.index.AccountEntry.Transfer;
import dev.rensa.explorer.index.AccountHistory;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.index.EntryFilter;
import dev.rensa.explorer.index.IndexCursor;
import dev.rensa.explorer.index.IndexedBlock;
import dev.rensa.explorer.index.IndexedTransaction;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.http.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What has happened to accounts, rewards included, for the API and the pages. */
@ApplicationScoped
public class AccountReader {

    /** Entries per page. */
    public static final int PAGE = 25;

    /** Maximum number of recent entries in a series. It limits a query to some tens of milliseconds. */
    static final int MAX_STEPS = 5_000;

    private static final Pattern PLACE = Pattern.compile("[0-9]{1,18}");

    private final AccountHistory history;
    private final ChainQueries queries;
    private final ChainReader chain;
    private final NodeQueries nodes;
    private final AssetReader assets;

    AccountReader(
            AccountHistory history, ChainQueries queries, ChainReader chain, NodeQueries nodes, AssetReader assets) {
        this.assets = assets;
        this.history = history;
        this.queries = queries;
        this.chain = chain;
        this.nodes = nodes;
    }

    /**
     * A page of an account's history, newest first.
     *
     * @param after {@code next} of the previous page, absent for the first page
     */
    public AccountHistoryInfo history(String address, EntryChoice choice, @Nullable String after) {
        IndexCursor cursor = chain.cursor();
        PublicKey key = Inputs.account(address, cursor.genesis().addressPrefix());
        AccountHistory.Page page = history.page(key, filter(choice), place(after), PAGE);
        ChainViews views = new ChainViews(cursor, queries);
        return new AccountHistoryInfo(
                page.entries().stream().map(entry -> entry(entry, key, views)).toList(),
                page.entries().size() < PAGE ? null : Long.toString(page.last()));
    }

    /** Checks the parameters of a list, and translates them for the index. */
    EntryFilter filter(EntryChoice choice) {
        BookPeriod period = choice.period();
        String other = choice.counterparty();
        EntryFilter filter = EntryChoice.ALL.equals(choice.asset())
                ? EntryFilter.EVERYTHING
                : assets.unlessCoin(choice.asset())
                        .map(it -> EntryFilter.ofAsset(it.definition().symbol()))
                        .orElse(EntryFilter.COINS);
        long before = period.hasStart() ? queries.heightBefore(period.fromMillis()) : -1;
        long last = period.hasEnd() ? queries.heightBefore(period.untilMillis()) : EntryFilter.HIGHEST;
        chain.requireKept(period.hasStart() ? before : last);
        return filter.with(
                        choice.memo(),
                        other == null
                                ? null
                                : Inputs.account(other, chain.cursor().genesis().addressPrefix()))
                .between(before + 1, last);
    }

    /** The present signers of a joint account. Its address does not reveal them, so they are known once it has sent. */
    public Optional<JointSigners> policy(String address) {
        PublicKey key = Inputs.account(address, chain.cursor().genesis().addressPrefix());
        return queries.newestSentBy(key)
                .map(IndexedTransaction::transaction)
                .flatMap(sent -> sent.nextPolicy().or(() -> sent.policy().map(PolicyRevision::policy)))
                .map(JointSigners::of);
    }

    /** The symbols of the assets in an account's newest operations. */
    public List<String> recentSymbols(String address) {
        PublicKey key = Inputs.account(address, chain.cursor().genesis().addressPrefix());
        return history.page(key, EntryFilter.ASSETS, AccountHistory.END, PAGE).entries().stream()
                .flatMap(entry ->
                        entry instanceof Transfer it && it.mined().transaction() instanceof AssetTransaction operations
                                ? operations.assets().stream()
                                : Stream.empty())
                .distinct()
                .flatMap(id -> queries.definition(id).stream())
                .map(AssetDefinition::symbol)
                .sorted()
                .toList();
    }

    /** The waiting transactions of an account, incoming ones first; none if no node answers. */
    public List<TransactionInfo> pending(String address) {
        String checked = chain.requireAddress(address);
        try {
            return nodes.pendingTransactionsInvolving(checked).reversed().stream()
                    .limit(PAGE)
                    .toList();
        } catch (ProblemException e) {
            return List.of();
        }
    }

    static long place(@Nullable String after) {
        if (after == null) {
            return AccountHistory.END;
        }
        if (!PLACE.matcher(after).matches()) {
            throw new ProblemException(
                    ExplorerProblem.INVALID_HEIGHT,
                    "after must be the `next` value of the previous page, which is a whole number, not "
                            + Inputs.quote(after) + ".");
        }
        return Long.parseLong(after);
    }

    private EntryInfo entry(AccountEntry entry, PublicKey key, ChainViews views) {
        return new EntryInfo(
                kind(entry, key),
                entry.height(),
                entry.block().toHex(),
                entry.timestampMillis(),
                entry.changeOf(key),
                entry instanceof Transfer transfer ? views.transaction(transfer.mined()) : null,
                entry instanceof Transfer it && it.mined().transaction() instanceof AssetTransaction
                        ? assetChanges(entry, key)
                        : null);
    }

    private List<AccountHistoryInfo.AssetChangeInfo> assetChanges(AccountEntry entry, PublicKey key) {
        Map<AssetId, Long> changes = new LinkedHashMap<>();
        for (DatedPosting dated : new AccountPostings(key, queries).of(entry)) {
            AssetId asset = dated.posting().book().asset();
            if (asset != null && dated.posting().amount() != 0) {
                changes.merge(asset, dated.posting().amount(), Long::sum);
            }
        }
        return changes.entrySet().stream()
                .flatMap(change -> queries.definition(change.getKey()).stream()
                        .map(asset -> new AccountHistoryInfo.AssetChangeInfo(
                                change.getKey().toHex(),
                                asset.symbol(),
                                change.getValue(),
                                asset.toQuantity(change.getValue()))))
                .toList();
    }

    private static String kind(AccountEntry entry, PublicKey key) {
        return switch (entry) {
            case Reward _ -> "reward";
            case Transfer transfer -> {
                Transaction transaction = transfer.mined().transaction();
                boolean out = transaction.sender().equals(key);
                yield switch (transaction) {
                    case CoinTransaction coins -> out && coins.recipient().equals(key) ? "self" : out ? "out" : "in";
                    case AssetTransaction _ -> out ? "self" : "assets";
                };
            }
        };
    }

    /**
     * An account's balance at up to so many heights, spread evenly over those at which it changed.
     *
     * @param points 2 to 1,000
     */
    public BalancesInfo balances(String address, int points) {
        return balances(address, points, true);
    }

    /** The same from the block before the first change. The genesis may be years older than block 1. */
    public BalancesInfo balancesSinceFirstChange(String address, int points) {
        return balances(address, points, false);
    }

    private BalancesInfo balances(String address, int points, boolean fromGenesis) {
        chain.requirePresent();
        IndexCursor cursor = chain.cursor();
        PublicKey key = Inputs.account(address, cursor.genesis().addressPrefix());
        String text = new Address(cursor.genesis().addressPrefix(), key).toString();
        return history.account(key, MAX_STEPS)
                .map(account -> new BalancesInfo(
                        text, account.height(), account.whole(), series(account, key, points, fromGenesis)))
                .orElseGet(() -> new BalancesInfo(text, chain.tipHeight(), true, List.of()));
    }

    private List<PointInfo> series(AccountHistory.Account account, PublicKey key, int points, boolean fromGenesis) {
        List<PointInfo> down = new ArrayList<>();
        long balance = account.state().balance();
        addPoint(account.height(), balance, down);
        long lowest = Long.MAX_VALUE;
        for (AccountEntry entry : account.entries()) {
            if (entry.height() < lowest) {
                lowest = entry.height();
                if (lowest < account.height()) {
                    down.add(new PointInfo(lowest, entry.timestampMillis(), balance));
                }
            }
            balance -= entry.changeOf(key);
        }
        long start = account.entries().isEmpty() ? 1 : lowest - 1;
        if (account.whole() && fromGenesis) {
            addPoint(0, balance, down);
        } else if (account.whole() && start > 0 && start < account.height()) {
            addPoint(start, balance, down);
        }
        return thinned(down.reversed(), points);
    }

    private void addPoint(long height, long balance, List<PointInfo> down) {
        queries.blockAt(height).ifPresent(block -> down.add(point(block, balance)));
    }

    private static PointInfo point(IndexedBlock block, long balance) {
        return new PointInfo(block.height(), block.header().timestampMillis(), balance);
    }

    /** Keeps the first, the last and evenly spaced points between them. */
    static List<PointInfo> thinned(List<PointInfo> all, int points) {
        if (all.size() <= points) {
            return List.copyOf(all);
        }
        List<PointInfo> kept = new ArrayList<>(points);
        for (int i = 0; i < points; i++) {
            kept.add(all.get((int) ((long) i * (all.size() - 1) / (points - 1))));
        }
        return kept;
    }
}
