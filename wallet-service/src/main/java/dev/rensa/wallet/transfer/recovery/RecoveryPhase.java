package dev.rensa.wallet.transfer.recovery;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.LeaseStore;
import dev.rensa.wallet.transfer.TransferRefusedException;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * The time in which the wallet compares its database with the ledger. The phase begins at each start, restore and
 * failed commit, because the database may have gone back. The phase also lasts while the ledger lacks final payments.
 * Thread-safe.
 */
public final class RecoveryPhase {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(25);
    private static final Logger LOG = Logger.getLogger(RecoveryPhase.class);

    private final LeaseStore leases;
    private final RestoreReview review;
    private final Duration maxWait;
    private final Clock clock;
    private volatile State state;
    private volatile Mempools mempools = Mempools.SETTLED;

    /** The last generation that has met a rollback. The database cannot go back again within a generation. */
    private volatile long rolledBackGeneration = -1;

    /**
     * The phase at one moment.
     *
     * @param generation counts how often the database may have gone back
     * @param sinceMillis when the phase began
     * @param waits empty if the phase is over
     * @param debtors accounts from which a lost transfer has yet to take something. They wait also after the phase
     */
    public record State(long generation, long sinceMillis, Set<RecoveryWait> waits, Set<PublicKey> debtors) {

        public boolean waitsOnlyForNewBlock() {
            return waits.size() == 1 && waits.contains(RecoveryWait.NEW_BLOCK);
        }
    }

    /**
     * Begins the first phase.
     *
     * @param maxWait how long a request waits for the phase
     */
    public RecoveryPhase(LeaseStore leases, RestoreReview review, Duration maxWait, Clock clock) {
        this.review = review;
        this.leases = leases;
        this.maxWait = maxWait;
        this.clock = clock;
        this.state = new State(0, clock.millis(), Set.of(RecoveryWait.BLOCKS), Set.of());
    }

    public State state() {
        return state;
    }

    /** The part of a recovery that needs a person. It can outlast the phase. */
    public RestoreReview review() {
        return review;
    }

    /** Begins again, because the database may have gone back. */
    public synchronized void begin() {
        change(new State(state.generation() + 1, clock.millis(), Set.of(RecoveryWait.BLOCKS), state.debtors()));
    }

    /** Takes the result of a round, unless the phase has begun again during that round. */
    public synchronized void update(State before, Set<RecoveryWait> waits, Set<PublicKey> debtors) {
        if (before.generation() == state.generation()) {
            long since = state.waits().isEmpty() ? clock.millis() : state.sinceMillis();
            change(new State(state.generation(), since, Set.copyOf(waits), Set.copyOf(debtors)));
        }
    }

    public Mempools mempools() {
        return mempools;
    }

    /** Takes the reports of the own nodes after a rollback. Call it before {@link #update} ends the wait for them. */
    public synchronized void report(State before, Mempools reported) {
        mempools = reported;
        rolledBackGeneration = before.generation();
    }

    /** No rollback is open, so no account waits for the reports of the own nodes. */
    public void settle() {
        mempools = Mempools.SETTLED;
    }

    /** Whether further forgotten transactions show no new rollback. */
    public boolean knowsRollback() {
        return rolledBackGeneration == state.generation();
    }

    /** New blocks have shown a rollback. Signing stops at once, because the next round may come too late. */
    public synchronized void noticeRollback() {
        Set<RecoveryWait> waits = EnumSet.of(RecoveryWait.OWN_NODES);
        waits.addAll(state.waits());
        rolledBackGeneration = state.generation();
        update(state, waits, state.debtors());
    }

    private void change(State next) {
        if (!next.waits().equals(state.waits())) {
            LOG.info(
                    next.waits().isEmpty()
                            ? "the wallet has compared its database with the ledger"
                            : RecoveryWait.describe(next.waits()));
        }
        state = next;
    }

    public boolean allows(RecoveryNeed need) {
        return need.isMetDespite(state.waits());
    }

    /** Waits briefly until the need is met, and refuses with {@code busy} otherwise. Not for the writer thread. */
    public void require(RecoveryNeed need) {
        require(() -> allows(need));
    }

    /** Waits briefly for a condition about one account, and refuses with {@code busy} otherwise. */
    public void require(BooleanSupplier isKnown) {
        requireNow(await(isKnown));
    }

    /** Looks up a row that the database may have lost. An empty result waits for {@link RecoveryNeed#NOT_FOUND}. */
    public <T> Optional<T> find(Supplier<Optional<T>> lookup) {
        return lookup.get().or(() -> {
            require(this::mayAnswerNotFound);
            return lookup.get();
        });
    }

    /** Also asks the database, because the writer may not have noticed a failover. */
    public boolean mayAnswerNotFound() {
        return leases.hasOwnCommits() && allows(RecoveryNeed.NOT_FOUND);
    }

    /** Whether the database has every transaction that its accounts have signed, as a transfer or as forgotten. */
    public boolean knowsAllTransactions() {
        // The reports of the own nodes are set before the wait for them ends, so they are read last.
        return leases.hasOwnCommits()
                && allows(RecoveryNeed.COMPLETE_HISTORY)
                && mempools.nextNonces().isEmpty();
    }

    /** Refuses with {@code busy} at once, unless the answer is known. */
    public void requireNow(boolean isKnown) {
        if (!isKnown) {
            throw new TransferRefusedException(
                    WalletProblem.BUSY,
                    explanation() + ". The ledger may have paid this request already: repeat it later");
        }
    }

    /** Why a request or a transfer waits. */
    public String explanation() {
        Set<RecoveryWait> waits = state.waits();
        return waits.isEmpty() ? "the wallet is comparing this account with the ledger" : RecoveryWait.describe(waits);
    }

    /** Waits briefly, and returns whether the condition holds. */
    public boolean await(BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start >= maxWait.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return true;
    }
}
