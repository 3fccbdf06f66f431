package dev.rensa.wallet.joint;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.asset.OperationBytes;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Network;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What follows from the bytes of a draft alone. */
public final class Drafts {

    private Drafts() {}

    /** The cancellation that declines a draft. Every member computes the same one (protocol-joint.md, section 7). */
    public static JointDraft declining(JointDraft draft, Network network) {
        AssetBody empty = AssetBody.of(draft.blank().networkId(), draft.sender(), draft.nonce(), List.of());
        return JointDraft.of(empty.withFee(network.minimumFee()), draft.policy());
    }

    public static List<AssetOperation> operations(JointDraft draft) {
        return draft.blank() instanceof AssetTransaction assets ? assets.operations() : List.of();
    }

    /** The one payment that operations make from several lots; empty if they do anything else. */
    static Optional<Send> payment(List<AssetOperation> operations) {
        List<Send> parts = operations.stream()
                .filter(Send.class::isInstance)
                .map(Send.class::cast)
                .toList();
        long others = operations.stream()
                .filter(each -> !(each instanceof Send || each instanceof AssetOperation.Clear))
                .count();
        BigInteger sum =
                parts.stream().map(part -> BigInteger.valueOf(part.amount())).reduce(BigInteger.ZERO, BigInteger::add);
        if (others > 0 || sum.bitLength() >= Long.SIZE) {
            return Optional.empty();
        }
        List<Send> whole = parts.stream()
                .map(part ->
                        new Send(part.asset(), part.recipient(), Placeholders.NO_LOT, sum.longValue(), part.memo()))
                .distinct()
                .toList();
        return whole.size() == 1 ? Optional.of(whole.getFirst()) : Optional.empty();
    }

    /** A hash of what a draft does, without its nonce, fee, deadline and lots. */
    static Hash terms(JointDraft draft) {
        ByteWriter terms = new ByteWriter(draft.blank().size());
        if (draft.blank() instanceof CoinTransaction coins) {
            terms.writeU8(CoinTransaction.VERSION)
                    .writeFixed(coins.recipient())
                    .writeU63(coins.amount().mon())
                    .writeBytes(coins.memo().getBytes(StandardCharsets.UTF_8));
        } else {
            List<AssetOperation> operations = operations(draft);
            terms.writeU8(draft.nextPolicy().isPresent() ? AssetTransaction.CHANGE_VERSION : AssetTransaction.VERSION)
                    .writeBytes(OperationBytes.of(payment(operations)
                            .<List<AssetOperation>>map(List::of)
                            .orElse(operations)));
            draft.nextPolicy().ifPresent(next -> terms.writeBytes(next.toBytes()));
        }
        return Hash.of(Sha256.hash(terms.toBytes()));
    }

    /** Whether a block of this height and time is too late for a draft, or for a hold that it places or takes. */
    static boolean isLate(JointDraft draft, long height, long timeMillis) {
        return draft.blank().isExpiredAt(height, timeMillis)
                || operations(draft).stream()
                        .anyMatch(each -> each instanceof HoldOperation hold
                                && !(hold instanceof HoldOperation.Release)
                                && hold.terms().isLateAt(timeMillis));
    }

    /** The definitions of its assets, each checked against its hash. Empty if one is unknown, so it cannot be shown. */
    static Optional<Map<AssetId, AssetDefinition>> definitions(JointDraft draft, Assets assets) {
        Map<AssetId, AssetDefinition> found = new HashMap<>();
        try {
            for (AssetOperation operation : operations(draft)) {
                if (operation instanceof AssetOperation.Define define) {
                    found.put(define.asset(), define.definition());
                }
                for (AssetId id : operation.assets()) {
                    if (found.computeIfAbsent(id, _ -> assets.find(id).orElse(null)) == null) {
                        return Optional.empty();
                    }
                }
            }
            return Optional.of(found);
        } catch (NodeUnavailableException e) {
            return Optional.empty();
        }
    }
}
