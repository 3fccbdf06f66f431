package dev.rensa.wallet.store.record;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferNotice;
import dev.rensa.wallet.transfer.Transition;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the events of a transfer show beside its history: the reason of a step, and the transaction that has paid. A later
 * step replaces both in the row, so two columns keep them. Few transfers need either. The formats never change.
 *
 * <pre>
 * step_reasons    = (version, reason's code)*
 * former_payments = (last version that had the transaction, its id, its fee)*
 * </pre>
 */
public final class StepFacts {
    private static final int EXPECTED_BYTES = 48;

    private StepFacts() {}

    /** Notes the reasons of the steps that have one. Their rows must exist. */
    public static void writeReasons(Sql sql, Dialect dialect, List<Transition> steps) throws SQLException {
        List<Transfer> explained = steps.stream()
                .map(Transition::after)
                .filter(each -> each.reasonCode() != null)
                .toList();
        if (!explained.isEmpty()) {
            sql.batch(append("step_reasons", dialect), explained, transfer -> {
                ByteWriter out = new ByteWriter(EXPECTED_BYTES);
                Fields.writeNumber(out, transfer.version());
                Fields.writeText(out, Objects.requireNonNull(transfer.reasonCode()));
                return Sql.values(out.toBytes(), TransferRows.key(transfer.id()));
            });
        }
    }

    /** The reason of a step. Takes the column {@code step_reasons}, which earlier releases have left empty. */
    public static @Nullable String reasonAt(int version, Transfer transfer, byte @Nullable [] reasons) {
        ByteReader in = new ByteReader(reasons == null ? new byte[0] : reasons);
        while (in.remaining() > 0) {
            int noted = Fields.readInt(in);
            String code = Fields.readText(in);
            if (noted == version) {
                return code;
            }
        }
        return version == transfer.version() ? transfer.reasonCode() : null;
    }

    /** The transaction that a transfer had at a version. Takes the column {@code former_payments}. */
    public static TransferNotice.@Nullable Paid paidAt(int version, Transfer transfer, byte @Nullable [] former) {
        ByteReader in = new ByteReader(former == null ? new byte[0] : former);
        while (in.remaining() > 0) {
            int lastVersion = Fields.readInt(in);
            TransferNotice.Paid paid =
                    new TransferNotice.Paid(TransactionId.of(Fields.readHash(in)), Amount.ofMon(Fields.readNumber(in)));
            if (version <= lastVersion) {
                return paid;
            }
        }
        Transaction current = transfer.transaction();
        return current == null ? null : new TransferNotice.Paid(current.id(), current.fee());
    }

    /** The entry of {@code former_payments} that a change needs; empty if no earlier event would change. */
    static Optional<byte[]> paymentBefore(StoredTransfer before, Transfer after) {
        Transaction paid = before.transfer().transaction();
        if (paid == null
                || paid.equals(after.transaction())
                || before.history().stream().noneMatch(step -> PaidPlan.isShownIn(step.state()))) {
            return Optional.empty();
        }
        ByteWriter out = new ByteWriter(EXPECTED_BYTES);
        Fields.writeNumber(out, before.transfer().version());
        Fields.writeNumber(out.writeFixed(paid.id()), paid.fee().mon());
        return Optional.of(out.toBytes());
    }

    /** The statement that appends to a column. Its parameters are the entry and the transfer's id. */
    static String append(String column, Dialect dialect) {
        return "UPDATE sent SET " + column + " = " + dialect.appendBytes("COALESCE(" + column + ", unhex(''))")
                + " WHERE id = ?";
    }
}
