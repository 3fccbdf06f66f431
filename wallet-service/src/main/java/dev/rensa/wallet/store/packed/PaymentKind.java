package dev.rensa.wallet.store.packed;

import java.util.List;

/** The tables of the two kinds of payments. */
public enum PaymentKind {
    TRANSFER("packed_transfer", "transfer_id", "transfer", "transfer_event", "transfer_operation"),
    RECEIVED("packed_received", "payment_id", "received_payment", "received_event", "received_operation");

    private final String index;
    private final String reference;
    private final String table;
    private final String events;
    private final String operations;

    PaymentKind(String index, String reference, String table, String events, String operations) {
        this.index = index;
        this.reference = reference;
        this.table = table;
        this.events = events;
        this.operations = operations;
    }

    /** The table that finds packed payments. */
    public String index() {
        return index;
    }

    /** The column in which events and operations name their payment. */
    String reference() {
        return reference;
    }

    String table() {
        return table;
    }

    /** The tables of payments, events and operations, as in {@link PackedPayment#parts}. */
    public List<String> tables() {
        return List.of(table, events, operations);
    }
}
