package dev.rensa.node.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rensa.protocol.api.SubmissionView;
import dev.rensa.protocol.api.TransactionRequest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the JSON of a usual submission without Jackson, which is slow for its first 100,000 requests. It
 * reads only a small part of JSON: one object with known fields, printable ASCII without escapes, and natural numbers.
 * It leaves everything else to Jackson, including all errors.
 */
final class PlainSubmission {

    /** The fields of {@link TransactionRequest}. The texts come first. */
    private static final String[] FIELDS = {
        "raw", "networkId", "sender", "recipient", "memo", "signature", "nonce", "amount", "fee", "validUntil"
    };

    private static final int TEXT_FIELDS = 6;

    /** A number with this many digits fits into a long. */
    private static final int MAX_DIGITS = 18;

    private final byte[] json;
    private final @Nullable String[] texts = new String[TEXT_FIELDS];
    private final @Nullable Long[] numbers = new Long[FIELDS.length - TEXT_FIELDS];
    private int position;

    /** One bit for each field that was read. */
    private int seen;

    private PlainSubmission(byte[] json) {
        this.json = json;
    }

    /** The request that Jackson would read, or empty if the JSON is not plain. */
    static Optional<TransactionRequest> read(byte[] json) {
        PlainSubmission reader = new PlainSubmission(json);
        return reader.readObject() ? Optional.of(reader.request()) : Optional.empty();
    }

    /** The JSON that Jackson would write for a view that is not of a dry run. Its texts need no escapes. */
    static byte[] write(SubmissionView view) {
        String missing = view.missingNonce() == null ? "" : ",\"missingNonce\":" + view.missingNonce();
        return ("{\"id\":\"" + view.id() + "\",\"state\":\"" + view.state() + "\"" + missing + "}")
                .getBytes(ISO_8859_1);
    }

    private TransactionRequest request() {
        return new TransactionRequest(
                texts[0],
                texts[1],
                texts[2],
                numbers[0],
                texts[3],
                numbers[1],
                numbers[2],
                numbers[3],
                texts[4],
                texts[5]);
    }

    private boolean readObject() {
        if (!take('{')) {
            return false;
        }
        do {
            if (!readField()) {
                return false;
            }
        } while (take(','));
        return take('}') && skipSpace() == json.length;
    }

    private boolean readField() {
        int field = indexOf(readText());
        if (field < 0 || (seen & (1 << field)) != 0 || !take(':')) {
            return false;
        }
        seen |= 1 << field;
        if (takeNull()) {
            return true;
        }
        if (field < TEXT_FIELDS) {
            texts[field] = readText();
            return texts[field] != null;
        }
        numbers[field - TEXT_FIELDS] = readNumber();
        return numbers[field - TEXT_FIELDS] != null;
    }

    private static int indexOf(@Nullable String name) {
        int field = FIELDS.length - 1;
        while (field >= 0 && !FIELDS[field].equals(name)) {
            field--;
        }
        return field;
    }

    private @Nullable String readText() {
        if (!take('"')) {
            return null;
        }
        int start = position;
        int end = start;
        // Bytes beyond ASCII are negative.
        while (end < json.length && json[end] >= ' ' && json[end] != '"' && json[end] != '\\') {
            end++;
        }
        position = end + 1;
        return end < json.length && json[end] == '"' ? new String(json, start, end - start, ISO_8859_1) : null;
    }

    private @Nullable Long readNumber() {
        int start = skipSpace();
        long value = 0;
        while (position < json.length && json[position] >= '0' && json[position] <= '9') {
            value = 10 * value + (json[position++] - '0');
        }
        int digits = position - start;
        return digits == 0 || digits > MAX_DIGITS || (digits > 1 && json[start] == '0') ? null : value;
    }

    private boolean takeNull() {
        int at = skipSpace();
        boolean isNull = at + 4 <= json.length
                && json[at] == 'n'
                && json[at + 1] == 'u'
                && json[at + 2] == 'l'
                && json[at + 3] == 'l';
        if (isNull) {
            position += 4;
        }
        return isNull;
    }

    private boolean take(char expected) {
        boolean isNext = skipSpace() < json.length && json[position] == expected;
        if (isNext) {
            position++;
        }
        return isNext;
    }

    /** Returns the new position. */
    private int skipSpace() {
        while (position < json.length && isSpace(json[position])) {
            position++;
        }
        return position;
    }

    private static boolean isSpace(byte next) {
        return next == ' ' || next == '\n' || next == '\r' || next == '\t';
    }
}
