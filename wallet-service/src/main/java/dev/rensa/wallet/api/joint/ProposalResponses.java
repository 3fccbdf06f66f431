package dev.rensa.wallet.api.joint;

import dev.rensa.wallet.joint.ProposalStandings;
import dev.rensa.wallet.joint.Proposer;
import dev.rensa.wallet.key.WalletId;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.Response;

/** Answers a request that proposes. */
@Singleton
final class ProposalResponses {

    private final ProposalStandings standings;
    private final JointPresenter presenter;

    ProposalResponses(ProposalStandings standings, JointPresenter presenter) {
        this.standings = standings;
        this.presenter = presenter;
    }

    /** A repetition gets the proposal's present state. */
    Response of(WalletId wallet, Proposer.Proposed proposed) {
        return Response.status(Response.Status.CREATED)
                .header("Idempotency-Replayed", proposed.isReplayed() ? "true" : null)
                .entity(presenter.proposal(standings.get(wallet, proposed.digest())))
                .build();
    }
}
