package dev.rensa.protocol.transaction;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names the shop that gave the points of an issue, or whose points a revocation takes back. These operations have no
 * field for a shop, so the mark is the second word of their memo: {@code 4712 shop:<key>.<till tag>}. The first word is
 * the order number. That has no space, so a till cannot write a mark. No rule of consensus reads it.
 *
 * @param tillTag 8 digits of a hash, because a till's name can be that of a person; empty without a till
 */
public record ShopMark(PublicKey shop, String tillTag) {

    private static final String START = " shop:";
    private static final int TAG_BYTES = 4;
    private static final Pattern MARKED = Pattern.compile(
            "(?<order>[^ ]*+)" + START + "(?<shop>[0-9a-f]{64})(?:\\.(?<till>[0-9a-f]{8}))?(?<rest>| .*)",
            Pattern.DOTALL);

    /**
     * The mark of a till. Blocks contain it, so its derivation must never change.
     *
     * @param till its name; empty for none
     */
    public static ShopMark of(PublicKey shop, String till) {
        byte[] hash = Sha256.taggedHash("rensa/till", (shop.toHex() + till).getBytes(StandardCharsets.UTF_8));
        return new ShopMark(shop, till.isEmpty() ? "" : HexFormat.of().formatHex(hash, 0, TAG_BYTES));
    }

    /** Empty for all other kinds of operations, because anybody can write their memos. */
    public static Optional<ShopMark> in(AssetOperation operation) {
        return match(operation)
                .map(it -> new ShopMark(
                        PublicKey.fromHex(it.group("shop")), Objects.requireNonNullElse(it.group("till"), "")));
    }

    /** The memo of an operation without its mark. */
    public static String plainMemo(AssetOperation operation) {
        return match(operation).map(ShopMark::withoutMark).orElse(operation.memo());
    }

    /** The same for the memo of an issue or a revocation. */
    static String removeFrom(String memo) {
        Matcher marked = MARKED.matcher(memo);
        return marked.matches() ? withoutMark(marked) : memo;
    }

    private static String withoutMark(Matcher marked) {
        return marked.group("order") + marked.group("rest");
    }

    /** An operation without its mark, as release 0.4 orders it. */
    public static AssetOperation plain(AssetOperation operation) {
        return switch (operation) {
            case Issue it -> new Issue(it.asset(), it.recipient(), it.lastDay(), it.amount(), plainMemo(it));
            case Revoke it -> new Revoke(it.asset(), it.holder(), it.sale(), it.lastDay(), it.amount(), plainMemo(it));
            default -> operation;
        };
    }

    private static Optional<Matcher> match(AssetOperation operation) {
        boolean mayHaveOne = (operation instanceof Issue || operation instanceof Revoke)
                && operation.memo().contains(START);
        return mayHaveOne ? Optional.of(MARKED.matcher(operation.memo())).filter(Matcher::matches) : Optional.empty();
    }

    /** Inserts this mark after the first word of a memo. */
    public String on(String memo) {
        int end = memo.contains(" ") ? memo.indexOf(' ') : memo.length();
        String till = tillTag.isEmpty() ? "" : "." + tillTag;
        return memo.substring(0, end) + START + shop.toHex() + till + memo.substring(end);
    }

    public boolean isOfTill(String name) {
        return equals(of(shop, name));
    }
}
