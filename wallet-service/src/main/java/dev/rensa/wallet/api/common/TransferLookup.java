package dev.rensa.wallet.api.common;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferStore;
import jakarta.inject.Singleton;

/** Finds the transfer that a request names, or answers with a problem. */
@Singleton
public final class TransferLookup {

    private final TransferStore store;

    TransferLookup(TransferStore store) {
        this.store = store;
    }

    public Transfer transfer(String id) {
        return store.find(new TransferId(id)).orElseThrow(TransferLookup::unknownTransfer);
    }

    /** A transfer of another wallet is answered as if it did not exist. */
    public Transfer transfer(Wallet wallet, String id) {
        Transfer transfer = transfer(id);
        if (!transfer.wallet().equals(wallet.id())) {
            throw unknownTransfer();
        }
        return transfer;
    }

    public static ProblemException unknownTransfer() {
        return new ProblemException(
                WalletProblem.UNKNOWN_TRANSFER, "no transfer has this id: see GET /wallets/{id}/transfers");
    }
}
