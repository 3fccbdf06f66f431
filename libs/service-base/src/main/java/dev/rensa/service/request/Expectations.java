package dev.rensa.service.request;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Size;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.stream.Stream;

/** Words for what constraints expect. They follow the name of a parameter or field. */
final class Expectations {
    private Expectations() {}

    /** States both bounds, although a value breaks only one of them. */
    static String number(boolean whole, List<Annotation> constraints) {
        String from = "";
        String to = "";
        for (Annotation constraint : withParts(constraints)) {
            if (constraint instanceof Min min) {
                from = " from " + min.value();
            } else if (constraint instanceof Max max) {
                to = " to " + max.value();
            }
        }
        String range = from.isEmpty() == to.isEmpty() ? from + to : from.isEmpty() ? " up" + to : from + " upwards";
        return (whole ? "must be a whole number" : "must be a number") + range;
    }

    /** A shared annotation may consist of other constraints. */
    private static List<Annotation> withParts(List<Annotation> constraints) {
        return constraints.stream()
                .flatMap(each -> Stream.concat(
                        Stream.of(each), Stream.of(each.annotationType().getAnnotations())))
                .toList();
    }

    static String size(Size size, String unit) {
        if (size.max() == Integer.MAX_VALUE) {
            return "must have at least " + size.min() + " " + unit;
        }
        return "must have " + (size.min() == 0 ? "at most " : size.min() + " to ") + size.max() + " " + unit;
    }

    static String oneOf(List<String> words) {
        return "must be `" + String.join("`, `", words.subList(0, words.size() - 1)) + "` or `" + words.getLast() + "`";
    }
}
