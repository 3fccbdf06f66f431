package dev.rensa.service.setting;

import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.ConfigValidationException.Problem;
import io.smallrye.config.ConfigValidator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Collects the settings that have an invalid value. Annotations of Bean Validation would make Quarkus build a second
 * validator at each start.
 */
public final class SettingChecks {

    private final String prefix;
    private final List<Problem> problems = new ArrayList<>();

    private SettingChecks(String prefix) {
        this.prefix = prefix;
    }

    /** A validator that stops the start, and names all invalid settings of one mapping. */
    public static <T> ConfigValidator of(Class<T> mapping, BiConsumer<T, SettingChecks> rules) {
        return (_, prefix, settings) -> {
            if (mapping.isInstance(settings)) {
                SettingChecks checks = new SettingChecks(prefix);
                rules.accept(mapping.cast(settings), checks);
                if (!checks.problems.isEmpty()) {
                    throw new ConfigValidationException(checks.problems.toArray(Problem[]::new));
                }
            }
        };
    }

    /** Notes a problem unless the setting is valid. The expectation follows the name, as in "must be true or false". */
    public void require(String name, boolean isValid, String expectation) {
        if (!isValid) {
            problems.add(new Problem(prefix + "." + name + " " + expectation));
        }
    }

    public void atLeast(String name, Number value, long least) {
        require(name, value.doubleValue() >= (double) least, "is " + value + " and must be at least " + least);
    }

    public void atLeast(String name, Duration value, Duration least) {
        require(name, value.compareTo(least) >= 0, "must be at least " + text(least));
    }

    public void inRange(String name, long value, long least, long most) {
        require(
                name,
                value >= least && value <= most,
                "is " + value + " and must be in the range " + least + " to " + most);
    }

    public void inRange(String name, Duration value, Duration least, Duration most) {
        require(
                name,
                value.compareTo(least) >= 0 && value.compareTo(most) <= 0,
                "must be in the range " + text(least) + " to " + text(most));
    }

    /** A limit as an operator would write it in a setting. */
    private static String text(Duration limit) {
        return limit.toDays() > 0 ? limit.toDays() + "d" : limit.toSeconds() + "s";
    }
}
