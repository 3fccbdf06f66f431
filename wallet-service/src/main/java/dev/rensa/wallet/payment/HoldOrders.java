package dev.rensa.wallet.payment;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Holds;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.ApprovalOperations;
import dev.rensa.wallet.policy.ApprovalStore;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.transfer.Counterparties;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.writer.PaidRequests;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prepares operations on holds. They then take the path of every other request for assets. Thread-safe. */
@Singleton
public final class HoldOrders {

    private final Nodes nodes;
    private final Holds holds;
    private final Assets assets;
    private final AssetPreparer preparer;
    private final TransferStore transfers;
    private final ApprovalStore approvals;
    private final PaidRequests paid;

    HoldOrders(
            Nodes nodes,
            Holds holds,
            Assets assets,
            AssetPreparer preparer,
            TransferStore transfers,
            ApprovalStore approvals,
            PaidRequests paid) {
        this.nodes = nodes;
        this.holds = holds;
        this.assets = assets;
        this.preparer = preparer;
        this.transfers = transfers;
        this.approvals = approvals;
        this.paid = paid;
    }

    /** Refuses if the network's rules have no holds. */
    public void requireRules() {
        preparer.requireRules(OperationKind.HOLD);
    }

    public PreparedTransfer prepare(
            Account from, HoldOperation operation, @Nullable Amount fee, @Nullable String key, String actor) {
        return preparer.transfer(from, draft(operation, fee), key, actor);
    }

    /** The hash that {@link #prepare} gives the request. */
    public String hash(Account from, HoldOperation operation, @Nullable Amount fee) {
        return RequestHashes.of(from.index(), draft(operation, fee));
    }

    private AssetDraft draft(HoldOperation operation, @Nullable Amount fee) {
        Map<AssetId, AssetDefinition> definitions =
                operation.assets().stream().collect(Collectors.toMap(Function.identity(), assets::definition));
        // A stranger may have written the memo.
        String memo = ReceivedPayment.storable(operation.memo());
        return new AssetDraft(List.of(operation), definitions, Map.of(), memo, fee, null);
    }

    /**
     * The terms of the hold that a take or a release names. The first request with this idempotency key may have ended the
     * hold, and its repetition must still get the first answer. So the terms are looked up in this order:
     *
     * <ol>
     *   <li>in the transfer or the approval with the key,
     *   <li>at a node, while the hold is open,
     *   <li>with the key again, because a concurrent attempt may just have ended the hold,
     *   <li>in the transactions that the database has lost.
     * </ol>
     *
     * @throws ProblemException {@code unknown-hold}, if this request has not ended the hold and cannot end it
     */
    public HoldTerms termsFor(Account from, Hash id, @Nullable String key) {
        return Optional.ofNullable(key)
                .flatMap(it -> stored(from, id, it))
                .or(() -> holds.find(id))
                .or(() -> key == null ? Optional.empty() : stored(from, id, key).or(() -> forgotten(from, id, key)))
                .or(() -> atCurrentNode(id))
                .orElseThrow(() -> new ProblemException(
                        RejectionReason.UNKNOWN_HOLD,
                        "hold " + id + " is not open: it was taken, released or never placed"));
    }

    /** The wallet may have announced the hold from a block that the best node lacks. */
    private Optional<HoldTerms> atCurrentNode(Hash id) {
        long followed = nodes.trackedBlocks().latestHeight();
        if (nodes.ask(Node::status).height() < followed) {
            throw new NodeUnavailableException("the best node does not have block " + followed + " yet");
        }
        return holds.find(id);
    }

    private Optional<HoldTerms> stored(Account from, Hash id, String key) {
        BlockHash network = nodes.requireNetwork().hash();
        Stream<OperationList> ofTransfer =
                transfers.findByIdempotencyKeys(network, from.wallet(), List.of(key)).stream()
                        .flatMap(each ->
                                each.order() instanceof Order.Assets it ? Stream.of(it.operations()) : Stream.empty());
        Stream<OperationList> ofApproval = approvals
                .findByIdempotencyKey(network.toHex(), from.wallet().value(), key)
                .map(Approval::operations)
                .map(ApprovalOperations::list)
                .stream();
        return termsIn(Stream.concat(ofTransfer, ofApproval).flatMap(list -> list.requested().stream()), id);
    }

    /** The nonce is read after the hold, so it shows the transaction that has ended the hold. */
    private Optional<HoldTerms> forgotten(Account from, Hash id, String key) {
        Network network = nodes.requireNetwork();
        AccountView view = nodes.ask(node -> node.account(new Address(network.addressPrefix(), from.key()).toString()));
        Stream<AssetOperation> operations =
                paid.forgotten(network.hash(), from.key(), Counterparties.ofEnded(id), view).stream()
                        .flatMap(each ->
                                each instanceof AssetTransaction it ? it.operations().stream() : Stream.empty());
        // A repetition at the same time may have given that transaction its transfer.
        return termsIn(operations, id).or(() -> stored(from, id, key));
    }

    private static Optional<HoldTerms> termsIn(Stream<AssetOperation> operations, Hash id) {
        return operations
                .flatMap(each -> each instanceof HoldOperation it ? Stream.of(it.terms()) : Stream.empty())
                .filter(terms -> terms.id().equals(id))
                .findFirst();
    }
}
