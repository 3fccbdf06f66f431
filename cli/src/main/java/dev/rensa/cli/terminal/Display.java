package dev.rensa.cli.terminal;

import dev.rensa.client.amount.Quantity;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes texts, numbers and times for people. */
public final class Display {

    /** These begin a line, move the cursor, or turn text around. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    /** First and last code points of the ranges that take two columns (Unicode's UAX #11). */
    private static final int[] WIDE = {
        0x1100, 0x115f, 0x2614, 0x2615, 0x2e80, 0x303e, 0x3041, 0xa4cf, 0xac00, 0xd7a3, 0xf900, 0xfaff, 0xfe30, 0xfe6f,
        0xff01, 0xff60, 0xffe0, 0xffe6, 0x20000, 0x3fffd
    };

    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);

    private Display() {}

    /** Escapes control characters as JSON does, so the result of a JSON text is still that JSON. */
    public static String harmless(String text) {
        return UNPRINTABLE
                .matcher(text)
                .replaceAll(found ->
                        found.group().chars().mapToObj("\\\\u%04x"::formatted).collect(Collectors.joining()));
    }

    /** The number of columns that a harmless text takes on a terminal. */
    static int width(String text) {
        return text.codePoints().map(Display::width).sum();
    }

    private static int width(int codePoint) {
        int type = Character.getType(codePoint);
        if (type == Character.NON_SPACING_MARK || type == Character.ENCLOSING_MARK) {
            return 0;
        }
        for (int index = 0; index < WIDE.length; index += 2) {
            if (codePoint >= WIDE[index] && codePoint <= WIDE[index + 1]) {
                return 2;
            }
        }
        return Character.isEmojiPresentation(codePoint) ? 2 : 1;
    }

    /** Such as {@code 1,200.5}. */
    public static String number(BigDecimal value) {
        return String.format(
                Locale.ROOT, "%,." + Math.max(0, value.stripTrailingZeros().scale()) + "f", value);
    }

    /** Such as {@code +500} or {@code -120}. */
    public static String signed(BigDecimal value) {
        return (value.signum() > 0 ? "+" : "") + number(value);
    }

    /** Such as {@code 1,200 POINT}. */
    public static String amount(Quantity quantity) {
        return number(quantity.value()) + " " + quantity.asset();
    }

    /** Such as {@code 1 line} or {@code 1,200 lines}. */
    public static String count(long number, String noun) {
        return number(BigDecimal.valueOf(number)) + " " + noun + (number == 1 ? "" : "s");
    }

    public static String time(Instant time, ZoneId zone) {
        return MINUTE.format(time.atZone(zone));
    }

    /** Such as {@code UTC+09:00} or {@code Asia/Tokyo}. */
    public static String zone(ZoneId zone) {
        ZoneId plain = zone.normalized();
        return plain instanceof ZoneOffset offset
                ? ZoneId.ofOffset("UTC", offset).getId()
                : plain.getId();
    }

    /** Turns the phrase of a problem document into a sentence. */
    public static String sentence(String phrase) {
        return phrase.isEmpty()
                ? phrase
                : Character.toUpperCase(phrase.charAt(0)) + phrase.substring(1) + (phrase.endsWith(".") ? "" : ".");
    }
}
