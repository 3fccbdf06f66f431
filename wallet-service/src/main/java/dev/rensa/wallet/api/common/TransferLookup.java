package dev.rensa.wallet.api.common;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import jakarta.inject.Singleton;
import java.util.function.Predicate;

/** Finds the transfer that a request names, or answers with a problem. */
@Singleton
public final class TransferLookup {

    private final RecoveryPhase phase;
    private final TransferStore store;

    TransferLookup(TransferStore store, RecoveryPhase phase) {
        this.phase = phase;
        this.store = store;
    }

    public Transfer transfer(String id) {
        return transfer(id, _ -> true);
    }

    /** A transfer of another wallet is answered as if it did not exist. */
    public Transfer transfer(Wallet wallet, String id) {
        return transfer(id, wallet.id().value()::equals);
    }

    /** The same for any choice of wallets by their ids. */
    public Transfer transfer(String id, Predicate<String> isVisible) {
        return phase.find(() -> store.find(new TransferId(id))
                        .filter(found -> isVisible.test(found.wallet().value())))
                .orElseThrow(TransferLookup::unknownTransfer);
    }

    private static ProblemException unknownTransfer() {
        return new ProblemException(
                WalletProblem.UNKNOWN_TRANSFER, "no transfer has this id: see GET /wallets/{id}/transfers");
    }
}
