package dev.rensa.explorer.web;

import dev.rensa.explorer.traffic.SampleAccount;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the names of the sample accounts for the pages. The API uses their English names. */
final class SampleNames {

    private static final Map<String, String> JAPANESE = Stream.of(SampleAccount.values())
            .collect(Collectors.toUnmodifiableMap(SampleAccount::label, SampleNames::japanese));

    private SampleNames() {}

    /** Names by address, in the given language. */
    static Map<String, String> translated(Map<String, String> names, String language) {
        if (!language.equals("ja")) {
            return names;
        }
        Map<String, String> translated = new HashMap<>(names);
        translated.replaceAll((_, name) -> JAPANESE.getOrDefault(name, name));
        return translated;
    }

    /** The English name for a translated name. Any other text is returned unchanged. */
    static String inEnglish(String text) {
        return Stream.of(SampleAccount.values())
                .filter(account -> japanese(account).equals(text))
                .map(SampleAccount::label)
                .findFirst()
                .orElse(text);
    }

    private static String japanese(SampleAccount account) {
        return switch (account) {
            case FAUCET -> "フォーセット";
            case BAKERY -> "サンプルベーカリー";
            case BOOKSHOP -> "サンプル書店";
            case FLORIST -> "サンプル生花店";
            case TEA_HOUSE -> "サンプル茶房";
        };
    }
}
