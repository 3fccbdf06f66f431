package dev.rensa.wallet.transfer;

import dev.rensa.wallet.problem.WalletProblem;
import java.io.Serial;

/** A transfer was not accepted, and nothing of it was kept. The message is a sentence for the client. */
public final class TransferRefusedException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final WalletProblem problem;

    public TransferRefusedException(WalletProblem problem, String message) {
        super(message);
        this.problem = problem;
    }

    /** The answer depends on transactions that the wallet has not examined yet. */
    public static TransferRefusedException reconciling() {
        return new TransferRefusedException(
                WalletProblem.BUSY,
                "the wallet is comparing this account with the chain, which may have paid this request already: "
                        + "repeat the request later");
    }

    public WalletProblem problem() {
        return problem;
    }
}
