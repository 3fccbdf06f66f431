package dev.rensa.service.http;

import dev.rensa.protocol.api.Problem;
import java.util.Locale;

/** A problem code with its HTTP status. A service lists its codes in one enum that implements this interface. */
public interface ProblemCode {

    int status();

    /** The name of the constant, such as {@code UNKNOWN_WALLET}. */
    String name();

    /** The code as clients see it, such as {@code unknown-wallet}. */
    default String code() {
        return codeOf(name());
    }

    static String codeOf(String constant) {
        return constant.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A problem document with this code. */
    default Problem problem(String detail) {
        return Problem.of(status(), code(), detail);
    }
}
