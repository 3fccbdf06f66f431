package dev.rensa.client.joint;

import java.util.regex.Pattern;

/** Names what a mail program has done to a file that could not be read. Nothing is repaired. */
final class MailDamage {

    private static final Pattern QUOTED_LINE = Pattern.compile("(?m)^\\h*>");

    /** A value may contain such quotes, so only those around a field's name count. */
    private static final Pattern CURLED_NAME = Pattern.compile("[{,]\\s*[“”„«»＂]\\h?\\w+\\h?[“”«»＂]\\s*:");

    private MailDamage() {}

    /** The damage that the text shows, or else the reader's own reason. */
    static String causeOf(String text, IllegalArgumentException refusal) {
        if (QUOTED_LINE.matcher(text).find()) {
            return "its lines begin with >, as in the reply to an e-mail";
        }
        return CURLED_NAME.matcher(text).find()
                ? "it has typographic quotes in place of \""
                : String.valueOf(refusal.getMessage());
    }
}
