package dev.rensa.client.receipt;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A restore from a backup (docs/internals/protocol.md, 11). The ledger continues after this block, in slots above this
 * one.
 *
 * @param hash in hexadecimal digits
 */
record LedgerRestore(long height, String hash, long slot) {

    private static final Pattern FORM = Pattern.compile("([0-9]{1,18}):([0-9a-fA-F]{64}):([0-9]{1,18})");

    static LedgerRestore parse(String text) {
        Matcher parts = FORM.matcher(text);
        ProofBytes.require(
                parts.matches() && Long.parseLong(parts.group(3)) > 0,
                "a restore is named by the value HEIGHT:HASH:SLOT that it has printed");
        return new LedgerRestore(
                Long.parseLong(parts.group(1)),
                parts.group(2).toLowerCase(Locale.ROOT),
                Long.parseLong(parts.group(3)));
    }

    /** Takes the headers of a receipt, of which the first has the transaction. */
    void requireKept(List<ProofHeader> headers) {
        ProofBytes.require(
                headers.stream()
                        .allMatch(header ->
                                header.height() != height || header.hash().equals(hash)),
                "it belongs to another ledger than the restored one");
        ProofHeader block = headers.get(0);
        ProofBytes.require(
                block.height() <= height || block.slot() > slot,
                "its block was lost when the ledger was restored. If the payment became final again, it has a new receipt");
    }
}
