package dev.rensa.protocol.text;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Escapes the characters that begin a line, move the cursor or turn text around. */
public final class Printable {

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\\t]]");
    private static final Pattern LINE_END = Pattern.compile("\\r?\\n");

    private Printable() {}

    /** The text on one line. */
    public static String line(String text) {
        return UNPRINTABLE.matcher(text).replaceAll(found -> escaped(found.group()));
    }

    /** A character above U+FFFF becomes two escapes, as JSON needs. */
    private static String escaped(String character) {
        return character.chars().mapToObj(unit -> "\\\\u%04x".formatted(unit)).collect(Collectors.joining());
    }

    /** The text on one line and between quotation marks, which it cannot close. */
    public static String quoted(String text) {
        return '"' + line(text).replace("\"", "\\u0022") + '"';
    }

    /** The text with all lines after the first indented, so that it stays one entry of a log. */
    public static String entry(String text) {
        return String.join(
                "\n\t", LINE_END.splitAsStream(text).map(Printable::line).toList());
    }
}
