package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.entry.Entry;
import dev.rensa.wallet.key.WalletId;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Announces a final entry, or that the ledger has lost it.
 *
 * @param request the transfer that has caused it, if this service has signed it
 * @param isReversal whether the entry is gone
 */
public record EntryNotice(
        long sequence,
        BlockHash network,
        Entry entry,
        @Nullable Request request,
        boolean isReversal) implements Notice {

    /**
     * A transfer of the paying wallet. Only callers who may read that wallet may see it.
     *
     * @param transfer null if only a note is shown
     */
    public record Request(@Nullable TransferId transfer, WalletId wallet, RequestNote note) {}

    /** The entries of a block have one time, so their stamps also depend on their ids. */
    public static long stamp(String id, long atMillis) {
        return atMillis + HexFormat.fromHexDigits(id, 0, 6);
    }

    /** An administrator has chosen the receiver of a webhook. That of the payee gets the payer's reference, and no more. */
    public EntryNotice forWebhookOf(@Nullable WalletId wallet) {
        if (wallet == null || request == null || wallet.equals(request.wallet())) {
            return this;
        }
        boolean isPaid = entry.posting().amount() + entry.posting().held() > 0;
        RequestNote reference = new RequestNote(request.note().reference(), Map.of(), null);
        Request shown = isPaid ? new Request(null, request.wallet(), reference) : null;
        return new EntryNotice(sequence, network, entry, shown, isReversal);
    }

    @Override
    public long stamp() {
        return stamp(entry.id(), entry.atMillis());
    }

    @Override
    public NoticeType type() {
        return isReversal ? NoticeType.ENTRY_REVERSED : NoticeType.ENTRY_FINAL;
    }

    @Override
    public long atMillis() {
        return entry.atMillis();
    }

    @Override
    public @Nullable String traceId() {
        return request == null ? null : request.note().traceId();
    }

    @Override
    public String name() {
        return isReversal ? entry.id() + "-reversed" : entry.id();
    }
}
