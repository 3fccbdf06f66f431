package dev.rensa.wallet.web;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Chooses the language of the page. */
final class Languages {

    private static final List<Locale> SPOKEN = List.of(Locale.ENGLISH, Locale.JAPANESE);

    private Languages() {}

    /**
     * Uses the language in the URL, then the saved choice, then the browser's first supported language, then English.
     */
    static Locale choose(@Nullable String named, @Nullable String kept, List<Locale> acceptable) {
        return find(named).or(() -> find(kept)).orElseGet(() -> first(acceptable));
    }

    /** Returns the language with this code, if it is supported. */
    static Optional<Locale> find(@Nullable String code) {
        return SPOKEN.stream()
                .filter(language -> language.getLanguage().equals(code))
                .findFirst();
    }

    private static Locale first(List<Locale> acceptable) {
        return acceptable.stream()
                .flatMap(wanted -> find(wanted.getLanguage()).stream())
                .findFirst()
                .orElse(Locale.ENGLISH);
    }
}
