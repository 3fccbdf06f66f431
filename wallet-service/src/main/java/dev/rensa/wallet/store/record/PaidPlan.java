package dev.rensa.wallet.store.record;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.wallet.asset.Obstacle;
import dev.rensa.wallet.asset.OperationBytes;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the events {@code mined} and {@code final} of a transfer of assets show of its transaction.
 *
 * <p>A transfer that loses its block can be signed again, with other lots or other lines. Its earlier events must not
 * change, so the column {@code sent.former_plans} then gets an entry. The format never changes.
 *
 * <pre>
 * entry = last version that had the plan, obstacles, whether it has operations, [operations]
 * </pre>
 *
 * @param operations none if the transaction only uses up the nonce
 */
public record PaidPlan(List<AssetOperation> operations, List<Obstacle> obstacles) {
    private static final int EXPECTED_BYTES = 512;

    static PaidPlan of(Transfer transfer) {
        return transfer.transaction() instanceof AssetTransaction paid
                ? new PaidPlan(paid.operations(), transfer.signing().obstacles())
                : new PaidPlan(List.of(), List.of());
    }

    /** The plan that a transfer had at a version. Takes the column {@code former_plans}. */
    public static PaidPlan at(int version, Transfer transfer, byte @Nullable [] formerPlans) {
        ByteReader in = new ByteReader(formerPlans == null ? new byte[0] : formerPlans);
        while (in.remaining() > 0) {
            int lastVersion = Fields.readInt(in);
            String obstacles = Fields.readText(in);
            List<AssetOperation> operations =
                    in.readFlag() ? OperationBytes.read(new ByteReader(Fields.readBytes(in))) : List.of();
            if (version <= lastVersion) {
                return new PaidPlan(operations, AssetColumns.obstacles(obstacles.isEmpty() ? null : obstacles));
            }
        }
        return of(transfer);
    }

    /** The entry that a change needs; empty if no earlier event would change. */
    static Optional<byte[]> entryBefore(StoredTransfer before, Transfer after) {
        PaidPlan plan = of(before.transfer());
        if (before.history().stream().noneMatch(step -> isShownIn(step.state())) || plan.equals(of(after))) {
            return Optional.empty();
        }
        ByteWriter out = new ByteWriter(EXPECTED_BYTES);
        Fields.writeNumber(out, before.transfer().version());
        Fields.writeText(out, Objects.requireNonNullElse(AssetColumns.encode(plan.obstacles), ""));
        out.writeFlag(!plan.operations.isEmpty());
        if (!plan.operations.isEmpty()) {
            Fields.writeBytes(out, OperationBytes.of(plan.operations));
        }
        return Optional.of(out.toBytes());
    }

    /** Whether the event of a state shows the plan. */
    public static boolean isShownIn(TransferState state) {
        return state == TransferState.MINED || state == TransferState.FINAL;
    }
}
