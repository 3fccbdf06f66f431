package dev.rensa.wallet.transfer;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the wallet keeps about a request for its client. It never reaches the ledger.
 *
 * @param reference the client's name for the payment, such as an order number. Several requests can have the same
 * @param metadata the client's further texts, in the order of their names
 * @param traceId the W3C trace id of the attempt that was accepted, as 32 hexadecimal digits
 */
public record RequestNote(
        @Nullable String reference,
        Map<String, String> metadata,
        @Nullable String traceId) {
    public static final RequestNote NONE = new RequestNote(null, Map.of(), null);

    public RequestNote {
        metadata = metadata.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(metadata));
    }

    /** The metadata as responses and events show it. */
    public @Nullable Map<String, String> metadataIfAny() {
        return metadata.isEmpty() ? null : metadata;
    }

    public RequestNote tracedBy(String trace) {
        return new RequestNote(reference, metadata, trace);
    }
}
