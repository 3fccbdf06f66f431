package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.AuxiliaryCheck;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.transfer.Marks;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Turns a transfer that has its nonce into the transaction that pays it. */
public final class Signer {

    private final Wallets wallets;

    public Signer(Wallets wallets) {
        this.wallets = wallets;
    }

    /** Signs an order with the nonce of a transfer. */
    Transaction sign(Transfer transfer, Order order) {
        long nonce = Objects.requireNonNull(transfer.nonce(), "a transfer needs a nonce before it is signed");
        int network = Genesis.networkId(transfer.network());
        return sign(transfer, order.toBody(network, transfer.sender(), nonce));
    }

    /** Whether a transaction was signed for the request of a transfer, with whatever nonce, fee and expiry. */
    public boolean isSignedFor(Transfer transfer, Transaction transaction) {
        Order.Unsigned body = switch (transaction) {
            case CoinTransaction it -> it.body()::sign;
            case AssetTransaction it -> it.body()::sign;
        };
        return sign(transfer, body).equals(transaction);
    }

    /** Whether an account has signed a transaction for the request with an idempotency key. */
    public boolean isSignedFor(Account from, String idempotencyKey, AssetTransaction transaction, BlockHash network) {
        byte[] mark = Marks.ofKey(from.wallet(), idempotencyKey).toBytes();
        try (PrivateKey key = wallets.signingKey(from.wallet(), from.index(), from.key())) {
            return transaction.body().sign(key, network, mark).equals(transaction);
        }
    }

    /** Prepares comparisons of many marks with the transactions of an account. The caller closes the result. */
    public AuxiliaryCheck checkFor(Account sender) {
        try (PrivateKey key = wallets.signingKey(sender.wallet(), sender.index(), sender.key())) {
            return new AuxiliaryCheck(key);
        }
    }

    private Transaction sign(Transfer transfer, Order.Unsigned body) {
        Hash mark = Objects.requireNonNullElseGet(
                transfer.request().mark(),
                () -> Marks.of(transfer.wallet(), transfer.request().idempotencyKey(), transfer.id()));

        try (PrivateKey key =
                wallets.signingKey(transfer.wallet(), transfer.payer().account(), transfer.sender())) {
            return body.sign(key, transfer.network(), mark.toBytes());
        }
    }

    /** Signs on all cores. The result omits transfers whose key is unavailable; {@link #sign} reports the reason. */
    Map<TransferId, Transaction> signAll(List<Transfer> transfers, Function<Transfer, Order> orderOf) {
        Map<TransferId, Transaction> signed = new ConcurrentHashMap<>();
        transfers.parallelStream().forEach(transfer -> {
            try {
                signed.put(transfer.id(), sign(transfer, orderOf.apply(transfer)));
            } catch (RuntimeException e) {
                // The caller signs this transfer again, and handles the failure.
            }
        });
        return signed;
    }
}
