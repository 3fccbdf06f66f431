package dev.rensa.wallet.books;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.service.books.BlockPostings;
import dev.rensa.service.books.Posting;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.NodeHealth;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.RunOfBlocks;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.writer.FailureLog;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the books: new blocks for all covered accounts, and older blocks for accounts that came later. Thread-safe. */
@Singleton
public final class Bookkeeper {

    /** These two limit one commit, so that payments do not wait long for the database. */
    private static final int MAX_BLOCKS_PER_STEP = 200;

    private static final int ENOUGH_TRANSACTIONS = 2_000;

    private static final RunOfBlocks.Reader READER = new RunOfBlocks.Reader(
            run -> run.count() >= MAX_BLOCKS_PER_STEP || run.transactions() >= ENOUGH_TRANSACTIONS, () -> {});

    /** Each account costs a request to a node. */
    private static final int MAX_CHECKS_PER_STEP = 100;

    private static final int MAX_STEPS_PER_ROUND = 50;

    /** Accounts that get their opening balances from one download of the state, in one commit. */
    private static final int MAX_OPENINGS_PER_STEP = 20_000;

    /** The longest wait for the step of another thread. */
    private static final long MAX_WAIT_MILLIS = 500;

    private final Nodes nodes;
    private final BookStore store;
    private final Task task;
    private final FailureLog failures = new FailureLog(Bookkeeper.class);

    /** Held during a step. It is fair, so that a question gets its turn between the steps of a long search. */
    private final ReentrantLock writing = new ReentrantLock(true);

    private volatile @Nullable String missingHistory;

    public Bookkeeper(Nodes nodes, BookStore store, Progress progress) {
        this.task = progress.task("books");
        this.nodes = nodes;
        this.store = store;
    }

    /** Catches up with the tracker, or gets closer. */
    public void round() {
        task.run(() -> {
            int steps = 0;
            while (step() && steps < MAX_STEPS_PER_ROUND) {
                steps++;
            }
        });
    }

    /** Why the last step could not read a block, if no node has it. */
    Optional<String> missingHistory() {
        return Optional.ofNullable(missingHistory);
    }

    /** Does a bounded amount of work, and returns whether there was any. */
    boolean step() {
        Optional<Network> network = nodes.network();
        Optional<CanonicalChain> chain = nodes.chain();
        if (network.isEmpty() || chain.isEmpty()) {
            task.waitsFor(Dependency.NODES, "no node is usable");
            return false;
        }
        if (!awaitTurn()) {
            task.waitsFor(Dependency.PROCESS, "a request is writing the books");
            return false;
        }
        try {
            boolean worked = step(network.get(), chain.get());
            missingHistory = null;
            if (worked) {
                task.succeeded();
            }
            return worked;
        } catch (UnknownHistoryException e) {
            missingHistory = e.getMessage();
            task.failed(e);
            return false;
        } catch (NodeUnavailableException | DatabaseException e) {
            task.failed(e);
            return false;
        } finally {
            writing.unlock();
        }
    }

