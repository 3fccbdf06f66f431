package dev.rensa.wallet.payment;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Memo;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.UnknownHistoryException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lets a revocation that the issuer orders itself count for the shop whose sale it names. */
final class RevocationMarks {

    private RevocationMarks() {}

    /** Copies the mark of the undone issue, if a node has its block and the memo has room. */
    static AssetOperation add(AssetOperation operation, Nodes nodes) {
        if (!(operation instanceof Revoke it)
                || it.sale().equals(AssetOperation.Reversal.NO_SALE)
                || ShopMark.in(it).isPresent()) {
            return operation;
        }
        return nodes.chain()
                .flatMap(chain -> markOf(it, chain))
                .map(mark -> mark.on(it.memo()))
                .filter(memo -> memo.getBytes(StandardCharsets.UTF_8).length <= Memo.MAX_BYTES)
                .map(memo -> new Revoke(it.asset(), it.holder(), it.sale(), it.lastDay(), it.amount(), memo))
                .orElse(it);
    }

    private static Optional<ShopMark> markOf(Revoke revoke, CanonicalChain chain) {
        try {
            List<ShopMark> marks = chain.blockOf(revoke.sale()).flatMap(place -> chain.block(place.height())).stream()
                    .flatMap(block -> block.transactions().stream())
                    .filter(each -> each.id().equals(revoke.sale()))
                    .flatMap(each -> each instanceof AssetTransaction it ? it.operations().stream() : Stream.empty())
                    .filter(each -> each.asset().equals(revoke.asset()))
                    .flatMap(each -> markOf(each, revoke.holder()).stream())
                    .distinct()
                    .toList();
            return marks.size() == 1 ? Optional.of(marks.getFirst()) : Optional.empty();
        } catch (UnknownHistoryException _) {
            return Optional.empty();
        }
    }

    /** A client may name either transaction of a sale. */
    private static Optional<ShopMark> markOf(AssetOperation undone, PublicKey holder) {
        return switch (undone) {
            case Issue it when it.recipient().equals(holder) -> ShopMark.in(it);
            case AssetOperation.Redeem it -> Optional.of(ShopMark.of(it.shop(), ""));
            default -> Optional.empty();
        };
    }
}
