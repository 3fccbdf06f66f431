package dev.rensa.wallet.transfer.ledgerrestore;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.StandingKey;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.wallet.asset.EmptyReversal;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.transfer.LostTransfer;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which lost transfers must wait for other lost transfers. Most need not wait: the ledger refuses a payment that
 * comes too early, and accepts the payment later. Only a freeze, a reclaim and a revocation take something from another
 * sender's account. These operations, and all other operations on that account, therefore keep the order of their lost
 * blocks. A hand-over and the operations of an issuer keep their order too, because a guardian can take the issuer's
 * rights from another sender.
 */
public final class ReplayOrder {
    /** Stands for the issuer's rights, whoever has them. No account has this key. */
    private static final PublicKey ISSUER = PublicKey.ZERO;

    private static final Set<OperationKind> OF_ANYONE = Set.of(
            OperationKind.DEFINE,
            OperationKind.TRANSFER,
            OperationKind.REDEEM,
            OperationKind.CLEAR,
            OperationKind.CERTIFY);

    /** A transfer waits only for lower ranks. A higher nonce never has a lower rank, so no deadlock is possible. */
    private final Map<TransferId, Long> ranks = new HashMap<>();

    private final Map<StandingKey, Long> firstControl = new HashMap<>();
    private final Map<StandingKey, Long> firstUse = new HashMap<>();

    /** The lowest rank among coin transfers, and the lowest rank among asset transfers. A hold counts as both. */
    private final Map<Class<? extends Order>, Long> firstOfKind = new HashMap<>();

    public ReplayOrder(List<LostTransfer> lost) {
        Map<PublicKey, Long> lastOfSender = new HashMap<>();
        lost.stream()
                .filter(each -> !each.transfer().isBeingCancelled())
                .sorted(Comparator.comparing(
                        each -> Objects.requireNonNull(each.transfer().nonce())))
                .forEachOrdered(each -> {
                    // Requests are checked against earlier blocks, so the others of a block work before its freeze.
                    boolean controls = controlled(each.transfer()).findAny().isPresent();
                    long own = 2 * each.height() + (controls ? 1 : 0);
                    add(each.transfer(), lastOfSender.merge(each.transfer().sender(), own, Math::max));
                });
    }

    private void add(Transfer transfer, long rank) {
        ranks.put(transfer.id(), rank);
        firstOfKind.merge(transfer.order().getClass(), rank, Math::min);
        if (transfer.paidOperations().stream().anyMatch(HoldOperation.class::isInstance)) {
            firstOfKind.merge(Order.Coins.class, rank, Math::min);
        }
        controlled(transfer).forEach(key -> firstControl.merge(key, rank, Math::min));
        used(transfer).forEach(key -> firstUse.merge(key, rank, Math::min));
    }

    public Set<TransferId> ids() {
        return ranks.keySet();
    }

    /** The accounts from which a lost transfer takes something. */
    public Set<PublicKey> debtors() {
        return firstControl.keySet().stream().map(StandingKey::account).collect(Collectors.toSet());
    }

    boolean mustWait(Transfer transfer) {
        long rank = rankOf(transfer);
        return controlled(transfer).anyMatch(key -> firstUse.getOrDefault(key, rank) < rank)
                || used(transfer).anyMatch(key -> firstControl.getOrDefault(key, rank) < rank);
    }

    /** Whether no earlier lost transfer is left that could supply the funds of this transfer. */
    boolean isFirst(Transfer transfer) {
        long rank = rankOf(transfer);
        boolean needsCoins = AssetBody.coinsSpentBy(transfer.paidOperations()) > 0;
        return firstOfKind.getOrDefault(transfer.order().getClass(), rank) == rank
                && (!needsCoins || firstOfKind.getOrDefault(Order.Coins.class, rank) == rank);
    }

    private long rankOf(Transfer transfer) {
        return Objects.requireNonNull(ranks.get(transfer.id()), "a lost transfer has a rank");
    }

    private static Stream<StandingKey> controlled(Transfer transfer) {
        return transfer.paidOperations().stream().flatMap(each -> switch (each.kind()) {
            case RECLAIM, REVOKE, FREEZE ->
                Stream.of(new StandingKey(OperationList.counterparty(each, transfer.sender()), each.asset()));
            // Later refunds depend on whether a sale came before or after this undoing.
            case ADMIT -> EmptyReversal.in(each).map(it -> new StandingKey(it.holder(), it.asset())).stream();
            case HAND_OVER -> Stream.of(new StandingKey(ISSUER, each.asset()));
            default -> Stream.empty();
        });
    }

    private static Stream<StandingKey> used(Transfer transfer) {
        return transfer.paidOperations().stream()
                .flatMap(each -> each.assets().stream()
                        .flatMap(asset -> accounts(each, transfer.sender()).map(key -> new StandingKey(key, asset))));
    }

    private static Stream<PublicKey> accounts(AssetOperation operation, PublicKey sender) {
        if (operation instanceof HoldOperation hold) {
            return Stream.of(hold.terms().payer(), hold.terms().payee());
        }
        Stream<PublicKey> moving = operation instanceof Movement
                ? Stream.concat(Stream.of(sender), OperationList.counterparties(operation, sender).stream())
                : Stream.empty();
        return OF_ANYONE.contains(operation.kind()) ? moving : Stream.concat(moving, Stream.of(ISSUER));
    }
}
