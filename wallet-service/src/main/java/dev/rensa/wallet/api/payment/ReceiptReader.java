package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.receipt.ReceiptDocument;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedState;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Finds a node that still has the block of a payment. A receipt proves itself, so any node may give it. */
@Singleton
public class ReceiptReader {

    private final Nodes nodes;

    ReceiptReader(Nodes nodes) {
        this.nodes = nodes;
    }

    public ReceiptDocument of(Transfer transfer) {
        Transaction paid = transfer.transaction();
        if (transfer.state() != TransferState.FINAL || paid == null) {
            throw new ProblemException(
                    WalletProblem.NO_RECEIPT,
                    "only a final transfer has a receipt; this one is "
                            + transfer.state().code());
        }
        return of(paid.id());
    }

    ReceiptDocument of(ReceivedPayment payment) {
        if (payment.state() != ReceivedState.FINAL || payment.sender() == null || payment.isOfFormerChain()) {
            throw new ProblemException(
                    WalletProblem.NO_RECEIPT, "only a final transaction of the present chain has a receipt");
        }
        TransactionId paid = payment.transaction();
        return of(paid == null ? TransactionId.of(payment.id().toBytes()) : paid);
    }

    ReceiptDocument of(TransactionId id) {
        return nodes.ask(best -> {
            try {
                return best.receipt(id);
            } catch (NodeRefusalException e) {
                long base = best.status().snapshot().baseHeight();
                if (base <= 0 || !e.problem().code().equals(RejectionReason.NOT_FOUND.code())) {
                    throw new ProblemException(e.problem());
                }
                return nodes.usable().stream()
                        .flatMap(other -> ask(other, id).stream())
                        .findFirst()
                        .orElseThrow(() -> deleted(id, base));
            }
        });
    }

    private static Optional<ReceiptDocument> ask(Node node, TransactionId id) {
        try {
            return Optional.of(node.receipt(id));
        } catch (NodeRefusalException | NodeUnavailableException e) {
            return Optional.empty();
        }
    }

    private static ProblemException deleted(TransactionId id, long base) {
        return new ProblemException(
                WalletProblem.NO_RECEIPT,
                "the wallet's nodes lack the blocks up to " + base + ". Ask a node that keeps all blocks for "
                        + "/transactions/" + id.toHex() + "/receipt. A backup of the chain can fill such a node");
    }
}
