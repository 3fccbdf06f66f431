package dev.rensa.explorer.api;

import dev.rensa.explorer.api.LabRequests.BehaviourOrder;
import dev.rensa.explorer.api.LabRequests.LinkRequest;
import dev.rensa.explorer.api.LabRequests.MiningRequest;
import dev.rensa.explorer.api.LabRequests.SplitRequest;
import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.query.LabReader;
import dev.rensa.explorer.api.query.LedgerTime;
import dev.rensa.explorer.api.view.LabInfo;
import dev.rensa.explorer.api.view.OddsInfo;
import dev.rensa.explorer.api.view.OrdersInfo;
import dev.rensa.explorer.lab.HashShare;
import dev.rensa.explorer.lab.LabCommands;
import dev.rensa.explorer.lab.LabCommands.Order;
import dev.rensa.explorer.lab.LabNode;
import dev.rensa.explorer.lab.OrderReport;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.protocol.api.LinkFaultRequest;
import dev.rensa.protocol.api.MineRequest;
import dev.rensa.protocol.api.ValidatorBehaviour;
import dev.rensa.protocol.api.route.Administrative;
import dev.rensa.service.http.ProblemException;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** Injects and removes network faults. Calls that change state are administrative. */
@Path("/api/lab")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class LabResource {

    static final String CONFLICT = "The command conflicts with the current state.";

    private final LabCommands orders;
    private final LabReader reader;
    private final LedgerTime clock;

    LabResource(LabCommands orders, LabReader reader, LedgerTime clock) {
        this.clock = clock;
        this.orders = orders;
        this.reader = reader;
    }

    @GET
    @Operation(summary = "Which nodes have a lab, and what disturbs their links")
    @Consumes(MediaType.WILDCARD)
    public LabInfo getLab() {
        return reader.lab();
    }

    @GET
    @Path("odds")
    @Operation(summary = "What an attacker can do")
    @Consumes(MediaType.WILDCARD)
    public OddsInfo getOdds(
            @QueryParam("share") @Min(0) @Max(1) @Nullable Double share,
            @QueryParam("attackers") @Schema(pattern = LabRequests.KEYS) @Nullable String attackers) {

        if (attackers != null) {
            return reader.oddsOf(reader.named("attackers", Arrays.asList(attackers.split(",", -1))));
        }
        if (share == null) {
            throw new ProblemException(
                    ExplorerProblem.OUT_OF_RANGE, "Set share to a number from 0 to 1, or list nodes in attackers.");
        }
        return OddsInfo.of(new HashShare(share, "given"));
    }

    @POST
    @Path("split")
    @Operation(summary = "Splits the network in two")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "409", description = CONFLICT)
    @Administrative
    public OrdersInfo splitNetwork(@NotNull @Valid SplitRequest body) {
        List<NodeView> left = reader.named("left", body.left());
        List<NodeView> right = reader.named("right", body.right());
        LabReader.requireApart(left, right);
        LabReader.requireLabs(left, right);
        return done(orders.split(left, right, Optional.ofNullable(body.forSeconds())), reader.bridges(left, right));
    }

    @POST
    @Path("heal")
    @Operation(summary = "Heals every link")
    @Consumes(MediaType.WILDCARD)
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "409", description = CONFLICT)
    @Administrative
    public OrdersInfo healLinks() {
        if (!reader.isPresent()) {
            throw LabReader.noLab("No reachable node has a lab");
        }
        return done(orders.heal(), List.of());
    }

    @POST
    @Path("links")
    @Operation(summary = "Disturbs or heals the link between two nodes, in both directions")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "409", description = CONFLICT)
    @Administrative
    public OrdersInfo disturbLink(@NotNull @Valid LinkRequest body) {
        NodeView a = reader.named("a", body.a());
        NodeView b = reader.named("b", body.b());
        LabReader.requireApart(List.of(a), List.of(b));
        LabReader.requireLabs(List.of(a), List.of(b));
        Map<NodeView, Order> both = new LinkedHashMap<>();
        order(a, b, body, both);
        order(b, a, body, both);
        return done(orders.send(both), List.of());
    }

    private static void order(NodeView node, NodeView other, LinkRequest body, Map<NodeView, Order> both) {
        if (!LabCommands.hasLab(node)) {
            return;
        }
        if (Objects.requireNonNullElse(body.heal(), false)) {
            both.put(node, it -> it.heal(other.identity()));
        } else {
            LinkFaultRequest fault = new LinkFaultRequest(
                    List.of(other.identity()),
                    body.cut(),
                    body.delayMillis(),
                    body.jitterMillis(),
                    body.lossPercent(),
                    body.seed(),
                    body.forSeconds());
            both.put(node, it -> it.disturb(fault));
        }
    }

    @POST
    @Path("mining")
    @Operation(summary = "Starts and stops miners, and mines blocks at once")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "409", description = CONFLICT)
    @Administrative
    public OrdersInfo commandMiners(@NotNull @Valid MiningRequest body) {
        List<NodeView> nodes = reader.named("nodes", body.nodes());
        if (!nodes.stream().allMatch(LabCommands::hasLab)) {
            throw LabReader.noLab("One of these nodes has no lab");
        }
        int blocks = Objects.requireNonNullElse(body.blocks(), 1);
        Order order = switch (Objects.requireNonNullElse(body.action(), "")) {
            case "start" -> LabNode::startMining;
            case "stop" -> node -> node.stopMining(Optional.ofNullable(body.forSeconds()));
            case "mine" -> node -> node.mine(new MineRequest(null, blocks));
            default ->
                throw new ProblemException(ExplorerProblem.INVALID_ACTION, "action must be `start`, `stop` or `mine`.");
        };
        return done(orders.sendAll(nodes, order), List.of());
    }

    @POST
    @Path("validators")
    @Operation(summary = "Lets a validator of a quorum network lie, or ends that")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "409", description = CONFLICT)
    @Administrative
    public OrdersInfo setValidatorBehaviour(@NotNull @Valid BehaviourOrder body) {
        NodeView node = reader.named("node", body.node());
        ValidatorBehaviour behaviour = ValidatorBehaviour.of(body.behaviour())
                .orElseThrow(() -> new ProblemException(
                        ExplorerProblem.INVALID_BEHAVIOUR, "behaviour must be `honest`, `silent` or `two-faced`."));
        if (!LabCommands.hasLab(node)) {
            throw LabReader.noLab("This node has no lab");
        }
        return done(orders.sendAll(List.of(node), it -> it.behave(behaviour)), List.of());
    }

    @POST
    @Path("clock")
    @Operation(summary = "Moves the ledger's clock forward")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "409", description = CONFLICT)
    @Administrative
    public OrdersInfo moveClock(@NotNull @Valid LabRequests.ClockOrder body) {
        long timeMillis = timeOf(body, clock.nowMillis());
        List<NodeView> validators = orders.withLab().stream()
                .filter(node -> node.report()
                        .filter(it -> "validator".equals(it.status().role()))
                        .isPresent())
                .toList();
        if (validators.isEmpty()) {
            throw LabReader.noLab("No reachable validator has a lab");
        }
        // All get the same time, so a node that has learnt it from a peer does not move twice.
        return done(orders.sendAll(validators, node -> node.moveClock(timeMillis)), List.of());
    }

    private static long timeOf(LabRequests.ClockOrder order, long nowMillis) {
        if (Stream.of(order.days(), order.months(), order.timeMillis())
                        .filter(Objects::nonNull)
                        .count()
                != 1) {
            throw new ProblemException(
                    ExplorerProblem.INVALID_BODY, "Give exactly one of days, months and timeMillis.");
        }
        Instant now = Instant.ofEpochMilli(nowMillis);
        long timeMillis = Objects.requireNonNullElse(
                order.timeMillis(),
                now.atOffset(ZoneOffset.UTC)
                        .plusMonths(Objects.requireNonNullElse(order.months(), 0))
                        .plusDays(Objects.requireNonNullElse(order.days(), 0))
                        .toInstant()
                        .toEpochMilli());
        if (timeMillis <= nowMillis) {
            throw new ProblemException(
                    ExplorerProblem.OUT_OF_RANGE, "The ledger's clock moves only forward, and it is at " + now + ".");
        }
        return timeMillis;
    }

    private OrdersInfo done(List<OrderReport> reports, List<String> bridges) {
        reader.changed();
        return OrdersInfo.of(reports, bridges);
    }
}
