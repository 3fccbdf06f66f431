package dev.rensa.explorer.lab;

import dev.rensa.protocol.api.BehaviourRequest;
import dev.rensa.protocol.api.ClockRequest;
import dev.rensa.protocol.api.LabView;
import dev.rensa.protocol.api.LinkFaultRequest;
import dev.rensa.protocol.api.MineRequest;
import dev.rensa.protocol.api.MinedView;
import dev.rensa.protocol.api.ValidatorBehaviour;
import dev.rensa.protocol.api.route.LabValidatorApi;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.service.node.NodeCalls;
import dev.rensa.service.node.NodeRefusalException;
import jakarta.ws.rs.client.ClientRequestFilter;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** A node's lab over HTTP, through the contract that the node itself implements. Safe for use by many threads. */
public final class RestLabNode implements LabNode {

    /** A node searches two minutes at most. */
    private static final Duration MINING = Duration.ofSeconds(130);

    private final NodeCalls calls;
    private final NodeCalls miningCalls;

    /**
     * Sends no key. These calls are public, and another server at a node's address must not learn the key from them.
     */
    private final NodeApi publicApi;

    private final NodeApi api;
    private final NodeApi miningApi;
    private final LabValidatorApi validatorApi;

    /**
     * Prepares a client; nothing is sent yet.
     *
     * @param adminKey key for administrative calls; none for nodes that accept local calls
     */
    public RestLabNode(URI url, Duration connectTimeout, Duration answerTimeout, Optional<String> adminKey) {
        this.calls = new NodeCalls(url, answerTimeout);
        this.miningCalls = new NodeCalls(url, MINING);
        ClientRequestFilter bringKey =
                request -> adminKey.ifPresent(key -> request.getHeaders().putSingle(NodeApi.ADMIN_KEY_HEADER, key));
        this.publicApi = calls.client(connectTimeout).build(NodeApi.class);
        this.api = calls.client(connectTimeout).register(bringKey).build(NodeApi.class);
        this.miningApi = miningCalls.client(connectTimeout).register(bringKey).build(NodeApi.class);
        this.validatorApi = calls.client(connectTimeout).register(bringKey).build(LabValidatorApi.class);
    }

    @Override
    public LabView lab() throws NodeRefusalException {
        return calls.command(publicApi::lab);
    }

    @Override
    public LabView disturb(LinkFaultRequest fault) throws NodeRefusalException {
        return calls.await(() -> api.disturbLinks(fault));
    }

    @Override
    public LabView heal(String nodeKey) throws NodeRefusalException {
        return calls.await(() -> api.healLink(nodeKey));
    }

    @Override
    public LabView healAll() throws NodeRefusalException {
        return calls.await(api::healLinks);
    }

    @Override
    public LabView behave(ValidatorBehaviour behaviour) throws NodeRefusalException {
        return calls.await(() -> validatorApi.behave(new BehaviourRequest(behaviour.word())));
    }

    @Override
    public void moveClock(long timeMillis) throws NodeRefusalException {
        calls.await(() -> validatorApi.moveClock(new ClockRequest(timeMillis)));
    }

    @Override
    public void startMining() throws NodeRefusalException {
        calls.command(api::startMining);
    }

    @Override
    public void stopMining(Optional<Long> forSeconds) throws NodeRefusalException {
        calls.command(() -> api.stopMining(forSeconds.orElse(null)));
    }

    @Override
    public MinedView mine(MineRequest request) throws NodeRefusalException {
        return miningCalls.await(() -> miningApi.mine(request));
    }

    @Override
    public void close() {
        calls.close(publicApi, api, miningApi, validatorApi);
    }
}
