package dev.rensa.wallet.joint;

import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.recovery.Loss;
import dev.rensa.wallet.transfer.recovery.RestoreReview;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;

/**
 * Keeps a request whose idempotency key a restore has lost from making a second proposal. The ledger and the queue have
 * no keys, so an equal proposal from the lost time may or may not be the request's. A person must decide that.
 */
@Singleton
public final class LostRequests {

    /** Clients repeat a request far sooner. A regular payment must not be refused for ever. */
    private static final Duration SUSPICION = Duration.ofDays(7);

    /** A proposal from the lost time that is still open counts as seen when the restored wallet reads the queue. */
    private static final Duration CATCHING_UP = Duration.ofHours(1);

    private final RestoreReview review;
    private final ProposalStore proposals;
    private final Clock clock;

    public LostRequests(RestoreReview review, ProposalStore proposals, Clock clock) {
        this.review = review;
        this.proposals = proposals;
        this.clock = clock;
    }

    /** Refuses the draft of a request with an unknown key if the lost time may have that request. */
    void check(JointAccount account, AccountPosition position, JointDraft draft) {
        Loss loss = review.last().orElse(null);
        if (loss == null || clock.millis() - loss.untilMillis() > SUSPICION.toMillis()) {
            return;
        }
        if (hasUnreadTransactions(account, position) || OutcomeReader.isSearching(account, proposals)) {
            throw new ProblemException(
                    WalletProblem.BUSY, "the wallet is reading the joint account's transactions: try again later");
        }
        proposals
                .unrequestedTwin(account, draft, loss.fromMillis(), loss.untilMillis() + CATCHING_UP.toMillis())
                .ifPresent(twin -> {
                    throw new ProblemException(
                            WalletProblem.PROPOSED_BEFORE,
                            "a restore has lost idempotency keys, and the proposal " + twin.toHex()
                                    + " from that time does the same. For a further payment, change the memo");
                });
    }

    /** A position that is not proven is the node's own word, so it says nothing about what the wallet has read. */
    private static boolean hasUnreadTransactions(JointAccount account, AccountPosition position) {
        JointAccount.Claim claim = account.claim();
        return position.isProven()
                ? claim.nextNonce() > position.nextNonce()
                : claim.nextNonce() > 0
                        && claim.height() > account.coverage().tip().height();
    }
}