    private boolean awaitTurn() {
        try {
            return writing.tryLock(MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean step(Network network, CanonicalChain chain) {
        Optional<FollowedBlock> followed = store.followedTip(network.hash());
        if (followed.isEmpty()) {
            return false;
        }
        BookProgress progress = store.progress(network.hash()).orElse(null);
        if (progress == null) {
            store.startOver(network.hash());
            return true;
        }
        if (progress.hasOpenings() && hasFirstBlock(chain)) {
            store.reopen(progress);
            return true;
        }
        if (progress.searched() == null && completeHolds(network, chain, progress)) {
            return true;
        }
        if (isAt(progress, followed.get())) {
            return checkOrSearch(network, chain, progress);
        }
        if (!follow(network, chain, progress, followed.get())) {
            task.waitsFor(
                    Dependency.NODES,
                    "the best node does not continue the books after block "
                            + progress.tip().height());
            return false;
        }
        // With fast blocks, the next step may find new ones again, and new accounts would never get their turn.
        Optional<BookProgress> caughtUp = store.progress(network.hash()).filter(now -> isAt(now, followed.get()));
        caughtUp.ifPresent(now -> checkOrSearch(network, chain, now));
        return true;
    }

    private boolean checkOrSearch(Network network, CanonicalChain chain, BookProgress progress) {
        return check(network, chain, progress)
                || search(network, chain, progress)
                || settleHolds(network, chain, progress);
    }

    /** Reads blocks again that release 0.8 has written into the books. See {@link HoldRows}. */
    private boolean completeHolds(Network network, CanonicalChain chain, BookProgress progress) {
        BookBlock tip = progress.tip();
        OptionalLong first = store.read(reader -> HoldRows.firstIncompleteHeight(reader, tip));
        if (first.isEmpty() || !has(chain, tip)) {
            return false;
        }
        try {
            List<Block> run = READER.from(chain, first.getAsLong(), tip.height());
            if (run.isEmpty()) {
                return false;
            }
            Batch batch = collect(network, store.blockUpTo(first.getAsLong() - 1), run, false);
            store.completeHolds(progress, batch.blocks(), batch.postings());
        } catch (UnknownHistoryException e) {
            // Waiting for an absent node would stop the books. If it has the blocks, its return reopens them.
            store.skipHolds(
                    progress, Math.max(first.getAsLong(), chain.firstReadable(first.getAsLong(), tip.height()) - 1));
        }
        return true;
    }

    /** Takes from the newest checkpoint what the blocks could not tell about holds. */
    private boolean settleHolds(Network network, CanonicalChain chain, BookProgress progress) {
        if (progress.searched() != null) {
            return false;
        }
        Optional<OpeningBalances> state =
                store.unsettledHolders().flatMap(holders -> opening(network, chain, holders, 1, progress.tip()));
        state.ifPresent(it -> store.settleHolds(progress, it));
        return state.isPresent();
    }

    /** A node with all blocks can replace opening balances with the entries before them. */
    private boolean hasFirstBlock(CanonicalChain chain) {
        boolean isOffered = nodes.health().stream()
                .filter(NodeHealth::usable)
                .map(NodeHealth::status)
                .anyMatch(status -> status != null && status.snapshot().baseHeight() == 0);
        return isOffered && chain.firstReadable(0, 1) == 1;
    }

    private static boolean isAt(BookProgress progress, FollowedBlock followed) {
        return progress.tip().hash().equals(followed.hash());
    }

    /** Only the tracker decides which chain counts. A node that is elsewhere changes nothing. */
    private boolean follow(Network network, CanonicalChain chain, BookProgress progress, FollowedBlock followed) {
        BookBlock tip = progress.tip();
        Optional<List<Block>> recent = nodes.trackedBlocks().between(tip.hash(), followed.hash());
        if (recent.isPresent() && tip.height() >= 0) {
            Batch batch = collect(network, tip, READER.firstOf(recent.get()), false);
            store.append(progress, batch.blocks(), batch.postings());
            return true;
        }
        if (!chain.has(followed)) {
            return false;
        }
        if (tip.height() > followed.height() || !has(chain, tip)) {
            long highest = Math.min(tip.height(), followed.height());
            store.rewind(progress, chain.fork(store.blockUpTo(0), highest, store::blockUpTo));
            return true;
        }
        try {
            Batch batch = read(network, chain, tip, followed.height(), false);
            if (batch.blocks().isEmpty()) {
                return false;
            }
            store.append(progress, batch.blocks(), batch.postings());
        } catch (UnknownHistoryException e) {
            // Accounts with a past get opening balances from the next search.
            long first = chain.firstReadable(tip.height() + 1, followed.height());
            Optional<Block> block = first > followed.height() ? Optional.empty() : chain.block(first);
            if (!chain.everyNodeAnswered()) {
                // A skip costs the coverage of every account.
                throw new NodeUnavailableException(
                        "block " + (tip.height() + 1) + " may be on a node that does not answer", e);
            }
            store.skipTo(progress, tip.then(block.orElseThrow(() -> e)));
        }
        return true;
    }

    /** Asks the node which new accounts were never used. They need no search. */
    private boolean check(Network network, CanonicalChain chain, BookProgress progress) {
        List<BookStore.NewAccount> accounts = store.unchecked(MAX_CHECKS_PER_STEP);
        if (accounts.isEmpty()) {
            return false;
        }
        boolean hasAssets = chain.hasAssets();
        Map<Boolean, List<PublicKey>> unused = accounts.stream()
                .collect(Collectors.partitioningBy(
                        account -> isUnused(network, chain, account, hasAssets, progress.tip()),
                        Collectors.mapping(BookStore.NewAccount::key, Collectors.toList())));
        if (!has(chain, progress.tip())) {
            return false;
        }
        store.check(progress, unused.getOrDefault(true, List.of()), unused.getOrDefault(false, List.of()));
        return true;
    }

    /**
     * Others can take lots from an account, so with assets an empty account may have a past. Only a derived account then
     * counts as unused, as in the search for the accounts of imported words.
     */
    private boolean isUnused(
            Network network, CanonicalChain chain, BookStore.NewAccount account, boolean hasAssets, BookBlock tip) {
        if (hasAssets && !account.isDerived()) {
            return false;
        }
        String address = new Address(network.addressPrefix(), account.key()).toString();
        AccountView view = chain.account(address);
        return view.height() >= tip.height()
                && view.balance() == 0
                && view.nextNonce() == 0
                && !(hasAssets && chain.hasLots(address));
    }

    private boolean search(Network network, CanonicalChain chain, BookProgress progress) {
        BookBlock searched = progress.searched();
        if (searched == null) {
            return store.beginSearch(progress);
        }
        BookBlock tip = progress.tip();
        Batch batch;
        try {
            batch = read(network, chain, searched, tip.height(), true);
        } catch (UnknownHistoryException e) {
            if (!chain.everyNodeAnswered()) {
                throw e;
            }
            store.open(
                    progress,
                    opening(network, chain, store.searching(MAX_OPENINGS_PER_STEP), searched.height() + 1, tip)
                            .orElseThrow(() -> e));
            return true;
        }
        if ((batch.blocks().isEmpty() && searched.height() < tip.height()) || !has(chain, tip)) {
            return false;
        }
        store.appendFound(progress, batch.blocks(), batch.postings());
        return true;
    }

    private Optional<OpeningBalances> opening(
            Network network, CanonicalChain chain, Set<PublicKey> accounts, long missing, BookBlock tip) {
        for (Node node : nodes.usable()) {
            try {
                return OpeningBalances.read(network, chain, node, accounts, missing)
                        .filter(opening -> opening.block().height() <= tip.height() && has(chain, tip));
            } catch (NodeUnavailableException e) {
                failures.log("node " + node.url() + " gives no opening balances: " + e.getMessage());
            }
        }
        return Optional.empty();
    }

    private record Batch(List<BookBlock> blocks, List<Posting> postings) {}

    /**
     * Reads the blocks after one, and keeps the postings of covered accounts. It ends early if the chain changes.
     *
     * @throws UnknownHistoryException if no node has the first of them
     */
    private Batch read(Network network, CanonicalChain chain, BookBlock after, long lastHeight, boolean inSearch) {
        if (after.height() < 0) {
            Genesis genesis = nodes.ask(Node::genesis);
            BookBlock first = after.then(genesis.block0());
            return first.hash().equals(network.hash())
                    ? new Batch(List.of(first), covered(BlockPostings.of(genesis), inSearch))
                    : new Batch(List.of(), List.of());
        }
        return collect(network, after, READER.after(chain, after, lastHeight), inSearch);
    }

    private Batch collect(Network network, BookBlock after, List<Block> run, boolean inSearch) {
        List<BookBlock> blocks = new ArrayList<>();
        List<Posting> postings = new ArrayList<>();
        BookBlock last = after;
        for (Block block : run) {
            last = last.then(block);
            blocks.add(last);
            postings.addAll(BlockPostings.of(block, network.subsidyAt(block.height())));
        }
        return new Batch(blocks, covered(postings.stream(), inSearch));
    }

    /** Runs after the blocks were read, so an account that is generated later cannot be in them. */
    private List<Posting> covered(Stream<Posting> postings, boolean inSearch) {
        return postings.gather(Gatherers.windowFixed(BookStore.MAX_KEYS))
                .flatMap(some -> {
                    Set<PublicKey> own = store.covered(
                            some.stream().map(each -> each.book().account()).collect(Collectors.toSet()), inSearch);
                    return some.stream().filter(each -> own.contains(each.book().account()));
                })
                .toList();
    }

    private static boolean has(CanonicalChain chain, BookBlock block) {
        return block.height() < 0 || chain.has(block);
    }
}
