package dev.rensa.wallet.api.common;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.route.HoldApi;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** What the responses of all subjects need of the chain: the form of addresses, and heights. */
public final class Presenter {

    private final Nodes nodes;
    private final String fallbackPrefix;
    private final LongSupplier followedHeight;
    private final LongSupplier missingBlocks;

    /**
     * Creates a presenter.
     *
     * @param followedHeight height up to which transfer states reflect the chain
     * @param fallbackPrefix prefix of addresses until a node has reported the network's
     * @param missingBlocks the followed blocks that the best node lacks
     */
    public Presenter(Nodes nodes, String fallbackPrefix, LongSupplier followedHeight, LongSupplier missingBlocks) {
        this.missingBlocks = missingBlocks;
        this.nodes = nodes;
        this.fallbackPrefix = fallbackPrefix;
        this.followedHeight = followedHeight;
    }

    /** Height up to which the wallet has read the chain; null before its first poll. */
    public @Nullable Long followedHeight() {
        long height = followedHeight.getAsLong();
        return height < 0 ? null : height;
    }

    /** Whether the wallet has read the block of this height, and the best node lacks it now. */
    public boolean isMissing(@Nullable Long height) {
        long missing = missingBlocks.getAsLong();
        return height != null && missing > 0 && height > followedHeight.getAsLong() - missing;
    }

    public String address(PublicKey key) {
        return new Address(prefix(), key).toString();
    }

    /** The symbol of the network's coin. Until a node has reported it, it is the word that requests also take. */
    public String coinName() {
        return nodes.network().map(Network::coinSymbol).orElse(HoldApi.COINS);
    }

    /** Prefix of the network's addresses. */
    public String prefix() {
        return nodes.network().map(Network::addressPrefix).orElse(fallbackPrefix);
    }

    /** The coin's symbol. It throws {@link NodeUnavailableException} until a node has reported the network. */
    public String coinSymbol() {
        return nodes.requireNetwork().coinSymbol();
    }

    /** The blocks from a height to the tip, both included; null without a height, and on another network. */
    public @Nullable Long confirmations(BlockHash network, @Nullable Long height) {
        boolean isPresent =
                nodes.network().map(present -> present.hash().equals(network)).orElse(false);
        return height == null || !isPresent ? null : Math.max(1, followedHeight.getAsLong() - height + 1);
    }
}
