package dev.rensa.explorer.tree;

import dev.rensa.explorer.observe.Head;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.explorer.observe.NodeView.Report;
import dev.rensa.explorer.tree.Agreement.Branch;
import dev.rensa.explorer.tree.Agreement.Follower;
import dev.rensa.explorer.tree.Agreement.State;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.crypto.BlockHash;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Compares the nodes' tips on the tree. Work decides which chain is best; height does not count. */
final class AgreementJudge {

    /** Nodes are asked at different moments. A fast network makes several blocks in between. */
    private static final long PASSING_MILLIS = 1_000;

    private AgreementJudge() {}

    /**
     * Judges the reachable nodes of one network; {@code sinceMillis} is left at 0.
     *
     * @param deepCommon where the chain of a node, named by its key, leaves the best one, if that is below the tree
     */
    static Agreement judge(List<NodeView> nodes, TreeSnapshot tree, Function<String, Optional<Head>> deepCommon) {
        List<Report> reports = nodes.stream()
                .flatMap(node -> node.report().stream())
                .sorted(Comparator.comparing(Report::head, Head.BY_FORK_CHOICE).reversed())
                .toList();
        if (reports.isEmpty()) {
            return Agreement.WITHOUT_NODES;
        }
        Head best = reports.getFirst().head();
        Set<String> current = nodes.stream()
                .filter(node -> keepsPace(node, best, tree))
                .map(NodeView::identity)
                .collect(Collectors.toSet());
        List<OpenBranch> branches = new ArrayList<>();
        for (Report report : reports) {
            OpenBranch home = home(report, branches, tree, deepCommon);
            String key = report.status().nodeKey();
            long behind = current.contains(key)
                    ? 0
                    : home.tip.height() - report.head().height();
            home.nodes.add(new Follower(key, report.status().name(), Math.max(0, behind)));
        }
        State state = branches.size() > 1 ? State.SPLIT : current.size() == reports.size() ? State.ONE : State.LAGGING;
        Head lastCommon = lastCommon(reports, best, tree, deepCommon);
        long depth = best.height() - (lastCommon == null ? tree.lowestHeight() : lastCommon.height());
        return new Agreement(
                state,
                0,
                lastCommon,
                Math.max(0, depth),
                branches.stream()
                        .map(branch -> new Branch(branch.tip, List.copyOf(branch.nodes)))
                        .toList());
    }

    /**
     * Whether a node has the best tip. On a quorum network it may lack the blocks of the last second, unless it has
     * still lacked them a second after they were seen. A tip that the tree still lacks has only just been seen.
     */
    private static boolean keepsPace(NodeView node, Head best, TreeSnapshot tree) {
        Report report = node.reported();
        if (report == null) {
            return false;
        }
        boolean lacksLittle = best.timestampMillis() - report.head().timestampMillis() < PASSING_MILLIS
                && tree.block(best.hash())
                        .map(block -> wasJustSeen(block, node))
                        .orElse(true);
        return report.head().hash().equals(best.hash())
                || (StatusView.QUORUM.equals(report.status().consensus()) && (lacksLittle || hadNewTip(report)));
    }

    /** Whether its tip was new when it answered. A busy explorer's report of it can be seconds older than the others. */
    private static boolean hadNewTip(Report report) {
        return Math.abs(report.status().timeMillis() - report.head().timestampMillis()) < PASSING_MILLIS;
    }

    private static boolean wasJustSeen(TreeBlock block, NodeView node) {
        return block.firstSeen()
                .filter(first -> node.lastSeenMillis() - first.getValue() < PASSING_MILLIS)
                .isPresent();
    }

    /** Reports come best first, so a tip that lies on a branch already opened is that branch's or an ancestor's. */
    private static OpenBranch home(
            Report report, List<OpenBranch> branches, TreeSnapshot tree, Function<String, Optional<Head>> deepCommon) {
        Head head = report.head();
        boolean known = tree.block(head.hash()).isPresent();
        BlockHash parting =
                deepCommon.apply(report.status().nodeKey()).map(Head::hash).orElse(null);
        OpenBranch home = branches.stream()
                .filter(branch -> branch.hashes.contains(head.hash())
                        || (!known && parting != null && parting.equals(branch.parting)))
                .findFirst()
                .orElse(null);
        if (home == null
                && parting == null
                && !branches.isEmpty()
                && !branches.getFirst().heights.contains(head.height())
                && !(known && branches.getFirst().reachesDownTo(head))) {
            // The tree lacks this tip or a block above it, so there is no evidence of a fork.
            home = branches.getFirst();
            home.add(head, tree.branch(head.hash()));
        }
        if (home == null) {
            home = new OpenBranch(head, tree.branch(head.hash()), parting);
            branches.add(home);
        }
        return home;
    }

    /** Each node shares a beginning of the best chain; the shortest of these is common to all. */
    private static @Nullable Head lastCommon(
            List<Report> reports, Head best, TreeSnapshot tree, Function<String, Optional<Head>> deepCommon) {
        Set<BlockHash> bestBranch = tree.branch(best.hash());
        Head lowest = null;
        for (Report report : reports) {
            Optional<Head> shared = tree.lastCommon(bestBranch, report.head().hash())
                    .map(TreeBlock::head)
                    .or(() -> deepCommon.apply(report.status().nodeKey()));
            if (shared.isEmpty()) {
                return null;
            }
            if (lowest == null || shared.get().height() < lowest.height()) {
                lowest = shared.get();
            }
        }
        return lowest;
    }

    private static final class OpenBranch {
        private final Head tip;
        private final Set<BlockHash> hashes = new HashSet<>();

        /** The heights of these blocks. Another block of such a height shows a fork, also before it is fetched. */
        private final Set<Long> heights = new HashSet<>();

        /** The height of the parent of the lowest block that the tree has. */
        private long reachedHeight = Long.MAX_VALUE;

        /** Where it leaves the best chain, if that is below the tree: a node that leaves it there is taken to be on it too. */
        private final @Nullable BlockHash parting;

        private final List<Follower> nodes = new ArrayList<>();

        OpenBranch(Head tip, Set<BlockHash> hashes, @Nullable BlockHash parting) {
            this.tip = tip;
            this.parting = parting;
            add(tip, hashes);
        }

        /** Takes a block and its ancestors. Later tips are compared with them, also if the best tip stays unknown. */
        void add(Head head, Set<BlockHash> ancestry) {
            if (hashes.addAll(ancestry)) {
                reachedHeight = Math.min(reachedHeight, head.height() - ancestry.size());
            }
            hashes.add(head.hash());
            heights.add(head.height());
            LongStream.range(0, ancestry.size()).forEach(below -> heights.add(head.height() - below));
        }

        boolean reachesDownTo(Head other) {
            return reachedHeight <= other.height();
        }
    }
}
