package dev.rensa.wallet.joint;

import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.function.BiConsumer;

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
    private final Clock clock;

    public RepeatedPayments(JointAccountStore accounts, ProposalStore proposals, OutcomeReader outcomes, Clock clock) {
        this.accounts = accounts;
        this.proposals = proposals;
        this.outcomes = outcomes;
        this.clock = clock;
    }

    /** Reads the recent transactions, and returns the check of a draft. It calls nodes, so the account must not be locked. */
    BiConsumer<JointAccount, JointDraft> catchUp(JointAccount known) {
        if (!outcomes.hasReadSince(accounts.find(known.id()).orElseThrow(JointAccounts::unknown), sinceMillis())) {
            throw reading();
        }
        long readUntilMillis = outcomes.readUntilMillis(known);
        return (account, draft) -> check(account, draft, readUntilMillis);
    }

    /** Only blocks that were read show that a twin is late, because an unread one may have paid it. */
    private void check(JointAccount account, JointDraft draft, long readUntilMillis) {
        if (OutcomeReader.lacksNewer(account, proposals)) {
            throw reading();
        }
        long nextHeight = account.coverage().tip().height() + 1;
        proposals.unrequestedTwins(account, draft, sinceMillis()).stream()
                .filter(twin -> twin.end() != null || !Drafts.isLate(twin.draft(), nextHeight, readUntilMillis))
                .findFirst()
                .ifPresent(twin -> {
                    if (twin.end() == null && Drafts.isLate(twin.draft(), nextHeight, clock.millis())) {
                        throw reading();
                    }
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
