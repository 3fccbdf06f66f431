package dev.rensa.wallet.transfer.ledgerrestore;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.fate.Finding;
import dev.rensa.wallet.transfer.tracking.FollowedChain;
import dev.rensa.wallet.transfer.tracking.ForkFinder;
import dev.rensa.wallet.transfer.tracking.RollbackCheck;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import java.math.BigInteger;
import java.util.List;
import java.util.NavigableMap;
import org.jboss.logging.Logger;

/** Decides whether a node's shorter or different chain replaces the followed chain. For the tracker thread. */
public final class LedgerRollback implements RollbackCheck {

    private static final Logger LOG = Logger.getLogger(LedgerRollback.class);

    private final Network network;
    private final FollowedChain recorded;
    private final ForkFinder forks;
    private final LedgerGuard guard;
    private final LedgerStore store;
    private final TransferWriter writer;
    private final ChainResetDetector resetDetector = new ChainResetDetector();

    /** Whether a former chain may have returned since the last search for its missing payments. */
    private boolean mayHaveReturned = true;

    public LedgerRollback(
            Network network,
            FollowedChain recorded,
            ForkFinder forks,
            LedgerGuard guard,
            LedgerStore store,
            TransferWriter writer) {
        this.network = network;
        this.recorded = recorded;
        this.forks = forks;
        this.guard = guard;
        this.store = store;
        this.writer = writer;
    }

    @Override
    public void sawSameTip() {
        resetDetector.clear();
    }

    @Override
    public Outcome check(
            CanonicalChain chain, StatusView status, FollowedBlock fork, boolean allNodesAnswer, long ledgerMillis) {
        NavigableMap<Long, BlockHash> followed = recorded.blocks();
        FollowedBlock last =
                new FollowedBlock(followed.lastKey(), followed.lastEntry().getValue());
        if (fork.height() == 0) {
            mayHaveReturned = true;
            if (last.height() > 0 && guard.protects(network)) {
                // The node has changed its ledger since its last health check.
                return Outcome.OTHER_CHAIN;
            }
        }
        boolean sharesNothing = fork.height() == 0 && hasLessWork(status);
        if (sharesNothing && !ChainResetDetector.isYoung(last.height())) {
            if (resetDetector.isConfirmed(chain, followed, allNodesAnswer)) {
                recorded.reset(new BigInteger(status.work()), ChainResetDetector::endOpenTransfers);
            }
            return Outcome.OTHER_CHAIN;
        }
        if (last.height() > 0 && (sharesNothing || isOnlyShorter(fork, status))) {
            // The best node may have shown a longer chain to the health check.
            boolean allLackTip = allNodesAnswer && !(network.isQuorum() && chain.isOnAnotherNode(last));
            if (!resetDetector.hasGoneBack(allLackTip, mayLag(fork, status, ledgerMillis), status.height())) {
                return sharesNothing ? Outcome.OTHER_CHAIN : Outcome.NODE_LAGS;
            }
            recorded.commit(fork, List.of(), List.of(), recorded.bestWork());
            resetDetector.clear();
            return Outcome.OTHER_CHAIN;
        }
        resetDetector.clear();
        return Outcome.CONNECT;
    }

    /** Whether the node's chain ends below the followed one, and differs from it in no block that the wallet kept. */
    private boolean isOnlyShorter(FollowedBlock fork, StatusView status) {
        Long next = recorded.blocks().higherKey(fork.height());
        return next != null && next > status.height();
    }

    /** Whether nothing shows that the node's shorter chain has left the followed one. */
    private boolean mayLag(FollowedBlock fork, StatusView status, long ledgerMillis) {
        StatusView.LedgerView ledger = status.ledger();
        boolean hasReliableTimes = ledger != null && ledger.rules() >= RulesVersion.ASSETS;
        return isOnlyShorter(fork, status)
                && !(hasReliableTimes && resetDetector.endsInNewerBlock(status.tipTimestampMillis(), ledgerMillis))
                && !forks.lacksPayment(fork, status.height());
    }

    private boolean hasLessWork(StatusView status) {
        return new BigInteger(status.work()).compareTo(recorded.bestWork()) < 0;
    }

    @Override
    public void reachedTip() {
        if (mayHaveReturned && !network.development()) {
            endMissingAfterReturn();
            mayHaveReturned = false;
        }
    }

    /**
     * Reports the payments as lost that a former chain lacks after its return. They are not paid again, because their
     * idempotency keys were free meanwhile, and clients may have repeated them.
     */
    private void endMissingAfterReturn() {
        List<Transfer> missing = store.missingAfterReturn(network.hash());
        if (missing.isEmpty()) {
            return;
        }
        LOG.warnf("a former ledger has returned without %d final payments: see rensa history --lost", missing.size());
        writer.run(network.hash(), state -> {
            state.loader().claim(missing.stream().map(Transfer::sender).toList());
            for (Transfer transfer : missing) {
                if (state.leases().holds(transfer.sender())) {
                    state.verdicts().conclude(transfer, new Finding.MissingAfterReturn());
                }
            }
            state.journal().commit();
        });
    }
}
