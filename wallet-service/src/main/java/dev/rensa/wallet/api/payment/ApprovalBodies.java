package dev.rensa.wallet.api.payment;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.rensa.protocol.address.Address;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.transfer.TransferRequest;
import jakarta.inject.Singleton;

/** Writes and reads the JSON in which an approval stores its request. Thread-safe. */
@Singleton
final class ApprovalBodies {

    private final Nodes nodes;
    private final ObjectMapper json;

    ApprovalBodies(Nodes nodes, ObjectMapper json) {
        this.nodes = nodes;
        this.json = json;
    }

    /** Returns the request that an approval stores. */
    PaymentBodies.NewTransfer read(Approval approval) {
        try {
            return json.readValue(approval.request(), PaymentBodies.NewTransfer.class);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the request of approval " + approval.id() + " cannot be read", e);
        }
    }

    /** Returns a request in the form that an approval stores. */
    String ofCoins(PaymentBodies.NewTransfer body) {
        try {
            return json.writeValueAsString(PaymentBodies.NewTransfer.released(
                    body.recipient(),
                    body.amount(),
                    body.coins(),
                    body.fee(),
                    body.urgency(),
                    body.memo(),
                    body.validUntil(),
                    body.account()));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("could not serialise the request", e);
        }
    }

    /**
     * What an approval stores beside its operations: the account, the fee and the memo. It has the form of 0 coins to
     * the sender itself, which a release without assets can read and will not pay.
     */
    String ofAssets(TransferRequest request) {
        return ofCoins(PaymentBodies.NewTransfer.released(
                new Address(
                                nodes.requireNetwork().addressPrefix(),
                                request.from().key())
                        .toString(),
                null,
                TextNode.valueOf("0"),
                LongNode.valueOf(request.order().fee().mon()),
                null,
                request.order().memo(),
                null,
                IntNode.valueOf(request.from().index())));
    }
}
