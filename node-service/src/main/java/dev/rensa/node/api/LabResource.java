package dev.rensa.node.api;

import dev.rensa.node.lab.ActiveFault;
import dev.rensa.node.lab.LinkFault;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.api.LabView;
import dev.rensa.protocol.api.LabView.LinkFaultView;
import dev.rensa.protocol.api.LinkFaultRequest;
import dev.rensa.protocol.api.ValidatorBehaviour;
import dev.rensa.protocol.api.route.LabApi;
import io.smallrye.common.annotation.Blocking;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Sets and removes link faults: cuts, delays and message loss. */
public class LabResource implements LabApi {

    /** A generated seed must be exactly representable as a JavaScript number. */
    private static final long SEEDS = 1L << 53;

    private final LabControl lab;

    LabResource(LabControl lab) {
        this.lab = lab;
    }

    @Override
    public LabView lab() {
        return new LabView(
                lab.enabled(),
                lab.faults().entrySet().stream()
                        .map(each -> view(each.getKey(), each.getValue()))
                        .toList(),
                lab.behaviour().map(ValidatorBehaviour::word).orElse(null));
    }

    private static LinkFaultView view(NodeKey key, ActiveFault active) {
        LinkFault fault = active.fault();
        return new LinkFaultView(
                key.toString(),
                fault.cut(),
                fault.delayMillis(),
                fault.jitterMillis(),
                fault.lossPercent(),
                fault.seed(),
                active.untilMillis().isPresent() ? active.untilMillis().getAsLong() : null);
    }

    @Override
    @Blocking
    public CompletionStage<LabView> disturbLink(String nodeKey, LinkFaultRequest body) {
        if (body.nodeKeys() != null) {
            throw RequestChecks.malformed("the path already identifies the node: omit `nodeKeys`");
        }
        return disturb(List.of(RequestChecks.nodeKey(nodeKey)), body);
    }

    @Override
    @Blocking
    public CompletionStage<LabView> disturbLinks(LinkFaultRequest body) {
        if (body.nodeKeys() == null) {
            throw RequestChecks.malformed("`nodeKeys` is missing: list the nodes whose links should change");
        }

        return disturb(
                body.nodeKeys().stream().map(RequestChecks::nodeKey).distinct().toList(), body);
    }

    private CompletionStage<LabView> disturb(List<NodeKey> keys, LinkFaultRequest body) {

        LinkFault fault = fault(body);
        Long seconds = body.forSeconds();
        OptionalLong forMillis =
                seconds == null ? OptionalLong.empty() : OptionalLong.of(TimeUnit.SECONDS.toMillis(seconds));
        return lab.disturb(keys, fault, forMillis).thenApply(_ -> lab());
    }

    private static LinkFault fault(LinkFaultRequest body) {
        LinkFault fault = new LinkFault(
                Objects.requireNonNullElse(body.cut(), false),
                Objects.requireNonNullElse(body.delayMillis(), 0),
                Objects.requireNonNullElse(body.jitterMillis(), 0),
                Objects.requireNonNullElse(body.lossPercent(), 0),
                body.seed() == null ? ThreadLocalRandom.current().nextLong(SEEDS) : body.seed());
        if (fault.isNone()) {
            throw RequestChecks.malformed(
                    "no fault is given: set `cut`, `delayMillis`, `jitterMillis` or `lossPercent`, or heal "
                            + "with DELETE");
        }
        if (fault.cut() && (fault.delayMillis() > 0 || fault.jitterMillis() > 0 || fault.lossPercent() > 0)) {
            throw RequestChecks.malformed("a cut link cannot have delay or loss: omit them");
        }
        return fault;
    }

    @Override
    @Blocking
    public CompletionStage<LabView> healLink(String nodeKey) {
        return lab.heal(RequestChecks.nodeKey(nodeKey)).thenApply(_ -> lab());
    }

    @Override
    @Blocking
    public CompletionStage<LabView> healLinks() {
        return lab.healAll().thenApply(_ -> lab());
    }
}
