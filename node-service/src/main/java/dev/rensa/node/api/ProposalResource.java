package dev.rensa.node.api;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.joint.ProposalQueue;
import dev.rensa.node.joint.ProposalQueue.Outcome;
import dev.rensa.protocol.api.joint.ProposalView;
import dev.rensa.protocol.api.joint.ProposalsView;
import dev.rensa.protocol.api.joint.ProposalsView.ChangedPolicyView;
import dev.rensa.protocol.api.route.ProposalApi;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.service.http.ProblemException;
import java.util.List;

/** Serves the queue of proposals. */
public class ProposalResource implements ProposalApi {

    private final ChainView chain;
    private final ProposalQueue queue;

    public ProposalResource(ChainView chain, ProposalQueue queue) {
        this.chain = chain;
        this.queue = queue;
    }

    @Override
    public ProposalsView proposals(String address) {
        PublicKey key = RequestChecks.account(address, chain.genesis().addressPrefix());
        // The state is read last. A proposal that a block ends meanwhile is then either listed or has a used nonce.
        List<JointProposal> open = queue.follow(key);
        return chain.atHead(state -> {
                    AccountState account = state.account(key);
                    return new ProposalsView(
                            state.head().height(),
                            account.balance().mon(),
                            account.nextNonce(),
                            state.changedPolicy(key).map(ChangedPolicyView::of).orElse(null),
                            open.stream()
                                    .filter(proposal -> proposal.draft().nonce() >= account.nextNonce())
                                    .map(ProposalView::of)
                                    .toList());
                })
                .orElseThrow(RequestChecks::stillImporting);
    }

    @Override
    public ProposalView share(ProposalView body) {
        return switch (queue.offer(decode(body))) {
            case Outcome.Kept(var all) -> ProposalView.of(all);
            case Outcome.Refused(var rejection) -> throw new ProblemException(rejection);
        };
    }

    private static JointProposal decode(ProposalView proposal) {
        try {
            return proposal.toProposal();
        } catch (MalformedException e) {
            throw new ProblemException(e.rejection());
        } catch (IllegalArgumentException _) {
            throw RequestChecks.malformed("`draft` must be whole bytes in hexadecimal digits");
        }
    }
}
