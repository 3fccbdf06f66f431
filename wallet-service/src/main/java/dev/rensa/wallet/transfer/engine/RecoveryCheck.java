package dev.rensa.wallet.transfer.engine;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.RequestMatcher;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.dbrestore.BlockTrigger;
import dev.rensa.wallet.transfer.dbrestore.MempoolCheck;
import dev.rensa.wallet.transfer.ledgerrestore.ReplayOrder;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.recovery.RecoveryWait;
import dev.rensa.wallet.transfer.tracking.TrackerRecovery.Round;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Finds after each round what the {@link RecoveryPhase} still waits for. For the tracker thread. */
final class RecoveryCheck {

    /** Rounds without progress after which lost payments and sales hold up only the accounts that they concern. */
    private static final int IDLE_ROUNDS = 15;

    private static final long UNKNOWN = Long.MAX_VALUE;

    private final BlockTrigger trigger;
    private final MempoolCheck mempools;
    private final RecoveryPhase phase;
    private final Nodes nodes;
    private final TransferStore transfers;
    private final ChainStore store;
    private final RequestMatcher matcher;
    private final Backlog lost = new Backlog();
    private final Backlog unexamined = new Backlog();
    private Generation generation = new Generation(-1, 0);

    /** What the rounds have learned in one generation of the phase, since the database may last have gone back. */
    private static final class Generation {
        final long number;
        final long atMillis;

        /** The first ledger time that an own node has reported. A test network's time is ahead of the wallet's. */
        long ledgerMillis = UNKNOWN;

        /** All blocks above this height were made after the generation began. */
        long lastHeight = UNKNOWN;

        boolean hasReachedTip;
        boolean isRead;
        boolean isExamined;

        Generation(long number, long atMillis) {
            this.number = number;
            this.atMillis = atMillis;
        }
    }

    /** Counts the rounds in which a backlog has kept its size. */
    private static final class Backlog {
        private long size;

        private int idleRounds;

        void set(long next) {
            idleRounds = next > 0 && next == size ? Math.min(idleRounds + 1, IDLE_ROUNDS) : 0;
            size = next;
        }

        boolean isMoving() {
            return size > 0 && !isStuck();
        }

        boolean isStuck() {
            return idleRounds == IDLE_ROUNDS;
        }
    }

    RecoveryCheck(
            RecoveryPhase phase,
            Nodes nodes,
            TransferStore transfers,
            ChainStore store,
            RequestMatcher matcher,
            BlockTrigger trigger,
            MempoolCheck mempools) {
        this.mempools = mempools;
        this.trigger = trigger;
        this.phase = phase;
        this.nodes = nodes;
        this.transfers = transfers;
        this.store = store;
        this.matcher = matcher;
    }

    /** Nodes that were away may return with a restored ledger. */
    void withoutNode() {
        RecoveryPhase.State now = phase.state();
        Set<RecoveryWait> waits = EnumSet.of(RecoveryWait.NODE);
        waits.addAll(now.waits());
        phase.update(now, waits, now.debtors());
    }

    /** Whether the restore of forgotten sales makes no progress. */
    boolean hasStuckSales() {
        return unexamined.isStuck();
    }

    /**
     * Updates the phase.
     *
     * @param before the phase before the round asked a node
     * @param refresh lets the writer load the forgotten transactions
     */
    void update(RecoveryPhase.State before, Round round, Runnable refresh) {
        if (before.generation() != generation.number) {
            generation = new Generation(before.generation(), before.sinceMillis());
        }
        BlockHash network = round.network().hash();
        boolean wasRead = generation.isRead;
        Set<RecoveryWait> waits = blockWaits(round);
        // Unread blocks hold all accounts anyway, and a reading of the mempools would be outdated after them.
        boolean isReading = waits.contains(RecoveryWait.BLOCKS) || waits.contains(RecoveryWait.OLD_BLOCKS);
        if (!isReading && mempools.holdsAllAccounts(before, round.network())) {
            waits.add(RecoveryWait.OWN_NODES);
        }
        long earlier = unexamined.size;
        unexamined.set(matcher.unexamined(network));
        // What arrives after all old blocks comes from another program with the same keys, and may never end.
        boolean hasNewer = wasRead && unexamined.size > earlier;
        if (!generation.isExamined && unexamined.isMoving() && !hasNewer) {
            waits.add(RecoveryWait.SALES);
        } else {
            generation.isExamined = generation.isRead;
        }
        ReplayOrder order = new ReplayOrder(transfers.lost(network));
        boolean mayHaveMore =
                !round.areAllReopened() && round.follower().recorded().hasLostTransfers();
        lost.set(round.isOnChain() ? order.ids().size() + (mayHaveMore ? 1L : 0) : 0);
        if (lost.isMoving()) {
            waits.add(RecoveryWait.REPAYMENTS);
        }
        if (!wasRead) {
            // Another replica may have noticed a rollback in the blocks that it has stored.
            phase.review().refresh();
        }
        if (generation.isRead && phase.state().generation() == generation.number) {
            phase.review().noteCompared();
        }
        refresh.run();
        phase.update(before, waits, order.debtors());
    }

    private Set<RecoveryWait> blockWaits(Round round) {
        if (round.follower().stopsAtGap()) {
            return EnumSet.of(RecoveryWait.OLD_BLOCKS);
        }
        if (!round.isOnChain()) {
            return generation.isRead
                    ? EnumSet.of(RecoveryWait.NODE)
                    : EnumSet.of(RecoveryWait.NODE, RecoveryWait.NEW_BLOCK);
        }
        if (!generation.isRead) {
            round.follower().reachedTip().ifPresent(tip -> reach(round, tip));
        }
        if (generation.isRead) {
            return EnumSet.noneOf(RecoveryWait.class);
        }
        return EnumSet.of(generation.hasReachedTip ? RecoveryWait.NEW_BLOCK : RecoveryWait.BLOCKS);
    }

    /**
     * Notes that the follower has reached the node's tip. The first such height stays the target, because the replica
     * that stores the blocks may always lag a little behind this replica.
     */
    private void reach(Round round, StatusView tip) {
        generation.hasReachedTip = true;
        generation.lastHeight = Math.min(generation.lastHeight, currentHeight(round, tip));
        generation.isRead = tip.height() >= generation.lastHeight
                && store.covers(round.network().hash(), generation.lastHeight);
    }

    /**
     * The height of the whole network, or {@link #UNKNOWN}. Readiness does not prove that a node is current, because a
     * node that went back with the database is ready too. A miner makes new blocks alone, so on proof of work the
     * wallet can only take the node's height.
     */
    private long currentHeight(Round round, StatusView tip) {
        if (!round.network().isQuorum()) {
            return tip.height();
        }
        Optional<Long> triggered =
                trigger.fillerOf(generation.number).flatMap(transfers::find).map(Transfer::height);
        if (triggered.isPresent()) {
            return triggered.get();
        }
        if (!nodes.trusts(round.chain())) {
            return tip.tipTimestampMillis() > generation.atMillis ? tip.height() : UNKNOWN;
        }
        if (generation.ledgerMillis == UNKNOWN) {
            StatusView.LedgerView ledger = tip.ledger();
            generation.ledgerMillis =
                    Math.max(tip.tipTimestampMillis() + 1, ledger == null ? generation.atMillis : ledger.timeMillis());
        }
        return tip.tipTimestampMillis() >= generation.ledgerMillis
                ? tip.height()
                : round.chain().heightOfQuorum().orElse(UNKNOWN);
    }
}
