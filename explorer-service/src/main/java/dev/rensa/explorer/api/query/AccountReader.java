package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.view.AccountHistoryInfo;
import dev.rensa.explorer.api.view.AccountHistoryInfo.EntryInfo;
import dev.rensa.explorer.api.view.BalancesInfo;
import dev.rensa.explorer.api.view.BalancesInfo.PointInfo;
import dev.rensa.explorer.api.view.ChainViews;
import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.explorer.index.AccountEntry;
import dev.rensa.explorer.index.AccountEntry.Reward;
import dev.rensa.explorer.index.AccountEntry.Transfer;
import dev.rensa.explorer.index.AccountHistory;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.index.IndexCursor;
import dev.rensa.explorer.index.IndexedBlock;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.http.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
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

    AccountReader(AccountHistory history, ChainQueries queries, ChainReader chain, NodeQueries nodes) {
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
    public AccountHistoryInfo history(String address, @Nullable String after) {
        IndexCursor cursor = chain.cursor();
        PublicKey key = Inputs.account(address, cursor.genesis().addressPrefix());
        long before = after == null ? AccountHistory.END : place(after);
        AccountHistory.Page page = history.page(key, before, PAGE);
        ChainViews views = new ChainViews(cursor);
        return new AccountHistoryInfo(
                page.entries().stream().map(entry -> entry(entry, key, views)).toList(),
                page.entries().size() < PAGE ? null : Long.toString(page.last()));
    }

    /** The waiting transactions of an account, incoming ones first; none if no node answers. */
    public List<TransactionInfo> pending(String address) {
        String checked = chain.requireAddress(address);
        try {
            return nodes.waitingOf(checked).reversed().stream().limit(PAGE).toList();
        } catch (ProblemException e) {
            return List.of();
        }
    }

    private static long place(String after) {
        if (!PLACE.matcher(after).matches()) {
            throw new ProblemException(
                    ExplorerProblem.INVALID_HEIGHT,
                    "after must be the `next` value of the previous page, which is a whole number, not "
                            + Inputs.quote(after) + ".");
        }
        return Long.parseLong(after);
    }

    private static EntryInfo entry(AccountEntry entry, PublicKey key, ChainViews views) {
        return new EntryInfo(
                kind(entry, key),
                entry.height(),
                entry.block().toHex(),
                entry.timestampMillis(),
                entry.changeOf(key),
                entry instanceof Transfer transfer ? views.transaction(transfer.mined()) : null);
    }

    static String kind(AccountEntry entry, PublicKey key) {
        return switch (entry) {
            case Reward _ -> "reward";
            case Transfer transfer -> {
                Transaction transaction = transfer.mined().transaction();
                boolean out = transaction.sender().equals(key);
                yield out && transaction.recipient().equals(key) ? "self" : out ? "out" : "in";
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
