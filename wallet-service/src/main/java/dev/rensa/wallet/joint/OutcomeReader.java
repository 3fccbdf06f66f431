package dev.rensa.wallet.joint;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.joint.JointAccount.Coverage;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.RunOfBlocks;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.FollowedBlock;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the transactions of joint accounts in final blocks. For example, a member adds an account at height 900:
 *
 * <ol>
 *   <li>From then on, the reader follows the blocks that the tracker has accepted, also after a pause.
 *   <li>A node says that the account has used 3 nonces. The reader goes back from block 900 until it has all three.
 *   <li>If no node has an old block, the proposals whose nonces it may have used become {@code unknown}.
 *   <li>If the ledger loses blocks, their transactions are taken back, and the reader begins again at the new tip.
 * </ol>
 *
 * A step writes only if the account's coverage is still the one that it began with. Thread-safe.
 */
@Singleton
public final class OutcomeReader {

    /** So many of an account's latest transactions are looked for when a member adds it, and all recent ones. */
    private static final int HISTORY = 20;

    private static final int MAX_BLOCKS_PER_STEP = 200;
    private static final long ENOUGH_BYTES = 4 * 1024 * 1024;
    private static final int MAX_STEPS_PER_ROUND = 20;

    /** How long the reader waits before it asks again for blocks that no node had. */
    private static final Duration RETRY = Duration.ofMinutes(1);

    private static final RunOfBlocks.Reader READER =
            new RunOfBlocks.Reader(run -> run.count() >= MAX_BLOCKS_PER_STEP || run.bytes() >= ENOUGH_BYTES, () -> {});

    private final JointAccountStore accounts;
    private final ProposalStore proposals;
    private final AccountEditor editor;
    private final ChainStore followed;
    private final Nodes nodes;
    private final Clock clock;
    private final Task task;

    /** Owned by the thread of the running round. */
    private long retryAtMillis;

    /** A transaction of the account, with its block. */
    private record Found(Transaction transaction, Block block) {}

    public OutcomeReader(
            JointAccountStore accounts,
            ProposalStore proposals,
            AccountEditor editor,
            ChainStore followed,
            Nodes nodes,
            Clock clock,
            Progress progress) {
        this.accounts = accounts;
        this.proposals = proposals;
        this.editor = editor;
        this.followed = followed;
        this.nodes = nodes;
        this.clock = clock;
        this.task = progress.task("joint-accounts");
    }

    public void round() {
        task.run(() -> {
            boolean retries = clock.millis() >= retryAtMillis;
            if (retries) {
                retryAtMillis = clock.millis() + RETRY.toMillis();
            }
            List<JointAccount> busy =
                    nodes.network().map(it -> accounts.list(it.hash())).orElse(List.of());
            for (int steps = 0; steps < MAX_STEPS_PER_ROUND && !busy.isEmpty(); steps++) {
                busy = busy.stream()
                        .filter(account -> step(account, retries))
                        .flatMap(account -> accounts.find(account.id()).stream())
                        .toList();
            }
        });
    }

    /** Does a bounded amount of work, and returns whether more is waiting. */
    private boolean step(JointAccount account, boolean retries) {
        try {
            // The tip is read after the account, so another replica cannot have moved the account beyond it.
            Optional<FollowedBlock> tip = followed.followedUpTo(account.network(), Long.MAX_VALUE);
            if (tip.isEmpty()) {
                return false;
            }
            CanonicalChain chain = chain();
            Coverage reached =
                    account.coverage().tip().equals(tip.get()) ? account.coverage() : follow(account, chain, tip.get());
            if (!reached.tip().equals(tip.get())) {
                return !reached.equals(account.coverage());
            }
            // With fast blocks every step finds new ones, so the search must not wait for a step without any.
            return accounts.find(account.id())
                    .filter(now -> now.coverage().equals(reached) && lacksTransactions(now))
                    .map(now -> searchOlder(now, chain, retries))
                    .orElse(false);
        } catch (RuntimeException e) {
            task.failed(e);
            return false;
        }
    }

    private Coverage follow(JointAccount account, CanonicalChain chain, FollowedBlock tip) {
        Coverage before = account.coverage();
        List<Block> run = nodes.trackedBlocks()
                .between(before.tip().hash(), tip.hash())
                .map(READER::firstOf)
                .orElse(List.of());
        if (run.isEmpty()) {
            // Only the tracker decides which chain counts.
            if (!chain.has(tip)) {
                return before;
            }
            if (before.tip().height() > tip.height() || !chain.has(before.tip())) {
                return beginAgain(account, chain, tip);
            }
            try {
                run = READER.after(chain, before.tip(), tip.height());
            } catch (UnknownHistoryException e) {
                // The search for older blocks then reads what the nodes still have.
                return beginAgain(account, chain, tip);
            }
        }
        if (run.isEmpty()) {
            return before;
        }
        Block last = run.getLast();
        Coverage after =
                new Coverage(before.from(), new FollowedBlock(last.height(), last.hash()), before.lacksOlder());
        return commit(account, after, transactionsIn(run, account), false);
    }

    private Coverage beginAgain(JointAccount account, CanonicalChain chain, FollowedBlock tip) {
        List<StoredProposal> lost = new ArrayList<>();
        Optional<StoredProposal> last = proposals.carriedOutUpTo(account, Long.MAX_VALUE);
        while (last.isPresent() && isLost(AccountPosition.blockOf(last.get()), chain, tip)) {
            lost.add(last.get());
            last = proposals.carriedOutUpTo(account, last.get().nonce() - 1);
        }
        editor.run(account, edit -> {
            if (edit.account().coverage().equals(account.coverage())) {
                lost.reversed().forEach(edit::takeBack);
                edit.cover(Coverage.after(tip));
                edit.judge(lost.isEmpty() ? Long.MAX_VALUE : lost.getLast().nonce());
            }
        });
        return Coverage.after(tip);
    }

