package dev.rensa.protocol.transaction;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import java.util.List;

/**
 * One step of an {@link AssetTransaction}. It names its lot, so its effects follow without a state. Amounts are in the
 * asset's smallest unit, and at least 1.
 */
public sealed interface AssetOperation
        permits AssetOperation.Movement,
                AssetOperation.Define,
                AssetOperation.SetStanding,
                AssetOperation.HandOver,
                AssetOperation.Clear,
                AssetOperation.Certify,
                AssetOperation.Appoint,
                HoldOperation {

    /** Bytes of the largest operation, a definition with the longest memo. */
    int MAX_BYTES = 1 + AssetDefinition.MAX_BYTES + Short.BYTES + Memo.MAX_BYTES;

    OperationKind kind();

    AssetId asset();

    /** The assets that it names. Only an operation on a hold can name none, or two. */
    default List<AssetId> assets() {
        return List.of(asset());
    }

    /** At most 256 bytes of UTF-8. */
    String memo();

    /**
     * Length of the canonical bytes.
     *
     * @throws MalformedException if the memo is too long
     */
    default int size() {
        ByteWriter writer = new ByteWriter(MAX_BYTES);
        OperationCodec.write(writer, this);
        return writer.length();
    }

    /** An operation that creates, moves or destroys an amount. */
    sealed interface Movement extends AssetOperation {

        Day lastDay();

        long amount();
    }

    /** A movement that undoes an earlier one. It counts on its own day, so a closed period never changes. */
    sealed interface Reversal extends Movement {

        /** The {@link #sale} of a reversal that names none. */
        TransactionId NO_SALE = TransactionId.ZERO;

        /** The transaction that is undone. The state has no entry per sale, so no rule checks it. */
        TransactionId sale();
    }

    /** Creates an asset. The sender must be its creator, and becomes its issuer. */
    record Define(AssetDefinition definition, String memo) implements AssetOperation {
        @Override
        public OperationKind kind() {
            return OperationKind.DEFINE;
        }

        @Override
        public AssetId asset() {
            return definition.id();
        }
    }

    /** The issuer adds to a lot of the recipient. */
    record Issue(AssetId asset, PublicKey recipient, Day lastDay, long amount, String memo) implements Movement {
        @Override
        public OperationKind kind() {
            return OperationKind.ISSUE;
        }
    }

    /** The sender moves an amount from its lot to the recipient's lot with the same last day. */
    record Send(AssetId asset, PublicKey recipient, Day lastDay, long amount, String memo) implements Movement {
        @Override
        public OperationKind kind() {
            return OperationKind.TRANSFER;
        }
    }

    /** The sender destroys an amount of its lot, and names the shop that accepted it. */
    record Redeem(AssetId asset, PublicKey shop, Day lastDay, long amount, String memo) implements Movement {
        @Override
        public OperationKind kind() {
            return OperationKind.REDEEM;
        }
    }

    /**
     * The issuer changes the standing of an account.
     *
     * @param kind {@code ADMIT}, {@code FREEZE} or {@code UNFREEZE}
     */
    record SetStanding(OperationKind kind, AssetId asset, PublicKey account, String memo) implements AssetOperation {
        public SetStanding {
            if (kind != OperationKind.ADMIT && kind != OperationKind.FREEZE && kind != OperationKind.UNFREEZE) {
                throw new IllegalArgumentException(kind + " does not change a standing");
            }
        }
    }

    /** The issuer moves an amount from a holder's lot to the recipient's lot with the same last day. */
    record Reclaim(AssetId asset, PublicKey holder, PublicKey recipient, Day lastDay, long amount, String memo)
            implements Movement {
        @Override
        public OperationKind kind() {
            return OperationKind.RECLAIM;
        }
    }

    /** The issuer or the guardian names a new issuer. */
    record HandOver(AssetId asset, PublicKey issuer, String memo) implements AssetOperation {
        @Override
        public OperationKind kind() {
            return OperationKind.HAND_OVER;
        }
    }

    /** Anyone deletes an expired lot. No total changes. */
    record Clear(AssetId asset, PublicKey holder, Day lastDay, String memo) implements AssetOperation {
        @Override
        public OperationKind kind() {
            return OperationKind.CLEAR;
        }
    }

    /** Anyone states the totals at the end of a past day. The operation is valid only if they are true. */
    record Certify(AssetId asset, Day day, AssetTotals totals, String memo) implements AssetOperation {
        @Override
        public OperationKind kind() {
            return OperationKind.CERTIFY;
        }
    }

    /** The issuer undoes a redemption at a shop, and adds the amount to a lot of the recipient. */
    record Refund(
            AssetId asset,
            PublicKey recipient,
            PublicKey shop,
            TransactionId sale,
            Day lastDay,
            long amount,
            String memo)
            implements Reversal {
        @Override
        public OperationKind kind() {
            return OperationKind.REFUND;
        }
    }

    /** The issuer undoes an issue, and destroys an amount of a holder's lot. */
    record Revoke(AssetId asset, PublicKey holder, TransactionId sale, Day lastDay, long amount, String memo)
            implements Reversal {
        @Override
        public OperationKind kind() {
            return OperationKind.REVOKE;
        }
    }

    /**
     * The guardian names its successor, or the issuer names the first one.
     *
     * @param guardian {@link PublicKey#ZERO} for none
     */
    record Appoint(AssetId asset, PublicKey guardian, String memo) implements AssetOperation {
        @Override
        public OperationKind kind() {
            return OperationKind.APPOINT;
        }
    }
}
