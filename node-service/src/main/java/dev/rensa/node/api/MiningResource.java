package dev.rensa.node.api;

import dev.rensa.node.chain.ChainView;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.MineRequest;
import dev.rensa.protocol.api.MinedView;
import dev.rensa.protocol.api.MinedView.MinedBlockView;
import dev.rensa.protocol.api.MiningView;
import dev.rensa.protocol.api.route.MiningApi;
import dev.rensa.protocol.crypto.PublicKey;
import io.smallrye.common.annotation.Blocking;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Starts and stops the miner, and mines blocks on request. */
public class MiningResource implements MiningApi {

    private final Miner miner;
    private final ChainView chain;

    MiningResource(Miner miner, ChainView chain) {
        this.miner = miner;
        this.chain = chain;
    }

    MiningView view() {
        Miner.Status status = miner.status();
        return new MiningView(
                status.mode().text(),
                status.running(),
                status.hashesPerSecond(),
                status.maxHashesPerSecond(),
                new Address(chain.genesis().addressPrefix(), status.account()).toString(),
                status.blocksFound());
    }

    @Override
    public MiningView startMining() {
        miner.start();
        return view();
    }

    @Override
    public MiningView stopMining(@Nullable Long forSeconds) {
        if (forSeconds == null) {
            miner.stop();
        } else {
            miner.rest(Duration.ofSeconds(forSeconds));
        }
        return view();
    }

    @Override
    @Blocking
    public CompletionStage<MinedView> mine(@Nullable MineRequest body) {
        int count = body == null || body.blocks() == null ? 1 : body.blocks();

        Optional<PublicKey> account = Optional.ofNullable(body)
                .flatMap(request -> Optional.ofNullable(request.miner()))
                .map(address -> RequestChecks.account(address, chain.genesis().addressPrefix()));
        return miner.mine(account, count)
                .thenApply(blocks -> new MinedView(blocks.stream()
                        .map(block -> new MinedBlockView(
                                block.height(),
                                block.hash().toHex(),
                                block.transactions().size()))
                        .toList()));
    }
}
