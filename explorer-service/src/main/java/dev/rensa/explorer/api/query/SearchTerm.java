package dev.rensa.explorer.api.query;

import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.member.ValidatorKeyText;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A query in the forms that the pages print: {@code #1,234}, {@code 0e6f68b4…51891c}, or the start of a name.
 *
 * @param head the text before the ellipsis, or all of it, in lower case
 * @param tail the text after the ellipsis; empty without one
 */
record SearchTerm(String head, String tail) {

    private static final Pattern HEIGHT =
            Pattern.compile("(?:(?:block|ブロック) *)?#?([0-9]{1,18}|[0-9]{1,3}(?:,[0-9]{3}){1,5})");

    static SearchTerm of(String query) {
        // NFKC turns the full-width characters of Japanese keyboards into ASCII, and an ellipsis into three dots.
        String[] parts = Normalizer.normalize(query, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .split("\\.{3}", 2);
        return new SearchTerm(parts[0].strip(), parts.length == 2 ? parts[1].strip() : "");
    }

    Optional<Long> height() {
        Matcher number = HEIGHT.matcher(head);
        return tail.isEmpty() && number.matches()
                ? Optional.of(Long.parseLong(number.group(1).replace(",", "")))
                : Optional.empty();
    }

    /** A whole {@code validator1p…} becomes hexadecimal digits, as nodes report their keys. */
    SearchTerm asNodeKey() {
        try {
            return new SearchTerm(ValidatorKeyText.parse(head).toHex(), tail);
        } catch (InvalidMemberException _) {
            return this;
        }
    }

    /** Whether a hash, a key or an address starts and ends like this term. */
    boolean matches(String id) {
        return id.startsWith(head) && id.endsWith(tail);
    }

    boolean occursIn(String name) {
        return !head.isEmpty() && of(name).head().contains(head);
    }
}
