package dev.rensa.node.app.miner;

import dev.rensa.node.api.Miner;
import dev.rensa.node.app.settings.NodeConfig;
import dev.rensa.node.mining.BlockDraft;
import dev.rensa.node.mining.BlockTemplate;
import dev.rensa.node.mining.HashBudget;
import dev.rensa.node.mining.MinerSwitch;
import dev.rensa.node.mining.MiningMode;
import dev.rensa.node.mining.NonceSearch;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.loop.WorkLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Mines in short slices within the hash rate limit, while the mining mode and the node's state allow it. */
public final class MinerThread implements Miner, AutoCloseable {

    /** How often the head is checked while hashing. This is also the most time wasted after a new head. */
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

    /** Maximum number of hashes per slice when the rate is practically unlimited: about 40 ms. */
    private static final long MAX_SLICE = 250_000;

    /** The age at which a template gets new transactions and a new timestamp. */
    private static final long REFRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long STALE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Pause while there is nothing to mine. */
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Pause after a failure, so that a lasting failure does not fill the log. */
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

    private final BlockMaker maker;
    private final RequestedMining requested;
    private final MiningMode mode;
    private final long maxHashesPerSecond;
    private final PublicKey account;
    private final long heartbeatMillis;
    private final MinerSwitch ordered;
    private final HashRate rate = new HashRate(System.nanoTime());
    private final AtomicLong blocksFound = new AtomicLong();
    private final WorkLoop loop;

    /** The requested replacement of the current template. Miner thread only. */
    private @Nullable CompletionStage<BlockDraft> nextDraft;

    /** Prepares the thread; {@link #begin} starts it. */
    public MinerThread(BlockMaker maker, NodeConfig.Mining config, PublicKey account) {
        this.maker = maker;
        this.mode = config.mode();
        this.maxHashesPerSecond = config.maxHashesPerSecond();
        this.account = account;
        this.heartbeatMillis = config.heartbeat().toMillis();
        this.ordered = new MinerSwitch(config.enabled() && mode != MiningMode.MANUAL);
        this.requested = new RequestedMining(maker, rate, blocksFound);
        this.loop = new WorkLoop("rensa-miner", AFTER_FAILURE, Duration.ofSeconds(1), this::turn);
    }

    public void begin() {
        loop.start();
    }

    /** Hashes since the start. */
    public long totalHashes() {
        return rate.total();
    }

    @Override
    public Status status() {
        return new Status(mode, isRunning(), rate.perSecond(), maxHashesPerSecond, account, blocksFound.get());
    }

    @Override
    public void start() {
        if (mode == MiningMode.MANUAL) {
            throw new ProblemException(
                    RejectionReason.NOT_MINING_MODE,
                    "this node mines only on request (rensa.mining.mode=manual): use POST /mine");
        }
        ordered.turn(true);
        LockSupport.unpark(loop.thread());
    }

    @Override
    public void stop() {
        ordered.turn(false);
    }

    @Override
    public void rest(Duration time) {
        ordered.rest(time, System.nanoTime());
    }

    private boolean isRunning() {
        return ordered.isOn(System.nanoTime());
    }

    @Override
    public CompletionStage<List<Block>> mine(Optional<PublicKey> requestedAccount, int count) {
        return requested.mine(requestedAccount.orElse(account), count);
    }

    /** Ends the search within a slice. */
    @Override
    public void close() {
        ordered.turn(false);
        requested.close();
        loop.close();
    }

    private void turn() throws InterruptedException {
        if (hasSomethingToMine()) {
            search(nextTemplate());
        } else {
            rate.pause(System.nanoTime());
            LockSupport.parkNanos(IDLE_NANOS);
        }
    }

    private boolean hasSomethingToMine() {
        if (!isRunning() || !maker.isCaughtUp() || maker.clockProblem().isPresent()) {
            return false;
        }
        return switch (mode) {
            case CONTINUOUS -> true;
            case ON_DEMAND -> maker.pendingTransactions() > 0 || maker.headAgeMillis() >= heartbeatMillis;
            case MANUAL -> false;
        };
    }

    /** Uses the template that was requested during the last search, if it still builds on the head. */
    private BlockTemplate nextTemplate() throws InterruptedException {
        CompletionStage<BlockDraft> asked = nextDraft;
        if (asked != null) {
            nextDraft = null;
            BlockTemplate template = BlockMaker.await(asked).complete();
            if (maker.isCurrent(template)) {
                return template;
            }
        }
        return maker.template(account);
    }

    /** Searches until a block is found, or something makes another template better. */
    private void search(BlockTemplate template) throws InterruptedException {
        long beganNanos = System.nanoTime();
        long bytesAtStart = maker.bytesWaiting();
        HashBudget budget = new HashBudget(maxHashesPerSecond, beganNanos);
        long slice = Math.clamp(maxHashesPerSecond * SLICE_NANOS / TimeUnit.SECONDS.toNanos(1), 1, MAX_SLICE);
        for (long nonce = 0; isWorthSearching(template, beganNanos, bytesAtStart); nonce += slice) {
            long waitNanos = budget.nanosUntil(slice, System.nanoTime());
            if (waitNanos > 0) {
                TimeUnit.NANOSECONDS.sleep(waitNanos);
            }
            OptionalLong found = NonceSearch.search(template.header(), nonce, slice);
            budget.spend(slice);
            rate.count(slice, System.nanoTime());
            if (found.isPresent()) {
                if (maker.offer(template.withNonce(found.getAsLong()))) {
                    blocksFound.incrementAndGet();
                }
                return;
            }
        }
    }

    private boolean isWorthSearching(BlockTemplate template, long beganNanos, long bytesAtStart) {
        long ageNanos = System.nanoTime() - beganNanos;
        boolean outdated = ageNanos > STALE_NANOS
                || (ageNanos > REFRESH_NANOS && !template.full() && maker.bytesWaiting() != bytesAtStart);
        if (outdated && nextDraft == null) {
            // Keep searching until the new template arrives, so that a busy writer does not pause mining.
            nextDraft = maker.draft(account);
        }
        boolean replaced = nextDraft != null && nextDraft.toCompletableFuture().isDone();
        return !loop.isClosed() && isRunning() && !replaced && maker.isCurrent(template);
    }
}
