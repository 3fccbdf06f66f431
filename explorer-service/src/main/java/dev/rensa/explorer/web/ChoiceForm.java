package dev.rensa.explorer.web;

import dev.rensa.explorer.api.query.EntryChoice;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.http.ProblemException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a reader has entered to filter a history or to choose a period. A mistake is shown in the form, with the input.
 *
 * @param typed the fields as the form shows them again
 * @param choice what they mean, with an address in place of a name; empty if there is a mistake
 * @param fault {@code zone}, {@code date}, {@code order}, {@code unknown-party} or {@code ambiguous-party}
 */
public record ChoiceForm(
        EntryChoice typed, EntryChoice choice, @Nullable String fault) {

    /** An asset's days begin with this year. */
    private static final String FIRST_YEAR = "1970";

    /** @param accounts finds the addresses that a text names */
    static ChoiceForm read(EntryChoice fields, Function<String, List<String>> accounts) {
        EntryChoice typed = new EntryChoice(
                trimmed(fields.asset()),
                filled(fields.memo()),
                trimmed(fields.counterparty()),
                filled(fields.from()),
                filled(fields.to()),
                zone(fields.zone()));
        String party = typed.counterparty();
        List<String> named = party == null ? List.of() : accounts.apply(party);
        if (party != null && named.size() != 1) {
            return faulty(typed, named.isEmpty() ? "unknown-party" : "ambiguous-party");
        }
        if (!isPeriod(null, null, typed.zone())) {
            return faulty(typed, "zone");
        }
        if (!isPeriod(typed.from(), null, typed.zone()) || !isPeriod(null, typed.to(), typed.zone())) {
            return faulty(typed, "date");
        }
        if (!isPeriod(typed.from(), typed.to(), typed.zone())) {
            return faulty(typed, "order");
        }
        String address = party == null ? null : named.getFirst();
        return new ChoiceForm(
                typed,
                new EntryChoice(typed.asset(), typed.memo(), address, typed.from(), typed.to(), typed.zone()),
                null);
    }

    /** The same for an asset's statement. */
    static ChoiceForm readDays(EntryChoice fields, Function<String, List<String>> accounts) {
        ChoiceForm form = read(fields, accounts);
        return isTooEarly(form.choice().from()) || isTooEarly(form.choice().to()) ? faulty(form.typed(), "date") : form;
    }

    int status() {
        return fault == null ? 200 : 400;
    }

    private static ChoiceForm faulty(EntryChoice typed, String fault) {
        return new ChoiceForm(typed, EntryChoice.period(null, null, null, null), fault);
    }

    private static boolean isTooEarly(@Nullable String day) {
        return day != null && day.compareTo(FIRST_YEAR) < 0;
    }

    private static boolean isPeriod(@Nullable String from, @Nullable String to, @Nullable String zone) {
        try {
            BookPeriod.parse(from, to, zone);
            return true;
        } catch (ProblemException _) {
            return false;
        }
    }

    /** The plus sign of an offset in a link arrives as a space. */
    private static @Nullable String zone(@Nullable String text) {
        return text != null && text.matches(" [0-9:]+") ? "+" + text.strip() : trimmed(text);
    }

    private static @Nullable String trimmed(@Nullable String text) {
        return text == null ? null : filled(text.strip());
    }

    /** Browsers also send the empty fields of a form. */
    private static @Nullable String filled(@Nullable String text) {
        return text == null || text.isEmpty() ? null : text;
    }
}
