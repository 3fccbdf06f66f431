package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.service.books.BookKey;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.books.Posting;
import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.entry.Entry;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.store.JdbcTransferFeed;
import dev.rensa.wallet.transfer.EntryNotice;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.tracking.Tracker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A wallet service with its books, and a listener that only adds up the events of entries. */
final class BooksBench implements AutoCloseable {

    /** What an account can spend of an asset, and what it has on hold. */
    record Sum(long amount, long held) {
        Sum plus(Sum other) {
            return new Sum(amount + other.amount, held + other.held);
        }
    }

    record Balance(PublicKey account, @Nullable AssetId asset) {}

    final WalletBench bench;
    final Books books;
    final EntryLists lists;
    private final FakeChain chain;
    private final Bookkeeper bookkeeper;
    private final Announcer announcer;

    BooksBench(TestDatabase database, Path home, FakeChain chain, FakeNode node) {
        this.chain = chain;
        bench = new WalletBench(database, home, chain, List.of(node));
        BookStore store = new BookStore(bench.database());
        Tracker.Settings settings = new Tracker.Settings(
                WalletBench.CONFIRMATIONS, Duration.ZERO, WalletBench.LEASE, Duration.ZERO, Runnable::run);
        bookkeeper = new Bookkeeper(bench.nodes(), store, Progress.monotonic());
        announcer = new Announcer(
                bench.database(), bench.nodes(), new Assets(bench.nodes()), settings, Progress.monotonic());
        books = new Books(store, bookkeeper, bench.nodes(), bench.engine().tracker(), settings);
        lists = new EntryLists(bench.database(), store, bookkeeper, announcer, bench.nodes());
    }

    WalletId watch(PublicKey key) {
        return TestWallets.watch(bench.wallets(), key.toHex(), List.of(key)).id();
    }

    /** Lets the tracker read all blocks, without the books. */
    void track() {
        bench.lookUntil(() -> new BookStore(bench.database())
                .followedTip(chain.network())
                .filter(tip -> tip.hash().equals(chain.tip().hash()))
                .isPresent());
    }

    void catchUp() {
        track();
        bookkeeper.round();
        announcer.round();
    }

    /** Makes all blocks so far final, and announces their entries. */
    void settle() {
        chain.mine(WalletBench.CONFIRMATIONS);
        catchUp();
    }

    List<EntryNotice> events() {
        TransferFeed feed = new JdbcTransferFeed(bench.database());
        TransferFeed.Filter filter = new TransferFeed.Filter(null, null, NoticeType.named("entry"));
        List<EntryNotice> events = new ArrayList<>();
        for (long read = 0; read < feed.last(); ) {
            TransferFeed.Page page = feed.after(read, filter, 70);
            page.notices().forEach(notice -> events.add((EntryNotice) notice));
            read = page.upTo();
        }
        return events;
    }

    static EntryFilter filter(WalletId... wallets) {
        return new EntryFilter(
                List.of(wallets), null, AssetChoice.EVERYTHING, null, null, null, null, BookPeriod.ALWAYS);
    }

    /** All pages of a list. */
    List<Entry> list(EntryFilter filter, int limit) {
        List<Entry> entries = new ArrayList<>();
        EntryPosition after = null;
        do {
            EntryPage page = lists.page(filter, after, limit, false);
            entries.addAll(page.entries());
            after = page.next() == null
                    ? null
                    : EntryPosition.parse(page.next().toText()).orElseThrow();
        } while (after != null);
        return entries;
    }

    /** Counts each id once. Balances of nothing are left out. */
    static Map<Balance, Sum> addUp(Collection<EntryNotice> events) {
        Map<Balance, Sum> sums = new HashMap<>();
        Set<String> counted = new HashSet<>();
        for (EntryNotice event : events) {
            Posting posting = event.entry().posting();
            int sign = event.isReversal() ? -1 : 1;
            if (counted.add(event.name())) {
                sums.merge(
                        new Balance(posting.book().account(), posting.book().asset()),
                        new Sum(sign * posting.amount(), sign * posting.held()),
                        Sum::plus);
            }
        }
        sums.values().removeIf(new Sum(0, 0)::equals);
        return sums;
    }

    /** The same as the ledger has it. */
    Map<Balance, Sum> ledger(Collection<PublicKey> accounts, AssetId asset) {
        Map<Balance, Sum> sums = new HashMap<>();
        for (PublicKey account : accounts) {
            long points = Assets.unexpired(new Assets(bench.nodes()).lots(account, asset), asset).values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            sums.put(new Balance(account, null), new Sum(chain.balance(account), 0));
            sums.put(new Balance(account, asset), new Sum(points, 0));
        }
        for (HoldTerms hold : chain.holds()) {
            sums.computeIfPresent(
                    new Balance(
                            hold.payer(), BookKey.of(hold.payer(), hold.held()).asset()),
                    (_, sum) -> sum.plus(new Sum(0, hold.held().amount())));
        }
        sums.values().removeIf(new Sum(0, 0)::equals);
        return sums;
    }

    @Override
    public void close() {
        bench.close();
    }
}
