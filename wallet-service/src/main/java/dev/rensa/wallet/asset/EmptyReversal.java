package dev.rensa.wallet.asset;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.OperationKind;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Records in the ledger that an issue is undone although no points move. A revocation needs an amount, so this admits the
 * account of zero bytes instead. Only the issuer can do that, and nobody has that account's key.
 *
 * @param sale the transaction of the issue
 */
public record EmptyReversal(AssetId asset, PublicKey holder, TransactionId sale) {

    /** Memos on the chain begin like this, so it must never change. */
    private static final Pattern FIRST_WORD = Pattern.compile("([0-9a-f]{64}):([0-9a-f]{64}) ");

    /** Takes the rest of the memo. */
    public AssetOperation operation(String details) {
        String memo = holder.toHex() + ":" + sale.toHex() + " " + details;
        return new SetStanding(OperationKind.ADMIT, asset, PublicKey.ZERO, memo);
    }

    public static Optional<EmptyReversal> in(AssetOperation operation) {
        if (!(operation instanceof SetStanding it && it.account().equals(PublicKey.ZERO))) {
            return Optional.empty();
        }
        return Optional.of(FIRST_WORD.matcher(it.memo()))
                .filter(Matcher::lookingAt)
                .map(word -> new EmptyReversal(
                        it.asset(), PublicKey.fromHex(word.group(1)), TransactionId.fromHex(word.group(2))));
    }
}
