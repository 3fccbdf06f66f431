package dev.rensa.wallet.api.payment;

import dev.rensa.service.http.ProblemException;
import org.jspecify.annotations.Nullable;

/** The parameters that only lists of transfers have, as the client wrote them. */
record TransferQuery(
        @Nullable String idempotencyKey,
        @Nullable String reference,
        @Nullable String search,
        boolean withPayouts,
        @Nullable String time) {
    TransferQuery {
        if (idempotencyKey != null && search != null) {
            throw ProblemException.malformed("give either `idempotencyKey` or `search`, not both");
        }
    }
}
