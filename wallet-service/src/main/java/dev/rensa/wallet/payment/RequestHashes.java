package dev.rensa.wallet.payment;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.wallet.asset.OperationBytes;
import dev.rensa.wallet.asset.Validity;
import dev.rensa.wallet.transfer.RequestNote;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * The hashes that distinguish a repeated request from a different one with the same idempotency key. A field that was
 * left out counts as left out, not as its present default. Databases contain these hashes, so a request must always
 * keep its hash: a new field may enter it only when it is given.
 */
public final class RequestHashes {

    private static final String LEFT_OUT = "-";

    private RequestHashes() {}

    public static String of(int account, CoinDraft draft) {
        String text = String.join(
                "|",
                Integer.toString(account),
                draft.recipient().toHex(),
                text(draft.amount()),
                text(draft.fee()),
                Objects.toString(draft.urgency(), LEFT_OUT),
                Objects.toString(draft.validUntil(), LEFT_OUT),
                draft.memo());
        String deadline = draft.validUntilMillis() == null ? "" : "\0" + draft.validUntilMillis();
        return HexFormat.of().formatHex(Sha256.hash(bytes(text + deadline)));
    }

    /** Takes one note for each line. */
    public static String ofCoinPayout(int account, List<CoinDraft> lines, List<RequestNote> notes) {
        MessageDigest digest = Sha256.newDigest();
        for (int line = 0; line < lines.size(); line++) {
            digest.update(bytes(noted(of(account, lines.get(line)), notes.get(line)) + "\n"));
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    public static String of(int account, AssetDraft draft) {
        String fields = String.join(
                "|",
                Integer.toString(account),
                text(draft.fee()),
                Objects.toString(draft.validUntilMillis(), LEFT_OUT),
                draft.memo());
        return of(draft.operations(), draft.validities(), fields);
    }

    public static String ofAssetPayout(int account, List<AssetOperation> lines) {
        return of(lines, Map.of(), Integer.toString(account));
    }

    private static String of(List<AssetOperation> operations, Map<AssetId, Validity> validities, String fields) {
        MessageDigest digest = Sha256.newDigest();
        // A sale keeps its hash whether or not the release that ordered it marks the shop.
        operations.stream()
                .map(ShopMark::plain)
                .gather(Gatherers.windowFixed(AssetBody.MAX_OPERATIONS))
                .forEachOrdered(some -> digest.update(OperationBytes.of(some)));
        for (Validity validity : new TreeMap<>(validities).values()) {
            digest.update(bytes(validity.months() + "|" + validity.days() + "|" + validity.monthEnd() + "|"));
        }
        return HexFormat.of().formatHex(digest.digest(bytes(fields)));
    }

    private static String text(@Nullable Amount amount) {
        return amount == null ? LEFT_OUT : Long.toString(amount.mon());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** The hash of a request with a note. Each attempt has a trace of its own, so that does not count. */
    public static String noted(String hash, RequestNote note) {
        if (note.reference() == null && note.metadata().isEmpty()) {
            return hash;
        }
        StringJoiner text = new StringJoiner("\0").add(hash).add(Objects.toString(note.reference(), ""));
        note.metadata().forEach((name, value) -> text.add(name).add(value));
        return HexFormat.of().formatHex(Sha256.hash(bytes(text.toString())));
    }
}
