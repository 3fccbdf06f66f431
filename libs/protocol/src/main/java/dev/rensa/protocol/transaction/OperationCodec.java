package dev.rensa.protocol.transaction;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation.Appoint;
import dev.rensa.protocol.transaction.AssetOperation.Certify;
import dev.rensa.protocol.transaction.AssetOperation.Clear;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.HandOver;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.verdict.RejectionReason;

/** The canonical bytes of an operation: its kind, its fields in the order of the record, and its memo. The memo of a hold is part of its terms. */
final class OperationCodec {

    private OperationCodec() {}

    static AssetOperation read(ByteReader in) {
        OperationKind kind = OperationKind.ofNumber(in.readU8());
        return switch (kind) {
            case DEFINE -> new Define(AssetDefinition.read(in), Memo.read(in));
            case ISSUE -> new Issue(AssetId.read(in), key(in), Day.read(in), amount(in), Memo.read(in));
            case TRANSFER -> new Send(AssetId.read(in), key(in), Day.read(in), amount(in), Memo.read(in));
            case REDEEM -> new Redeem(AssetId.read(in), key(in), Day.read(in), amount(in), Memo.read(in));
            case ADMIT, FREEZE, UNFREEZE -> new SetStanding(kind, AssetId.read(in), key(in), Memo.read(in));
            case RECLAIM -> new Reclaim(AssetId.read(in), key(in), key(in), Day.read(in), amount(in), Memo.read(in));
            case HAND_OVER -> new HandOver(AssetId.read(in), key(in), Memo.read(in));
            case CLEAR -> new Clear(AssetId.read(in), key(in), Day.read(in), Memo.read(in));
            case CERTIFY -> new Certify(AssetId.read(in), Day.read(in), AssetTotals.read(in), Memo.read(in));
            case REFUND ->
                new Refund(AssetId.read(in), key(in), key(in), sale(in), Day.read(in), amount(in), Memo.read(in));
            case REVOKE -> new Revoke(AssetId.read(in), key(in), sale(in), Day.read(in), amount(in), Memo.read(in));
            case APPOINT -> new Appoint(AssetId.read(in), key(in), Memo.read(in));
            case HOLD -> new HoldOperation.Place(HoldTerms.read(in));
            case TAKE -> new HoldOperation.Take(HoldTerms.read(in), in.readU63());
            case RELEASE -> new HoldOperation.Release(HoldTerms.read(in));
        };
    }

    private static PublicKey key(ByteReader in) {
        return in.readFixed(PublicKey.LENGTH, PublicKey::of);
    }

    private static TransactionId sale(ByteReader in) {
        return in.readFixed(TransactionId.LENGTH, TransactionId::of);
    }

    /** R-A2: an amount is positive. */
    private static long amount(ByteReader in) {
        long amount = in.readU63();
        if (amount == 0) {
            throw new MalformedException(RejectionReason.AMOUNT_NOT_POSITIVE, "the amount must be at least 1 unit");
        }
        return amount;
    }

    static void write(ByteWriter out, AssetOperation operation) {
        out.writeU8(operation.kind().number());
        switch (operation) {
            case Define it -> it.definition().write(out);
            case Issue it -> writeLot(out.writeFixed(it.asset()).writeFixed(it.recipient()), it);
            case Send it -> writeLot(out.writeFixed(it.asset()).writeFixed(it.recipient()), it);
            case Redeem it -> writeLot(out.writeFixed(it.asset()).writeFixed(it.shop()), it);
            case SetStanding it -> out.writeFixed(it.asset()).writeFixed(it.account());
            case Reclaim it ->
                writeLot(out.writeFixed(it.asset()).writeFixed(it.holder()).writeFixed(it.recipient()), it);
            case HandOver it -> out.writeFixed(it.asset()).writeFixed(it.issuer());
            case Clear it -> it.lastDay().write(out.writeFixed(it.asset()).writeFixed(it.holder()));
            case Certify it -> {
                it.day().write(out.writeFixed(it.asset()));
                it.totals().write(out);
            }
            case Refund it -> {
                out.writeFixed(it.asset()).writeFixed(it.recipient()).writeFixed(it.shop());
                writeLot(out.writeFixed(it.sale()), it);
            }
            case Revoke it ->
                writeLot(out.writeFixed(it.asset()).writeFixed(it.holder()).writeFixed(it.sale()), it);
            case Appoint it -> out.writeFixed(it.asset()).writeFixed(it.guardian());
            case HoldOperation.Take it -> {
                it.terms().write(out);
                out.writeU63(it.amount());
            }
            case HoldOperation it -> it.terms().write(out);
        }
        if (!(operation instanceof HoldOperation)) {
            out.writeSized16(Memo.encode(operation.memo()));
        }
    }

    private static void writeLot(ByteWriter out, Movement movement) {
        movement.lastDay().write(out);
        out.writeU63(movement.amount());
    }
}