    private static boolean isLost(FollowedBlock block, CanonicalChain chain, FollowedBlock tip) {
        return block.height() > tip.height() || !chain.has(block);
    }

    /** Takes one step, and tells whether the search for older blocks has passed a time or has ended. */
    boolean hasReadSince(JointAccount known, long sinceMillis) {
        var _ = step(known, false);
        JointAccount account = accounts.find(known.id()).orElseThrow(JointAccounts::unknown);
        return !lacksNewer(account, proposals) && (!isSearching(account) || !mayLackBlocksSince(account, sinceMillis));
    }

    /** The time of the newest block that was read for an account; 0 if the best node lacks that block. */
    long readUntilMillis(JointAccount known) {
        FollowedBlock tip = accounts.find(known.id()).orElse(known).coverage().tip();
        return nodes.ask(node -> node.block(tip.height()))
                .filter(block -> block.hash().equals(tip.hash()))
                .map(block -> block.header().timestampMillis())
                .orElse(0L);
    }

    private CanonicalChain chain() {
        return nodes.chain().orElseThrow(() -> new NodeUnavailableException("no node is usable"));
    }

    /**
     * Whether a node reports later transactions than the wallet has read. A position that is not proven is the node's own
     * word, so it says nothing about what the wallet has read.
     */
    static boolean lacksNewer(JointAccount account, ProposalStore proposals) {
        JointAccount.Claim claim = account.claim();
        AccountPosition position = AccountPosition.of(account, proposals);
        return position.isProven()
                ? claim.nextNonce() > position.nextNonce()
                : claim.nextNonce() > 0
                        && claim.height() > account.coverage().tip().height();
    }

    private boolean isSearching(JointAccount account) {
        return !account.coverage().lacksOlder() && lacksTransactions(account);
    }

    /** Nobody waits for blocks that the answering nodes have deleted. */
    private boolean mayLackBlocksSince(JointAccount account, long sinceMillis) {
        CanonicalChain chain = chain();
        long from = account.coverage().from();
        try {
            Optional<Block> newest = chain.block(from - 1);
            // A node that is behind does not have the block yet.
            return newest.isEmpty()
                    || (newest.get().header().timestampMillis() >= sinceMillis
                            && chain.block(Math.max(1, from - MAX_BLOCKS_PER_STEP))
                                    .isPresent());
        } catch (UnknownHistoryException _) {
            return false;
        }
    }

    /** Whether a block below the coverage has a transaction that the wallet needs, or could hide one. */
    private boolean lacksTransactions(JointAccount account) {
        Coverage coverage = account.coverage();
        AccountPosition position = AccountPosition.of(account, proposals);
        // A transaction that a node has just reported may be in a block that the tracker has yet to read.
        if (coverage.isComplete()
                || (!position.isProven()
                        && account.claim().height() > coverage.tip().height())) {
            return false;
        }
        long next = position.nextNonce();
        long from = Math.min(
                Math.max(0, next - HISTORY),
                proposals.firstUndecidedNonce(account).orElse(next));
        return proposals.countCarriedOut(account, from, next) < next - from
                || (next > 0 && !position.isProven())
                || proposals
                        .firstCarriedOut(account)
                        .filter(first -> first.nonce() > 0 && isRecent(first))
                        .isPresent();
    }

    private boolean isRecent(StoredProposal proposal) {
        return proposal.seenAtMillis() >= clock.millis() - ProposalStandings.LATELY.toMillis();
    }

    private boolean searchOlder(JointAccount account, CanonicalChain chain, boolean retries) {
        Coverage before = account.coverage();
        if (before.lacksOlder() && !retries) {
            return false;
        }
        long last = before.from() - 1;
        long first = Math.max(1, before.from() - MAX_BLOCKS_PER_STEP);
        List<Found> found = new ArrayList<>();
        boolean lacksOlder = false;
        for (long next = first; next <= last; ) {
            try {
                List<Block> run = READER.from(chain, next, last);
                if (run.isEmpty()) {
                    return false;
                }
                found.addAll(transactionsIn(run, account));
                next = run.getLast().height() + 1;
            } catch (UnknownHistoryException e) {
                if (!chain.everyNodeAnswered()) {
                    throw e;
                }
                lacksOlder = true;
                first = chain.firstReadable(next, last);
                next = first;
                found.clear();
            }
        }
        if (!chain.has(before.tip())) {
            return false;
        }
        var _ = commit(account, new Coverage(first, before.tip(), lacksOlder), found, true);
        task.succeeded();
        return !lacksOlder;
    }

    private static List<Found> transactionsIn(List<Block> blocks, JointAccount account) {
        return blocks.stream()
                .flatMap(block -> block.transactions().stream()
                        .filter(each -> each.sender().equals(account.key())
                                && each.joint().isPresent())
                        .map(each -> new Found(each, block)))
                .toList();
    }

    private Coverage commit(JointAccount account, Coverage after, List<Found> found, boolean isOlder) {
        editor.run(account, edit -> {
            if (edit.account().coverage().equals(account.coverage())) {
                found.forEach(each -> edit.carryOut(each.transaction(), each.block(), isOlder));
                edit.cover(after);
                if (!found.isEmpty() || after.lacksOlder()) {
                    edit.judge(Long.MAX_VALUE);
                }
            }
        });
        return after;
    }
}
