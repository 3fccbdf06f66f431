package dev.rensa.wallet.transfer;

import dev.rensa.wallet.received.ReceivedState;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The type of an event: its subject and the new state. */
public enum NoticeType {
    TRANSFER_REQUESTED,
    TRANSFER_RESERVED,
    TRANSFER_SIGNED,
    TRANSFER_SUBMITTED,
    TRANSFER_MINED,
    TRANSFER_FINAL,
    TRANSFER_FAILED,
    TRANSFER_REPLACED,
    TRANSFER_EXPIRED,
    RECEIVED_MINED,
    RECEIVED_FINAL,
    RECEIVED_ORPHANED,

    /** The chain has transactions of paying accounts that the database does not know. */
    CHAIN_AHEAD,

    /** The chain lost final blocks. */
    CHAIN_BEHIND,
    ASSET_TRANSFER_REQUESTED,
    ASSET_TRANSFER_RESERVED,
    ASSET_TRANSFER_SIGNED,
    ASSET_TRANSFER_SUBMITTED,
    ASSET_TRANSFER_MINED,
    ASSET_TRANSFER_FINAL,
    ASSET_TRANSFER_FAILED,
    ASSET_TRANSFER_REPLACED,
    ASSET_TRANSFER_EXPIRED,
    ASSET_RECEIVED_MINED,
    ASSET_RECEIVED_FINAL,
    ASSET_RECEIVED_ORPHANED,
    /** A balance has changed in a final block, or by an expiry. */
    ENTRY_FINAL,
    /** The ledger has lost an entry that was announced. */
    ENTRY_REVERSED,
    PROPOSAL_PROPOSED,
    PROPOSAL_SIGNED,
    PROPOSAL_DECLINED,
    PROPOSAL_ENDED,
    /** The ledger has lost the transaction that had ended a proposal. */
    PROPOSAL_REOPENED;

    private static final String ASSET = "ASSET_";
    private static final String TRANSFER = "TRANSFER_";
    private static final String RECEIVED = "RECEIVED_";

    public static NoticeType of(TransferState state, boolean ofAssets) {
        return valueOf((ofAssets ? ASSET : "") + TRANSFER + state.name());
    }

    public static NoticeType of(ReceivedState state, boolean ofAssets) {
        return valueOf((ofAssets ? ASSET : "") + RECEIVED + state.name());
    }

    public boolean isOfAssets() {
        return name().startsWith(ASSET);
    }

    /** The part of the code before the state, such as {@code asset-transfer}. */
    public String subject() {
        return code().substring(0, code().indexOf('.'));
    }

    /** The name in API and database, such as {@code transfer.final}. */
    public String code() {
        return name().replace(ASSET, "asset-").toLowerCase(Locale.ROOT).replace('_', '.');
    }

    /** The types that a name means: one, or with a subject all of its types; none if unknown. */
    public static Set<NoticeType> named(String name) {
        Set<NoticeType> named = EnumSet.noneOf(NoticeType.class);
        for (NoticeType type : values()) {
            if (type.code().equals(name) || type.code().startsWith(name + ".")) {
                named.add(type);
            }
        }
        return named;
    }
}
