package dev.rensa.wallet.key;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A reference that a person has typed. A keyboard for Japanese types 3001 as ３００１, and the person means one reference.
 * Programs can still use both, and the keys of a wallet follow from the spelling that it was created with.
 */
public record TypedReference(String typed) {

    /** The distance from an ASCII character to its full-width form. */
    private static final int FULL_WIDTH = 'Ａ' - 'A';

    /** The key of the hyphen also gives a long vowel mark or a bar. Beside kana, these belong to a word. */
    private static final Pattern DASH = Pattern.compile("(?<=[0-9A-Za-z])[\\p{Pd}−ーｰ](?=[0-9A-Za-z])");

    /** The spelling of a new wallet, with ASCII in place of full-width characters. */
    public String plain() {
        return DASH.matcher(narrow()).replaceAll("-");
    }

    /** The spellings that an existing wallet may have, the likeliest first. */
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

    /** The plain spelling in full-width characters. */
    public String wide() {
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
