package dev.rensa.wallet.backup;

import dev.rensa.wallet.problem.WalletProblem;
import java.io.IOException;
import java.io.Serial;

/** A backup could not be read or restored, and nothing was changed. The message is for the operator. */
public final class BackupException extends IOException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final WalletProblem problem;

    public BackupException(WalletProblem problem, String message) {
        super(message);
        this.problem = problem;
    }

    public WalletProblem problem() {
        return problem;
    }
}
