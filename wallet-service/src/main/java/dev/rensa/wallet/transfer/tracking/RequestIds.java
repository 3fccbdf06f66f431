package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.received.HoldIncome;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.writer.OpenTransfers;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Names the requests behind the received payments of some blocks. After a restore of the ledger another transaction can
 * pay the same request, and the payment then has another id. The name cannot replace that id, because a database that
 * has gone back sees a payment before the client repeats its request. The derivation must never change.
 */
final class RequestIds {
    private static final String TAG = "rensa/received-request";
    private static final int BYTES = 16;

    private final List<ReceivedPayment> payments;
    private final Map<BlockHash, Block> blocks;
    private final Map<TransactionId, Transfer.Request> stored;
    private final long resets;

    /**
     * Reads from the store, so that the writer thread need not.
     *
     * @param notOpenHere the transactions of the blocks that another replica may have sent
     */
    RequestIds(
            BlockHash network,
            List<Block> blocks,
            List<ReceivedPayment> payments,
            List<Transaction> notOpenHere,
            ChainStore store) {
        this.payments = payments;
        this.blocks = blocks.stream().collect(Collectors.toMap(Block::hash, block -> block));
        this.resets = payments.isEmpty() ? 0 : store.resets(network);
        Set<TransactionId> paying = payments.stream()
                .flatMap(each -> transactionOf(each).stream())
                .map(Transaction::id)
                .collect(Collectors.toSet());
        List<Transaction> wanted =
                notOpenHere.stream().filter(each -> paying.contains(each.id())).toList();
        this.stored = wanted.isEmpty() ? Map.of() : store.requestsOf(network, wanted);
    }

    /** The payments with the names of their requests. Call it on the writer thread, while their transfers are open. */
    List<ReceivedPayment> named(OpenTransfers open) {
        return payments.stream()
                .map(payment -> transactionOf(payment)
                        .map(Transaction::id)
                        .map(id -> open.find(id).map(Transfer::request).orElse(stored.get(id)))
                        .filter(request -> request.mark() != null)
                        .map(request -> payment.requestedAs(name(request, payment)))
                        .orElse(payment))
                .toList();
    }

    private Optional<Transaction> transactionOf(ReceivedPayment payment) {
        return Optional.ofNullable(blocks.get(payment.block()))
                .filter(_ -> payment.position() != ReceivedPayment.REWARD_POSITION)
                .map(block -> block.transactions().get(payment.position()));
    }

    private String name(Transfer.Request request, ReceivedPayment payment) {
        String text = String.join(
                "\n",
                payment.network().toHex(),
                Long.toString(resets),
                Objects.requireNonNull(request.mark()).toHex(),
                request.hash(),
                payment.recipient().toHex());
        HoldIncome from = payment.fromHold();
        if (from != null && !payment.hasPrice()) {
            // One request can take several holds.
            text += "\n" + from.hold().toHex();
        }
        return HexFormat.of().formatHex(Sha256.taggedHash(TAG, text.getBytes(StandardCharsets.UTF_8)), 0, BYTES);
    }
}
