package dev.rensa.node.api;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.node.mempool.SenderView;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountList;
import dev.rensa.protocol.api.AccountProofView;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.route.AccountApi;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.AccountKey;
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
            throw RequestChecks.stillImporting();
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
    public AccountList accounts(String addresses) {
        return new AccountList(
                RequestChecks.addresses(addresses).stream().map(this::account).toList());
    }

    @Override
    public AccountProofView accountProof(String text) {
        String prefix = chain.genesis().addressPrefix();
        PublicKey key = RequestChecks.account(text, prefix);
        CheckpointProof found = CheckpointProof.of(new AccountKey(key), chain);
        return AccountProofView.of(new Address(prefix, key), found.height(), found.header(), found.proof());
    }
}
