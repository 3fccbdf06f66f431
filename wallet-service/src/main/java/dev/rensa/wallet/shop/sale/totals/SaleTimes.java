package dev.rensa.wallet.shop.sale.totals;

import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.SaleRefund;
import dev.rensa.wallet.shop.sale.SaleStep;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.TransferId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the times of the blocks that have the transfers of sales. Thread-safe. */
final class SaleTimes {

    private final TotalsStore store;

    private final Nodes nodes;

    SaleTimes(TotalsStore store, Nodes nodes) {
        this.store = store;

        this.nodes = nodes;
    }

    /**
     * The result of a search.
     *
     * @param times lacks the transfers whose blocks every node has deleted, and the undecided ones
     * @param undecided transfers whose blocks a node may give later
     */
    record Found(Map<TransferId, Long> times, Set<TransferId> undecided) {

        boolean isDecided(Sale sale) {
            return finalTransfers(sale).noneMatch(undecided::contains);
        }
    }

    Found of(List<Sale> sales) {
        Found found = new Found(new HashMap<>(), new HashSet<>());
        Optional<CanonicalChain> chain = nodes.chain();
        for (Map.Entry<FollowedBlock, List<TransferId>> each : byBlock(sales).entrySet()) {
            FollowedBlock block = each.getKey();
            Optional<Long> time = nodes.trackedBlocks().timeOf(block.hash()).or(() -> store.timeOf(block));
            try {
                time = time.isPresent() ? time : chain.flatMap(it -> timeOn(it, block));
            } catch (UnknownHistoryException _) {
                if (chain.orElseThrow().everyNodeAnswered()) {
                    continue;
                }
            } catch (NodeUnavailableException _) {
                // Each further block would wait for the same node.
                chain = Optional.empty();
            }
            time.ifPresentOrElse(
                    millis -> each.getValue().forEach(id -> found.times().put(id, millis)),
                    () -> found.undecided().addAll(each.getValue()));
        }
        return found;
    }

    private static Optional<Long> timeOn(CanonicalChain chain, FollowedBlock block) {
        return chain.block(block.height())
                .filter(it -> it.hash().equals(block.hash()))
                .map(it -> it.header().timestampMillis());
    }

    private Map<FollowedBlock, List<TransferId>> byBlock(List<Sale> sales) {
        List<TransferId> ids = sales.stream().flatMap(SaleTimes::finalTransfers).toList();
        Map<TransferId, FollowedBlock> blocks = store.blocksOf(ids);
        Map<FollowedBlock, List<TransferId>> byBlock = new HashMap<>();
        for (TransferId id : ids) {
            Optional.ofNullable(blocks.get(id))
                    .ifPresent(block -> byBlock.computeIfAbsent(block, _ -> new ArrayList<>())
                            .add(id));
        }
        return byBlock;
    }

    private static Stream<TransferId> finalTransfers(Sale sale) {
        return steps(sale).filter(SaleStep::isFinal).flatMap(step -> Stream.ofNullable(step.transfer()));
    }

    static Stream<SaleStep> steps(Sale sale) {
        return Stream.concat(
                Stream.concat(sale.parts().stream().map(Sale.Part::step), Stream.of(sale.earning())),
                sale.refunds().stream().map(SaleRefund::step));
    }
}
