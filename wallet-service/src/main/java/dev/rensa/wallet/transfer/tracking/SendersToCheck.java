package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.writer.OpenTransfers;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;

/**
 * The senders of one pass of {@link StalledTransferCheck}. A sender leaves when new blocks have ended the transfers
 * that it had at the start. In a busy shop that is true of nearly all, and checking them would delay the next blocks.
 * Not thread-safe.
 */
final class SendersToCheck {

    private record Start(List<PublicKey> senders, Set<TransferId> transfers) {}

    private final TransferWriter writer;
    private final BlockHash network;
    private final Set<TransferId> transfers;
    private final Queue<PublicKey> left;
    private final List<PublicKey> taken = new ArrayList<>();
    private long height;

    SendersToCheck(
            TransferWriter writer, BlockHash network, long height, Function<OpenTransfers, List<PublicKey>> choice) {
        Start start = writer.call(network, state -> {
            List<PublicKey> senders = choice.apply(state.open());
            return new Start(senders, senders.size() > 1 ? state.open().ids() : Set.of());
        });
        this.writer = writer;
        this.network = network;
        this.height = height;
        this.transfers = start.transfers();
        this.left = new ArrayDeque<>(start.senders());
    }

    /** Takes the height up to which the wallet has followed the chain now. */
    boolean hasNext(long followedHeight) {
        if (followedHeight != height && !taken.isEmpty() && !left.isEmpty()) {
            height = followedHeight;
            left.retainAll(writer.call(network, state -> state.open().sendersBusySince(transfers)));
        }
        return !left.isEmpty();
    }

    PublicKey next() {
        taken.add(left.remove());
        return taken.getLast();
    }

    /** Those that {@link #next} has returned. */
    List<PublicKey> taken() {
        return List.copyOf(taken);
    }
}
