package dev.rensa.wallet.books;

import dev.rensa.wallet.problem.WalletProblem;
import java.io.Serial;

/** The books cannot give a figure. The message says why. */
public final class BooksException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final WalletProblem problem;

    BooksException(WalletProblem problem, String detail) {
        super(detail, null, false, false);
        this.problem = problem;
    }

    static BooksException behind(String why) {
        return new BooksException(WalletProblem.BOOKS_BEHIND, why + ": try again later");
    }

    public WalletProblem problem() {
        return problem;
    }
}
