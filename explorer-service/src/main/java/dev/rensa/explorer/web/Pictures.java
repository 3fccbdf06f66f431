package dev.rensa.explorer.web;

import dev.rensa.explorer.api.query.ChainReader;
import dev.rensa.explorer.api.query.NetworkReader;
import dev.rensa.explorer.api.query.PeerReader;
import dev.rensa.explorer.api.view.AgreementInfo;
import dev.rensa.explorer.api.view.TransactionTrace;
import dev.rensa.explorer.api.view.TreeInfo;
import dev.rensa.explorer.link.LinkRegistry;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.transaction.CoinTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects what the pictures of the chain and of the nodes show. */
@ApplicationScoped
class Pictures {

    /** Blocks that are drawn after the block of a payment; more would push it off a phone's screen. */
    private static final int BLOCKS_AFTER_PAYMENT = 2;

    private final NetworkReader network;
    private final ChainReader chain;
    private final LinkRegistry links;
    private final PeerReader peers;

    Pictures(NetworkReader network, ChainReader chain, LinkRegistry links, PeerReader peers) {
        this.network = network;
        this.chain = chain;
        this.links = links;
        this.peers = peers;
    }

    NodeMap map() {
        return NodeMap.of(network.nodes(), peers.others(), links.links(), peers.found());
    }

    /** The lab can command only the nodes that the explorer asks. */
    NodeMap labMap() {
        return NodeMap.of(network.nodes(), List.of(), links.links(), Map.of());
    }

    ChainPicture newest(List<ChainPicture.Coin> coins) {
        return newest(NetworkPages.calm(network.agreement()), coins);
    }

    /** The picture that fits a headline. */
    ChainPicture newest(AgreementInfo agreement, List<ChainPicture.Coin> coins) {
        TreeInfo few = network.tree(TreeDrawing.COLUMNS);
        boolean suffices = agreement.depth() == 0
                && few.blocks().size() >= TreeDrawing.COLUMNS
                && few.blocks().getFirst().canonical();
        return picture(suffices ? few : network.tree(), agreement, Long.MAX_VALUE, coins);
    }

    /** The chain around a payment; empty if it neither waits nor is in a recent block. */
    Optional<ChainPicture> around(TransactionTrace trace) {
        ChainPicture.Coin coin = ChainPicture.Coin.of("payment", trace);
        if (coin.waiting()) {
            return Optional.of(newest(List.of(coin)));
        }
        TreeInfo tree = network.tree();
        return tree.blocks().stream()
                .filter(block -> coin.blocks().contains(block.hash()))
                .findFirst()
                .map(own -> picture(tree, network.agreement(), own.height() + BLOCKS_AFTER_PAYMENT, List.of(coin)));
    }

    private ChainPicture picture(
            TreeInfo tree, AgreementInfo agreement, long maxHeight, List<ChainPicture.Coin> coins) {
        List<String> miners = network.nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.report()))
                .map(report -> report.mining().miner())
                .distinct()
                .toList();
        int bytes = chain.genesis().map(Genesis::maxBlockBytes).orElse(Block.MAX_TRANSACTION_BYTES);
        return new ChainPicture(
                TreeDrawing.of(tree, agreement, maxHeight),
                miners,
                Math.max(1, bytes / CoinTransaction.MIN_BYTES),
                coins);
    }
}
