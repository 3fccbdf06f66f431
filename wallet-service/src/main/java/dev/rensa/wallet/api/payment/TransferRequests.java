package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.api.Problem;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.NotedBody;
import dev.rensa.wallet.api.common.RequestTrace;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.payment.PreparedTransfer;
import dev.rensa.wallet.payment.RequestHashes;
import dev.rensa.wallet.payment.TransferSubmitter;
import dev.rensa.wallet.transfer.RequestNote;
import dev.rensa.wallet.transfer.TransferRefusedException;
import jakarta.inject.Singleton;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Submits the requests that become one transfer, with their notes. Thread-safe. */
@Singleton
public final class TransferRequests {
    private final KeyedPayments keyed;
    private final TransferSubmitter transfers;
    private final CoinReader coins;
    private final AssetRequestReader assets;
    private final AssetLookup lookup;
    private final ApprovalBodies approvals;
    private final RequestTrace trace;

    TransferRequests(
            KeyedPayments keyed,
            TransferSubmitter transfers,
            CoinReader coins,
            AssetRequestReader assets,
            AssetLookup lookup,
            ApprovalBodies approvals,
            RequestTrace trace) {
        this.keyed = keyed;
        this.transfers = transfers;
        this.coins = coins;
        this.assets = assets;
        this.lookup = lookup;
        this.approvals = approvals;
        this.trace = trace;
    }

    /** Pays the coin or an asset. */
    public TransferSubmitter.Result pay(
            Wallet wallet, int account, @Nullable String key, PaymentBodies.NewTransfer body, String actor) {
        String asset = body.asset();
        Supplier<PaymentBodies.NewTransfer> ofCoin = () -> asset == null ? body : body.ofCoin();
        return submit(
                wallet,
                account,
                key,
                body,
                () -> asset == null || lookup.isCoin(asset) ? coins.hash(ofCoin.get()) : assets.hash(asset, body),
                note -> {
                    if (asset == null || lookup.isCoin(asset)) {
                        PaymentBodies.NewTransfer plain = ofCoin.get();
                        return transfers.submit(
                                coins.transfer(wallet, plain, key, actor).noted(note), () -> approvals.ofCoins(plain));
                    }
                    try {
                        return submit(
                                assets.transfer(wallet, asset, body, key, actor).noted(note));
                    } catch (TransferRefusedException e) {
                        throw withoutPosition(e);
                    }
                });
    }

    /**
     * Carries out operations on assets or on holds.
     *
     * @param hash of the request without its note
     */
    TransferSubmitter.Result operate(
            Wallet wallet,
            int account,
            @Nullable String key,
            NotedBody body,
            Supplier<String> hash,
            Supplier<PreparedTransfer> read) {
        return submit(
                wallet, account, key, body, hash, note -> submit(read.get().noted(note)));
    }

    private TransferSubmitter.Result submit(
            Wallet wallet,
            int account,
            @Nullable String key,
            NotedBody body,
            Supplier<String> hash,
            Function<RequestNote, TransferSubmitter.Result> submit) {
        return keyed.transfer(
                wallet,
                account,
                key,
                () -> RequestHashes.noted(hash.get(), NoteReader.read(body)),
                () -> submit.apply(NoteReader.read(body).tracedBy(trace.id())));
    }

    private TransferSubmitter.Result submit(PreparedTransfer ofAssets) {
        return transfers.submit(ofAssets, () -> approvals.ofAssets(ofAssets.request()));
    }

    /** The client has sent no list of operations. */
    private static RuntimeException withoutPosition(TransferRefusedException refusal) {
        Problem problem = refusal.document();
        String cause = problem.cause();
        return cause == null
                ? refusal
                : new ProblemException(problem.inOperation(null, null).withDetail(cause));
    }
}
