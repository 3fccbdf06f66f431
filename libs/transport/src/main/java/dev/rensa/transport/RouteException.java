package dev.rensa.transport;

/** Nothing was sent, because the environment or the host is unusable. The message says what to do. */
public final class RouteException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean unknownHost;

    private RouteException(String message, boolean unknownHost) {
        super(message);
        this.unknownHost = unknownHost;
    }

    static RouteException misconfigured(String message) {
        return new RouteException(message, false);
    }

    static RouteException unknownHost(String host) {
        return new RouteException("This machine knows no host " + host + ". Check the address.", true);
    }

    /** Otherwise a variable or a property is wrong. */
    public boolean isUnknownHost() {
        return unknownHost;
    }
}
