package dev.rensa.cli.terminal;

import java.util.regex.Pattern;

/** What a command writes to a file. It replaces a file of the same kind without asking, so that scripts can run again. */
public enum ExportKind {
    /** Also the proof of a statement. */
    RECEIPT("receipt or proof", "\\s*\\{\\s*\"receipt\"\\s*:"),
    ASSET_STATEMENT("statement of an asset", "asset,from,to,"),
    WALLET_STATEMENT("statement of a wallet", "time,kind,amount,");

    private final String noun;
    private final Pattern beginning;

    ExportKind(String noun, String beginning) {
        this.noun = noun;
        this.beginning = Pattern.compile("\uFEFF?" + beginning);
    }

    String noun() {
        return noun;
    }

    boolean begins(String text) {
        return beginning.matcher(text).lookingAt();
    }
}
