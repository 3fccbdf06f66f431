package dev.rensa.service.node;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.api.HeadersPage.HeaderView;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import java.util.Optional;
import java.util.function.Function;

/**
 * Calls a node through the REST contract that the node itself implements. A service adds the calls that only it needs.
 */
public class RestNode implements RemoteNode {

    protected final NodeCalls calls;
    protected final NodeApi api;

    protected RestNode(NodeCalls calls, NodeApi api) {
        this.calls = calls;
        this.api = api;
    }

    @Override
    public StatusView status() {
        return calls.require(api::status);
    }

    @Override
    public Genesis genesis() {
        return calls.require(() -> api.genesis().toGenesis());
    }

    @Override
    public AccountView account(String address) {
        return calls.require(() -> api.account(address));
    }

    @Override
    public FeesView fees() {
        return calls.require(api::fees);
    }

    @Override
    public Optional<BlockHash> hashAt(long height) {
        return header(height, header -> BlockHash.fromHex(header.hash()));
    }

    /**
     * Reads the canonical header at a height. A malformed header is reported as a node failure. The page is empty above
     * the tip, so a 404 is an error.
     */
    protected <T> Optional<T> header(long height, Function<HeaderView, T> reader) {
        return calls.require(() -> api.headers(height, 1).headers().stream()
                .filter(header -> header.height() == height)
                .findFirst()
                .map(reader));
    }

    @Override
    public void close() {
        calls.close(api);
    }
}
