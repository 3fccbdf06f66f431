package dev.rensa.node.api;

import dev.rensa.node.lab.Lab;
import dev.rensa.node.lab.LinkFault;
import dev.rensa.node.lab.StandingFault;
import dev.rensa.node.peer.NodeKey;
import dev.rensa.protocol.api.LabApi;
import dev.rensa.protocol.api.LabView;
import dev.rensa.protocol.api.LabView.LinkFaultView;
import dev.rensa.protocol.api.LinkFaultRequest;
import dev.rensa.protocol.api.ValidatorBehaviour;
import io.smallrye.common.annotation.Blocking;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Sets and removes link faults: cuts, delays and message loss. */
public class LabResource implements LabApi {

    /** Longest time after which a fault heals by itself. */
    static final long MAX_SECONDS = TimeUnit.DAYS.toSeconds(1);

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

    private static LinkFaultView view(NodeKey key, StandingFault standing) {
        LinkFault fault = standing.fault();
        return new LinkFaultView(
                key.toString(),
                fault.cut(),
                fault.delayMillis(),
                fault.jitterMillis(),
                fault.lossPercent(),
                fault.seed(),
                standing.untilMillis().isPresent() ? standing.untilMillis().getAsLong() : null);
    }

    @Override
    @Blocking
    public CompletionStage<LabView> disturbLink(String nodeKey, @Nullable LinkFaultRequest request) {
        if (request != null && request.nodeKeys() != null) {
            throw RequestChecks.malformed("the path already identifies the node: omit `nodeKeys`");
        }
        return disturb(List.of(RequestChecks.nodeKey(nodeKey)), request);
    }

    @Override
    @Blocking
    public CompletionStage<LabView> disturbLinks(@Nullable LinkFaultRequest request) {
        if (request == null || request.nodeKeys() == null) {
            throw RequestChecks.malformed("`nodeKeys` is missing: list the nodes whose links should change");
        }
        RequestChecks.inRange("length of nodeKeys", request.nodeKeys().size(), 1, Lab.MAX_FAULTS);
        return disturb(
                request.nodeKeys().stream()
                        .map(RequestChecks::nodeKey)
                        .distinct()
                        .toList(),
                request);
    }

    private CompletionStage<LabView> disturb(List<NodeKey> keys, @Nullable LinkFaultRequest request) {
        if (request == null) {
            throw RequestChecks.malformed("the body is missing: describe the fault of the link");
        }
        LinkFault fault = fault(request);
        Long seconds = request.forSeconds();
        OptionalLong forMillis = seconds == null
                ? OptionalLong.empty()
                : OptionalLong.of(
                        TimeUnit.SECONDS.toMillis(RequestChecks.inRange("forSeconds", seconds, 1, MAX_SECONDS)));
        return lab.disturb(keys, fault, forMillis).thenApply(_ -> lab());
    }

    private static LinkFault fault(LinkFaultRequest request) {
        LinkFault fault = new LinkFault(
                Objects.requireNonNullElse(request.cut(), false),
                number("delayMillis", request.delayMillis(), LinkFault.MAX_DELAY_MILLIS),
                number("jitterMillis", request.jitterMillis(), LinkFault.MAX_DELAY_MILLIS),
                number("lossPercent", request.lossPercent(), LinkFault.MAX_LOSS_PERCENT),
                request.seed() == null ? ThreadLocalRandom.current().nextLong(SEEDS) : request.seed());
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

    private static int number(String name, @Nullable Integer value, int most) {
        return value == null ? 0 : (int) RequestChecks.inRange(name, value, 0, most);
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
