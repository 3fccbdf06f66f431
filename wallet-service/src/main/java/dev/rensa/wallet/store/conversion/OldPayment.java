package dev.rensa.wallet.store.conversion;

import java.util.Comparator;
import java.util.List;

/** The row of a sent or received payment, and those of its events in the order of their versions. */
record OldPayment(OldRow row, List<OldRow> events) {
    OldPayment {
        events = events.stream()
                .sorted(Comparator.comparingInt(event -> event.integer("version")))
                .toList();
    }

    /** Every sent payment has a request, and no received one has. */
    boolean isSent() {
        return row.optionalText("request_hash") != null;
    }
}
