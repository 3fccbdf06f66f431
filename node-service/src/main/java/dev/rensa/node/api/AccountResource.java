package dev.rensa.node.api;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.state.CheckpointState;
import dev.rensa.node.chain.state.CommittedState;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.node.mempool.SenderView;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountProofView;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.route.AccountApi;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.AccountProof;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Serves accounts at the head of the chain, and proofs of their state at the latest committed checkpoint. */
public class AccountResource implements AccountApi {

    private final ChainView chain;
    private final Mempool mempool;

    AccountResource(ChainView chain, Mempool mempool) {
        this.chain = chain;
        this.mempool = mempool;
    }

    @Override
    public AccountView account(String address) {
        PublicKey key = RequestChecks.account(address, chain.genesis().addressPrefix());
        if (chain.isImporting()) {
            throw new ProblemException(
                    RejectionReason.NOT_READY,
                    "this node is still importing the accounts of a snapshot (see /status): use another node");
        }
        ChainView.AccountAtHead atHead = chain.accountAtHead(key);
        // The mempool may briefly lag one block behind the account, so never report a nonce that is already used.
        Optional<SenderView> waiting = mempool.sender(key);
        long balance = atHead.account().balance().mon();
        long nextNonce = atHead.account().nextNonce();
        return new AccountView(
                address.toLowerCase(Locale.ROOT),
                balance,
                nextNonce,
                waiting.map(view -> view.pendingBalance().mon()).orElse(balance),
                Math.max(nextNonce, waiting.map(SenderView::pendingNextNonce).orElse(nextNonce)),
                waiting.map(SenderView::transactions).orElse(0),
                atHead.head().height(),
                atHead.head().hash().toHex());
    }

    @Override
    public AccountProofView accountProof(String text) {
        String prefix = chain.genesis().addressPrefix();
        PublicKey key = RequestChecks.account(text, prefix);
        List<CommittedState> states = chain.committedStates();
        for (CommittedState committed : states) {
            Optional<CheckpointState.Proving> proving = committed.state().prove(key);
            if (proving.isPresent()) {
                return view(new Address(prefix, key), committed, proving.get());
            }
        }
        long interval = chain.genesis().checkpointInterval();
        throw new ProblemException(
                RejectionReason.NOT_READY,
                "no state is available for a proof: a header commits to a state one interval (" + interval
                        + " blocks) later, and a restarted node keeps only the states that it can restore. Try "
                        + "again after the next two checkpoints");
    }

    private static AccountProofView view(Address address, CommittedState committed, CheckpointState.Proving proving) {
        AccountProof proof = proving.proof()
                .orElseThrow(() -> new ProblemException(
                        RejectionReason.SIZE_LIMIT,
                        "proving the absence of this account needs the " + proving.inBucket()
                                + " accounts of its bucket; a response contains at most " + CheckpointState.MAX_SHOWN));
        AccountState account =
                proof instanceof AccountProof.Present present ? present.account() : AccountState.absent(address.key());
        return AccountProofView.of(address, account, committed.state().height(), committed.header(), proof);
    }
}
