package dev.rensa.protocol.receipt;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A receipt as JSON. All bytes are lower-case hexadecimal digits.
 *
 * @param receipt version of the form, which is that of the transaction
 * @param networkHash block 0's hash
 * @param transaction its canonical bytes
 * @param path from the transaction to the root in its block's header: {@code <} or {@code >} for a sibling on the left
 *     or on the right, and the sibling
 * @param headers of the transaction's block and of those after it, up to the one that has the certificate
 * @param certificate that the last of these blocks is final
 * @param changes of the validators before the transaction's block, in their order
 * @param definitions of the assets that the transaction names, in the order of their first mention; only in version 2
 */
public record ReceiptDocument(
        int receipt,
        String networkHash,
        String transaction,
        List<String> path,
        List<String> headers,
        String certificate,
        List<ChangeDocument> changes,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> definitions) {

    /** The version for payments of coins. */
    public static final int COIN_VERSION = 1;

    /** The version for transactions of version 2. It adds the definitions. */
    public static final int ASSET_VERSION = 2;

    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    /**
     * A change of the validators.
     *
     * @param header of the block that made it; the field for the state root names the key that was added or removed
     * @param certificate that this block is final, by the validators before the change
     */
    public record ChangeDocument(String header, String certificate) {
        public ChangeDocument {
            Objects.requireNonNull(header);
            Objects.requireNonNull(certificate);
        }
    }

    public ReceiptDocument {
        Objects.requireNonNull(networkHash);
        Objects.requireNonNull(transaction);
        Objects.requireNonNull(certificate);
        path = List.copyOf(path);
        headers = List.copyOf(headers);
        changes = List.copyOf(changes);
        definitions = definitions == null ? null : List.copyOf(definitions);
    }

    /** The receipt as nodes write it. */
    public String toJson() {
        try {
            return JSON.writeValueAsString(this);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("could not write the receipt as JSON", e);
        }
    }

    /**
     * Reads a file. Spaces, escapes and the order of fields do not matter, because tools change them. An additional or
     * repeated field does: a reader could take it for proven.
     *
     * @throws InvalidReceiptException if it is not a receipt
     */
    public static ReceiptDocument parse(String json) throws InvalidReceiptException {
        JsonNode tree;
        ReceiptDocument document;
        try {
            tree = JSON.readTree(json.startsWith("\uFEFF") ? json.substring(1) : json);
            document = JSON.treeToValue(tree, ReceiptDocument.class);
        } catch (JsonProcessingException | NullPointerException | IllegalArgumentException e) {
            throw new InvalidReceiptException("it is not the JSON of a receipt");
        }
        if (document == null || (document.receipt() != COIN_VERSION && document.receipt() != ASSET_VERSION)) {
            throw new InvalidReceiptException("only versions 1 and 2 of receipts are supported");
        }
        if ((document.definitions() != null) != (document.receipt() == ASSET_VERSION)) {
            throw new InvalidReceiptException("version 2 must have the field definitions, and version 1 must not");
        }
        if (!JSON.valueToTree(document).equals(tree)) {
            throw new InvalidReceiptException("one of its fields has the wrong type");
        }
        return document;
    }
}
