package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.view.LabInfo;
import dev.rensa.explorer.api.view.OddsInfo;
import dev.rensa.explorer.lab.HashShare;
import dev.rensa.explorer.lab.LabCommands;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.protocol.api.LabView;
import dev.rensa.protocol.api.LabView.LinkFaultView;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.ValidatorBehaviour;
import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.member.ValidatorKeyText;
import dev.rensa.service.http.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The labs as they stand, for the API and the pages, and the nodes that a request names. */
@ApplicationScoped
public class LabReader {

    /** The nodes are queried at most once in this interval, because any client can make this request. */
    private static final long FRESH_NANOS = 500_000_000;

    /** Links of one node that are shown: as many as a lab disturbs. */
    private static final int MAX_LINKS = 1_024;

    private static final int KEY_CHARACTERS = 64;

    private final LabCommands orders;
    private final LongSupplier nanoClock;
    private final ReentrantLock asking = new ReentrantLock();
    private final AtomicLong changes = new AtomicLong();
    private volatile @Nullable Answer latest;

    /**
     * What the nodes answered.
     *
     * @param changes that orders had made when they were asked
     */
    private record Answer(LabInfo info, long changes, long nanos) {}

    @Inject
    LabReader(LabCommands orders) {
        this(orders, System::nanoTime);
    }

    LabReader(LabCommands orders, LongSupplier nanoClock) {
        this.orders = orders;
        this.nanoClock = nanoClock;
    }

    /** Whether any reachable node has a lab. */
    public boolean isPresent() {
        return !orders.withLab().isEmpty();
    }

    /**
     * Returns all nodes and their link faults. A node may be slow, so other callers get the cached result during a
     * refresh, unless a command was sent since.
     */
    public LabInfo lab() {
        Answer known = latest;
        if (known == null || known.changes() != changes.get()) {
            return askInTurn();
        }
        return isFresh(known) ? known.info() : requestUnlessPending(known);
    }

    private LabInfo requestUnlessPending(Answer known) {
        if (!asking.tryLock()) {
            return known.info();
        }
        try {
            return requestIfMissing();
        } finally {
            asking.unlock();
        }
    }

    private LabInfo askInTurn() {
        asking.lock();
        try {
            return requestIfMissing();
        } finally {
            asking.unlock();
        }
    }

    private LabInfo requestIfMissing() {
        Answer meanwhile = latest;
        if (meanwhile != null && isFresh(meanwhile)) {
            return meanwhile.info();
        }
        long before = changes.get();
        LabInfo info = ask();
        latest = new Answer(info, before, nanoClock.getAsLong());
        return info;
    }

    private boolean isFresh(Answer answer) {
        return answer.changes() == changes.get() && nanoClock.getAsLong() - answer.nanos() <= FRESH_NANOS;
    }

    /** Invalidates the cached result. */
    public void changed() {
        changes.incrementAndGet();
    }

    private LabInfo ask() {
        List<NodeView> nodes = orders.nodes();
        Map<String, LabView> views = orders.views(nodes);
        return new LabInfo(
                nodes.stream().anyMatch(LabCommands::hasLab),
                nodes.stream()
                        .map(node -> info(node, Optional.ofNullable(views.get(node.identity()))))
                        .toList());
    }

    private static LabInfo.LabNodeInfo info(NodeView node, Optional<LabView> lab) {
        StatusView status = node.report().orElseThrow().status();
        return new LabInfo.LabNodeInfo(
                status.nodeKey(),
                status.name(),
                status.height(),
                status.tip(),
                status.lab(),
                status.mining(),
                lab.map(LabReader::links).orElse(null),
                lab.flatMap(it -> ValidatorBehaviour.of(it.behaviour()))
                        .map(ValidatorBehaviour::word)
                        .orElse(null));
    }

    /** The data comes from a node, which may be any implementation. */
    private static @Nullable List<LinkFaultView> links(LabView lab) {
        return lab.links() == null
                ? null
                : lab.links().stream()
                        .filter(LabReader::isValid)
                        .limit(MAX_LINKS)
                        .toList();
    }

    private static boolean isValid(@Nullable LinkFaultView link) {
        return link != null && link.nodeKey() != null && link.nodeKey().length() == KEY_CHARACTERS;
    }

    /** The odds of some nodes, by their share of the hashes of all. */
    public OddsInfo oddsOf(List<NodeView> attackers) {
        return OddsInfo.of(shareOf(attackers));
    }

    public HashShare shareOf(List<NodeView> attackers) {
        return HashShare.of(
                orders.nodes(), attackers.stream().map(NodeView::identity).collect(Collectors.toSet()));
    }

    /** The reachable nodes with these keys, each once. */
    public List<NodeView> named(String field, @Nullable List<String> keys) {
        if (keys == null || keys.isEmpty()) {
            throw new ProblemException(
                    ExplorerProblem.NO_NODES, field + " names no node: it must be a list of node keys.");
        }
        Map<String, NodeView> known =
                orders.nodes().stream().collect(Collectors.toMap(NodeView::identity, Function.identity()));
        List<NodeView> named = new ArrayList<>();
        for (String key : new HashSet<>(keys)) {
            NodeView node = key == null ? null : known.get(hexOf(key));
            if (node == null) {
                throw new ProblemException(
                        ExplorerProblem.UNKNOWN_NODE,
                        field + " names a node that cannot be reached at present; /api/nodes lists all node keys.");
            }
            named.add(node);
        }
        return named.stream().distinct().toList();
    }

    private static String hexOf(String key) {
        try {
            return ValidatorKeyText.parse(key).toHex();
        } catch (InvalidMemberException _) {
            // The caller reports it as an unknown node.
            return key;
        }
    }

    /** The node with this key. */
    public NodeView named(String field, @Nullable String key) {
        return named(field, key == null ? null : List.of(key)).getFirst();
    }

    /** Two disjoint groups. */
    public static void requireApart(List<NodeView> left, List<NodeView> right) {
        Set<String> keys = left.stream().map(NodeView::identity).collect(Collectors.toSet());
        if (right.stream().anyMatch(node -> keys.contains(node.identity()))) {
            throw new ProblemException(ExplorerProblem.NOT_APART, "A node is in both groups.");
        }
    }

    /** Between each node of one group and each of the other, one of the two must have a lab. */
    public static void requireLabs(List<NodeView> left, List<NodeView> right) {
        if (!left.stream().allMatch(LabCommands::hasLab) && !right.stream().allMatch(LabCommands::hasLab)) {
            throw noLab("Both groups contain nodes without a lab, and the links between those cannot be cut");
        }
    }

    public static ProblemException noLab(String what) {
        return new ProblemException(ExplorerProblem.LAB_OFF, what + ": start nodes with rensa.lab.enabled=true.");
    }

    /** Reachable nodes in neither group. */
    public List<String> bridges(List<NodeView> left, List<NodeView> right) {
        Set<String> keys = left.stream().map(NodeView::identity).collect(Collectors.toSet());
        right.forEach(node -> keys.add(node.identity()));
        return orders.nodes().stream()
                .filter(node -> !keys.contains(node.identity()))
                .map(NodeView::name)
                .toList();
    }
}
