package dev.rensa.wallet.store.record;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import java.util.ArrayList;
import java.util.List;

/**
 * The bytes of {@code sent.history}. New steps are appended. The format never changes.
 *
 * <pre>
 * step = state and flags, version, cause's number, [time], [actor], [cause]
 * </pre>
 *
 * <p>The usual causes are derived from the row's nonce, transaction and block. An update that replaces one of these
 * three values must therefore write the whole history again.
 */
final class HistoryFormat {
    private static final List<TransferState> STATES = List.of(
            TransferState.REQUESTED,
            TransferState.RESERVED,
            TransferState.SIGNED,
            TransferState.SUBMITTED,
            TransferState.MINED,
            TransferState.FINAL,
            TransferState.FAILED,
            TransferState.REPLACED,
            TransferState.EXPIRED);

    private static final int STATE_BITS = 0x0f;

    /** Without this flag, a step has the time of the step before. */
    private static final int HAS_TIME = 0x10;

    /** Without this flag, the actor is the wallet. */
    private static final int HAS_ACTOR = 0x20;

    /** The number of a cause that is stored as text. */
    private static final int OWN_CAUSE = 0;

    private static final int EXPECTED_BYTES = 64;

    private HistoryFormat() {}

    /** Takes the transfer as its row will have it. */
    static byte[] encode(Transfer row, List<TransferEvent> steps) {
        ByteWriter out = new ByteWriter(EXPECTED_BYTES);
        TransferEvent previous = null;
        for (TransferEvent step : steps) {
            boolean hasTime = previous == null || previous.atMillis() != step.atMillis();
            boolean hasActor = !step.actor().equals(Transition.WALLET);
            int cause = usualCauses(row, step.state()).indexOf(step.cause()) + 1;
            out.writeU8(STATES.indexOf(step.state()) | (hasTime ? HAS_TIME : 0) | (hasActor ? HAS_ACTOR : 0));
            Fields.writeNumber(out, step.version());
            out.writeU8(cause);
            if (hasTime) {
                Fields.writeNumber(out, step.atMillis());
            }
            if (hasActor) {
                Fields.writeText(out, step.actor());
            }
            if (cause == OWN_CAUSE) {
                Fields.writeText(out, step.cause());
            }
            previous = step;
        }
        return out.toBytes();
    }

    static List<TransferEvent> decode(Transfer row, byte[] history) {
        List<TransferEvent> steps = new ArrayList<>();
        ByteReader in = new ByteReader(history);
        while (in.remaining() > 0) {
            int head = in.readU8();
            TransferState state = STATES.get(head & STATE_BITS);
            int version = Fields.readInt(in);
            int cause = in.readU8();
            steps.add(new TransferEvent(
                    row.id(),
                    version,
                    (head & HAS_TIME) == 0 ? steps.getLast().atMillis() : Fields.readNumber(in),
                    state,
                    (head & HAS_ACTOR) == 0 ? Transition.WALLET : Fields.readText(in),
                    cause == OWN_CAUSE
                            ? Fields.readText(in)
                            : usualCauses(row, state).get(cause - 1)));
        }
        return List.copyOf(steps);
    }

    /** These sentences are part of the format. If the wallet words a cause differently, it only needs more space. */
    private static List<String> usualCauses(Transfer row, TransferState state) {
        Transaction transaction = row.transaction();
        FollowedBlock block = row.minedIn();
        return switch (state) {
            case REQUESTED -> List.of("accepted");
            case RESERVED -> List.of("assigned nonce " + row.nonce());
            case SIGNED ->
                transaction == null
                        ? List.of()
                        : List.of("signed as " + transaction.id().toHex());
            case SUBMITTED -> List.of("accepted by 1 node", "accepted by 2 nodes", "accepted by 3 nodes");
            case MINED ->
                block == null
                        ? List.of()
                        : List.of("mined at height " + block.height() + " in block "
                                + block.hash().toHex());
            case FINAL -> List.of("1 confirmation", "6 confirmations");
            case FAILED, REPLACED, EXPIRED -> List.of();
        };
    }
}
