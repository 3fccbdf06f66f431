package dev.rensa.wallet.api.payment;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.common.NotedBody;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.transfer.RequestNote;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the fields {@code reference} and {@code metadata} of a request. Lengths count code points, as OpenAPI does. */
public final class NoteReader {
    public static final int MAX_REFERENCE = 128;
    public static final int MAX_ENTRIES = 10;
    public static final int MAX_VALUE = 200;
    public static final String NAME = "^[A-Za-z0-9_.-]{1,40}$";

    private static final Pattern NAMES = Pattern.compile(NAME);
    private static final Pattern REFERENCES = Pattern.compile(WalletInputs.NAME_PATTERN);

    private NoteReader() {}

    /** Returns a note without a trace. */
    static RequestNote read(NotedBody body) {
        String reference = body.reference();
        Map<String, @Nullable String> given = body.metadata();
        if (reference != null
                && !(fits(reference, MAX_REFERENCE)
                        && REFERENCES.matcher(reference).matches())) {
            throw ProblemException.malformed(
                    "the field `reference` must have 1 to " + MAX_REFERENCE + " characters and no control characters");
        }
        return new RequestNote(reference, given == null ? Map.of() : metadata(given), null);
    }

    private static Map<String, String> metadata(Map<String, @Nullable String> given) {
        if (given.size() > MAX_ENTRIES) {
            throw ProblemException.malformed("the field `metadata` has at most " + MAX_ENTRIES + " entries");
        }
        Map<String, String> metadata = new HashMap<>();
        given.forEach((name, value) -> {
            if (!NAMES.matcher(name).matches()) {
                throw ProblemException.malformed(
                        "a name in `metadata` must have 1 to 40 ASCII letters, digits, points, hyphens or underscores");
            }
            if (value == null || !fits(value, MAX_VALUE)) {
                throw ProblemException.malformed(
                        "`metadata." + name + "` must be a text of at most " + MAX_VALUE + " characters");
            }
            metadata.put(name, value);
        });
        return metadata;
    }

    /** Half of a surrogate pair would not come back from the database. */
    private static boolean fits(String text, int most) {
        return text.codePointCount(0, text.length()) <= most
                && text.codePoints().noneMatch(point -> Character.getType(point) == Character.SURROGATE);
    }
}
