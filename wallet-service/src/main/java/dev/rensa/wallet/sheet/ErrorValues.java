package dev.rensa.wallet.sheet;

import java.text.Normalizer;
import java.util.Set;
import java.util.regex.Pattern;

/** What a spreadsheet saves in place of a value, such as {@code #N/A} after a look-up that has found nothing. */
final class ErrorValues {

    /** Excel, LibreOffice and Google Sheets save these in the user's language. Their punctuation varies. */
    private static final Set<String> NAMES = Set.of("""
            N/A NULL DIV/0 VALUE REF NAME NUM ERROR SPILL CALC FIELD BLOCKED CONNECT BUSY UNKNOWN GETTING_DATA PYTHON
            TIMEOUT EXTERNAL スピル NV WERT BEZUG ZAHL ÜBERLAUF VALEUR NOM NOMBRE NUL N/D VALOR NULO NÚM NOME VALORE RIF
            N/B WAARDE VERW NAAM GETAL DEEL/0 Н/Д ЗНАЧ ССЫЛКА ИМЯ ЧИСЛО ДЕЛ/0 ПУСТО SAKNAS I/T PUUTTUU YOK
            """.strip().split("\\s+", -1));

    private static final Pattern PUNCTUATION = Pattern.compile("^#[¡¿]?|[!?]$");

    /** LibreOffice's numbered errors, and what a copy of a column that is too narrow shows. */
    private static final Pattern NAMELESS = Pattern.compile("(?:Err|Fehler|エラー) ?: ?[57][0-9]{2}|#{3,}");

    /** The form of errors in further languages. A memo such as {@code #THANKS!} has it too. */
    private static final Pattern SHAPE = Pattern.compile("#[¡¿]?[\\p{Lu}\\p{Lo}][\\p{Lu}\\p{Lo}/_0]*[!?]");

    private ErrorValues() {}

    /** Whether a cell is an error. A cell that identifies somebody is one if it only looks like one. */
    static boolean isError(String cell, boolean identifies) {
        if (cell.chars().noneMatch(character -> "#＃:：".indexOf(character) >= 0)) {
            return false;
        }
        String text = Normalizer.normalize(cell, Normalizer.Form.NFKC).strip();
        return (text.startsWith("#") && NAMES.contains(PUNCTUATION.matcher(text).replaceAll("")))
                || NAMELESS.matcher(text).matches()
                || (identifies && SHAPE.matcher(text).matches());
    }
}
