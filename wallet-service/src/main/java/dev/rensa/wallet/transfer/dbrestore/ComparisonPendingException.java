package dev.rensa.wallet.transfer.dbrestore;

import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.TransferRefusedException;
import java.io.Serial;
import java.util.concurrent.CompletableFuture;

/** A comparison with forgotten transactions runs in the background. The caller retries after the comparison. */
final class ComparisonPendingException extends Exception {

    @Serial
    private static final long serialVersionUID = 1L;

    private final transient CompletableFuture<?> work;

    ComparisonPendingException(CompletableFuture<?> work) {
        super(null, null, false, false);
        this.work = work;
    }

    CompletableFuture<?> work() {
        return work;
    }

    TransferRefusedException refusal() {
        return new TransferRefusedException(
                        WalletProblem.BUSY,
                        "the wallet is comparing this request with payments that its database has lost."
                                + " The ledger may have paid it already: repeat it later")
                .until(work);
    }
}
