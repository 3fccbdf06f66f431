package dev.rensa.wallet.key;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * What a reader sees of a name. Names that differ only in case, width, encoding, spacing, invisible characters or
 * letters of the same shape have equal looks.
 */
public record NameLook(String text) {

    /** Format characters, variation selectors, and the fillers that Unicode counts as letters or marks. */
    private static final Pattern INVISIBLE =
            Pattern.compile("[\\p{Cf}\\x{34f}\\x{115f}\\x{1160}\\x{17b4}\\x{17b5}\\x{180b}-\\x{180f}\\x{3164}"
                    + "\\x{fe00}-\\x{fe0f}\\x{ffa0}\\x{e0100}-\\x{e01ef}]");

    private static final Pattern SPACES = Pattern.compile("[\\p{Z}\\s\\x{2800}]+");
    private static final Pattern DASHES = Pattern.compile("[\\p{Pd}\\x{2212}\\x{30fc}]");

    /** Cyrillic and Greek letters, kanji and hiragana, and the Latin letters or katakana that most fonts draw alike. */
    private static final String FOREIGN = "АВЕКМНОРСТХУІЈЅаеорсхуіјѕвкмнтΑΒΕΖΗΙΚΜΝΟΡΤΥΧον" + "一力工口二卜夕八へ";

    private static final String TWINS = "ABEKMHOPCTXYIJSaeopcxyijsbkmhtABEZHIKMNOPTYXov" + "ーカエロニトタハヘ";

    public static NameLook of(String name) {
        String latin = name.chars().allMatch(each -> each < 0x80) ? name : withoutDisguise(name);
        return new NameLook(SPACES.matcher(latin).replaceAll(" ").strip().toLowerCase(Locale.ROOT));
    }

    private static String withoutDisguise(String name) {
        String visible = INVISIBLE.matcher(name).replaceAll("");
        StringBuilder text = new StringBuilder(Normalizer.normalize(visible, Normalizer.Form.NFKD));
        for (int index = 0; index < text.length(); index++) {
            int place = FOREIGN.indexOf(text.charAt(index));
            if (place >= 0) {
                text.setCharAt(index, TWINS.charAt(place));
            }
        }
        return DASHES.matcher(text).replaceAll("-");
    }
}
