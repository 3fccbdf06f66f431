package dev.rensa.wallet.joint;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.inject.Singleton;
import java.time.Clock;

/**
 * Keeps a request with an unknown idempotency key from proposing a payment a second time. The ledger and the queue have
 * no keys, and a database can go back unnoticed. So an equal proposal that belongs to no known request may be this
 * request's, and a person must decide that. Thread-safe.
 */
@Singleton
public final class RepeatedPayments {

    private final JointAccountStore accounts;
    private final ProposalStore proposals;
    private final OutcomeReader outcomes;
    private final Nodes nodes;
    private final Clock clock;

    public RepeatedPayments(
            JointAccountStore accounts, ProposalStore proposals, OutcomeReader outcomes, Nodes nodes, Clock clock) {
        this.nodes = nodes;
        this.accounts = accounts;
        this.proposals = proposals;
        this.outcomes = outcomes;
        this.clock = clock;
    }

    /** Reads the transactions that {@link #check} needs. It calls nodes, so the account must not be locked. */
    void catchUp(JointAccount known) {
        JointAccount account = accounts.find(known.id()).orElseThrow(JointAccounts::unknown);
        if (!outcomes.hasReadSince(account, sinceMillis())) {
            throw reading();
        }
    }

    void check(JointAccount account, JointDraft draft) {
        if (OutcomeReader.lacksNewer(account, proposals)) {
            throw reading();
        }
        long nextHeight = account.coverage().tip().height() + 1;
        long earliestMillis = Math.min(
                clock.millis(),
                nodes.ledger().map(StatusView.LedgerView::timeMillis).orElse(0L));
        proposals.unrequestedTwins(account, draft, sinceMillis()).stream()
                .filter(twin -> twin.end() != null || !Drafts.isLate(twin.draft(), nextHeight, earliestMillis))
                .findFirst()
                .ifPresent(twin -> {
                    throw new ProblemException(
                            WalletProblem.PROPOSED_BEFORE,
                            "the proposal " + twin.digest().toHex()
                                    + " makes the same payment, and is open or was carried out lately."
                                    + " For a further payment, change the memo");
                });
    }

    private static ProblemException reading() {
        return new ProblemException(
                WalletProblem.BUSY, "the wallet is reading the joint account's transactions: try again later");
    }

    private long sinceMillis() {
        return clock.millis() - ProposalStandings.LATELY.toMillis();
    }
}
