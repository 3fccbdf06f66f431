package dev.rensa.wallet.sheet;

import dev.rensa.protocol.text.DocumentText;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decodes the bytes of a text file. A character that does not fit the encoding is an error and is never replaced. */
public final class SavedText {

    private static final String HEADER_ADVICE =
            "save the file as `CSV UTF-8`, or name its encoding in the header Content-Type,"
                    + " for example `text/csv; charset=windows-1252` (or Shift_JIS, GBK, UTF-16LE)";

    private static final String OPTION_ADVICE = "save the file as `CSV UTF-8`, or name its encoding, for example"
            + " `--charset Shift_JIS` (or windows-1252, GBK, UTF-16LE)";

    /** Names that Windows and the web use for a larger set than the standard of that name has. */
    private static final Map<String, String> SUPERSETS = Map.of(
            "shift_jis", "windows-31j",
            "gb2312", "GBK",
            "euc-kr", "x-windows-949",
            "big5", "x-windows-950",
            "tis-620", "x-windows-874",
            "iso-8859-1", "windows-1252");

    /** People mean Windows' code pages by these names. The JDK gives most of them to IBM's, which differ. */
    private static final Pattern WINDOWS_PAGE = Pattern.compile("(?i)(?:cp|windows)-?(874|932|936|949|950)");

    private SavedText() {}

    /**
     * The text, without its byte-order mark.
     *
     * @param declared name of the encoding, if the sender gave one; a byte-order mark counts more
     * @throws SheetException if the encoding is unknown, or the bytes are not of it
     */
    static String decode(byte[] bytes, @Nullable String declared, TableForm.Sender sender) {
        String advice = sender == TableForm.Sender.PROGRAM ? HEADER_ADVICE : OPTION_ADVICE;
        Optional<Charset> marked = DocumentText.markedCharset(bytes);
        if (marked.isPresent()) {
            return decode(bytes, marked.get(), marked.get().name(), "save the file again");
        }
        return declared == null
                ? decode(bytes, StandardCharsets.UTF_8, "UTF-8", advice)
                : decode(bytes, charset(declared, advice), declared, advice);
    }

    private static Charset charset(String name, String advice) {
        Matcher page = WINDOWS_PAGE.matcher(name);
        try {
            Charset named = Charset.forName(page.matches() ? "ms" + page.group(1) : name);
            String superset = SUPERSETS.get(named.name().toLowerCase(Locale.ROOT));
            return superset == null ? named : Charset.forName(superset);
        } catch (IllegalArgumentException e) {
            throw new SheetException("the charset `" + name + "` is unknown: " + advice);
        }
    }

    private static String decode(byte[] bytes, Charset charset, String name, String advice) {
        CharsetDecoder decoder = charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        ByteBuffer input = ByteBuffer.wrap(bytes);
        CharBuffer output =
                CharBuffer.allocate((int) Math.ceil(input.remaining() * (double) decoder.maxCharsPerByte()));
        CoderResult result = decoder.decode(input, output, true);
        if (!result.isError()) {
            result = decoder.flush(output);
        }
        String text = DocumentText.withoutMark(output.flip().toString());
        if (result.isError()) {
            throw new SheetException("line " + lineAt(text, text.length()) + " is not " + name + ": " + advice);
        }
        int nul = text.indexOf('\0');
        if (nul == 0 || nul == 1) {
            throw new SheetException("this is UTF-16 without a byte-order mark: " + advice);
        }
        return text;
    }

    /** Number of the line that has a character, counted from 1. */
    private static int lineAt(String text, int end) {
        return text.substring(0, end).split("\r\n|\r|\n", -1).length;
    }
}
