package dev.rensa.wallet.key;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A reference that a person has typed. A keyboard for Japanese types 3001 as ３００１, and the person means one reference.
 * Programs can still use both, and the keys of a wallet follow from the spelling that it was created with.
 */
public record TypedReference(String typed) {

    /** The distance from an ASCII character to its full-width form. */
    private static final int FULL_WIDTH = 'Ａ' - 'A';

    /** The key of the hyphen also gives a long vowel mark or a bar. */
    private static final int[] DASHES = IntStream.rangeClosed(0, Character.MAX_VALUE)
            .filter(each -> Character.getType(each) == Character.DASH_PUNCTUATION || "−ーｰ".indexOf(each) >= 0)
            .toArray();

    /** Beside kana, a dash belongs to a word. */
    private static final Pattern DASH = Pattern.compile(
            "(?<=[0-9A-Za-z])[" + Pattern.quote(new String(DASHES, 0, DASHES.length)) + "](?=[0-9A-Za-z])");

    /** The spelling of a new wallet, with ASCII in place of full-width characters. */
    public String plain() {
        return DASH.matcher(narrow()).replaceAll("-");
    }

    /** The usual spellings, the likeliest first. They find a wallet whose reference is not stored. */
    public List<String> spellings() {
        String plain = plain();
        String wide = wide();
        return Stream.of(
                        Stream.of(typed, plain, narrow(), wide),
                        Stream.of('ー', '−', '-', '―').map(dash -> wide.replace('－', dash)),
                        Stream.of("ー", "−", "―").map(dash -> DASH.matcher(plain).replaceAll(dash)))
                .flatMap(some -> some)
                .distinct()
                .toList();
    }

    /** The plain spelling, or the full-width one if the plain one was typed. */
    public String inOtherWidth() {
        return plain().equals(typed) ? wide() : plain();
    }

    /** The characters that can stand for one of a plain spelling, in ascending order. */
    static IntStream formsOf(int letter) {
        return switch (letter) {
            case '-' -> IntStream.of(DASHES);
            case ' ' -> IntStream.of(letter, '\u3000');
            default ->
                letter >= '!' && letter <= '~' ? IntStream.of(letter, letter + FULL_WIDTH) : IntStream.of(letter);
        };
    }

    private String wide() {
        return shift(plain(), '!', '~', FULL_WIDTH);
    }

    private String narrow() {
        String narrow =
                shift(typed.replace('\u3000', ' '), '！', '～', -FULL_WIDTH).strip();
        return narrow.isEmpty() ? typed : narrow;
    }

    private static String shift(String text, char first, char last, int distance) {
        StringBuilder shifted = new StringBuilder();
        text.chars().forEach(each -> shifted.append((char) (each >= first && each <= last ? each + distance : each)));
        return shifted.toString();
    }
}
