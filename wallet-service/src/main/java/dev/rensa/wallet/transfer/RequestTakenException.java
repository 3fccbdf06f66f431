package dev.rensa.wallet.transfer;

import java.io.Serial;

/** Another attempt of the request was accepted or refused first, or an approval was refused: nothing was written. */
public final class RequestTakenException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    /** An approval was refused, or became a transfer, at the same moment. */
    public RequestTakenException() {
        super("another request decided this approval at the same time: try again");
    }

    private RequestTakenException(String message) {
        super(message);
    }

    /** A later attempt of the request was told that nothing is paid. */
    public static RequestTakenException byRefusal() {
        return new RequestTakenException("another attempt of this request was refused meanwhile: try again");
    }

    public RequestTakenException(Throwable cause) {
        super("another replica accepted a request with this Idempotency-Key at the same time: try " + "again", cause);
    }
}
