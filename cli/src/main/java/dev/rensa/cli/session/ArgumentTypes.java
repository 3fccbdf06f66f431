package dev.rensa.cli.session;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.client.view.AccessKey;
import dev.rensa.client.view.PaymentState;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;

/** Reads numbers, days and zones as people type them, and says how to write them otherwise. */
public final class ArgumentTypes {

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,20}(\\.[0-9]{1,20})?");

    /** A needless zero in the third decimal suggests thousands, as some countries write them. */
    private static final Pattern EITHER = Pattern.compile("[1-9][0-9]{0,2}\\.[0-9]{2}0");

    private static final Pattern DURATION = Pattern.compile("([1-9][0-9]{0,8}) ?([smhd]|(?:second|minute|hour|day)s?)");

    private ArgumentTypes() {}

    /** Makes a command and its present subcommands use these readers. */
    public static void register(CommandLine line) {
        line.registerConverter(BigDecimal.class, ArgumentTypes::amount);
        line.registerConverter(LocalDate.class, ArgumentTypes::day);
        line.registerConverter(
                ZoneId.class, text -> parse(text, ZoneId::of, "a time zone such as Asia/Tokyo or +09:00"));
        line.registerConverter(ZoneOffset.class, text -> parse(text, ZoneOffset::of, "an offset such as +09:00"));
        line.registerConverter(
                PaymentState.class, text -> choice(text, EnumSet.complementOf(EnumSet.of(PaymentState.UNKNOWN))));
        line.registerConverter(AccessKey.Role.class, text -> choice(text, EnumSet.allOf(AccessKey.Role.class)));
        line.registerConverter(Duration.class, ArgumentTypes::duration);
        line.registerConverter(
                Instant.class,
                text -> parse(text, OffsetDateTime::parse, "a time with its offset, such as 2027-03-31T18:00+09:00")
                        .toInstant());
        line.registerConverter(Integer.class, ArgumentTypes::whole);
        line.registerConverter(Integer.TYPE, ArgumentTypes::whole);
    }

    /** A number above zero. It refuses a comma or a point that groups digits for some people and not for others. */
    public static BigDecimal amount(String text) {
        if (text.matches("[0-9.]+(,[0-9.]+)+")) {
            throw CommandFailure.usage(
                    "'" + text + "' can be read in two ways. Write an amount without commas, such as 1000 or 1.5.");
        }
        if (EITHER.matcher(text).matches()) {
            BigDecimal fraction = new BigDecimal(text).stripTrailingZeros();
            throw CommandFailure.usage("'" + text + "' can be read in two ways. Write " + text.replace(".", "") + " or "
                    + fraction.toPlainString() + ".");
        }
        if (!NUMBER.matcher(text).matches() || new BigDecimal(text).signum() == 0) {
            throw CommandFailure.usage("'" + text + "' is not an amount. Write a number above 0, such as 120 or 1.5.");
        }
        return new BigDecimal(text);
    }

    public static LocalDate day(String text) {
        return parse(text, LocalDate::parse, "a day such as 2027-03-31");
    }

    private static Duration duration(String text) {
        Matcher time = DURATION.matcher(text);
        if (!time.matches()) {
            throw CommandFailure.usage(
                    "'" + text + "' is not a duration such as 90seconds, 15minutes, 1hour or 2days.");
        }
        long count = Long.parseLong(time.group(1));
        return switch (time.group(2).charAt(0)) {
            case 's' -> Duration.ofSeconds(count);
            case 'm' -> Duration.ofMinutes(count);
            case 'h' -> Duration.ofHours(count);
            default -> Duration.ofDays(count);
        };
    }

    private static <E extends Enum<E>> E choice(String text, EnumSet<E> choices) {
        List<String> words = choices.stream()
                .map(each -> each.name().toLowerCase(Locale.ROOT))
                .toList();
        return choices.stream()
                .filter(each -> each.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(
                        () -> CommandFailure.usage("'" + text + "' is not one of " + String.join(", ", words) + "."));
    }

    private static int whole(String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw CommandFailure.usage("'" + text + "' is not a whole number such as 6.");
        }
        return Integer.parseInt(text);
    }

    static <T> T parse(String text, Function<String, T> parser, String expected) {
        try {
            return parser.apply(text);
        } catch (DateTimeException e) {
            throw CommandFailure.usage("'" + text + "' is not " + expected + ".");
        }
    }
}
