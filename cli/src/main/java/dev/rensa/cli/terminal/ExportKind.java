package dev.rensa.cli.terminal;

import java.util.regex.Pattern;

/** What a command writes to a file. It replaces a file of the same kind without asking, so that scripts can run again. */
public enum ExportKind {
    RECEIPT("receipt of a payment", "(?!" + ExportKind.CERTIFIES + ")" + ExportKind.IS_RECEIPT),
    PROOF("proof of a statement", "(?=" + ExportKind.CERTIFIES + ")" + ExportKind.IS_RECEIPT),
    ASSET_STATEMENT("statement of an asset", "asset,from,to,"),
    WALLET_STATEMENT("statement of a wallet", "time,kind,amount,"),
    SHOP_STATEMENT("statement of a shop", "time,kind,memo,"),
    SHOP_PROOF("proof of a shop's statement", "\\{\"settlement\":");

    private static final String IS_RECEIPT = "\\s*\\{\\s*\"receipt\"\\s*:";

    /** In a transaction of version 2, byte 63 is the kind of the first operation, and 11 is {@code certify}. */
    private static final String CERTIFIES = "[^}]*\"transaction\"\\s*:\\s*\"02[0-9a-f]{124}0b";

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
