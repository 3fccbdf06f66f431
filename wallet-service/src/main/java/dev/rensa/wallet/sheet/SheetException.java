package dev.rensa.wallet.sheet;

import java.io.Serial;

/** A text that cannot be read with certainty; the message names the cause and, where there is one, the line. */
public final class SheetException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final transient TableFault fault;

    SheetException(String message) {
        this(TableFault.Kind.OTHER.fault(message));
    }

    SheetException(TableFault fault) {
        super(fault.message());
        this.fault = fault;
    }

    public TableFault fault() {
        return fault;
    }
}
