package dev.rensa.wallet.node;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.node.NodePool;
import dev.rensa.service.node.NodeSources;
import dev.rensa.service.node.NodeSources.Contact;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.tls.TlsFailure;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * All known nodes and their health. Requests go to nodes that respond, are on the right network, and follow the branch
 * with the most work. Thread-safe.
 */
public final class Nodes {

    /** Number of nodes that receive a transaction if one may drop it. */
    public static final int SUBMISSION_COPIES = 2;

    /** How long an address stays in use after no source lists it, because a request may be in flight. */
    static final Duration KEEP_UNLISTED = Duration.ofMinutes(1);

    private static final Logger LOG = Logger.getLogger(Nodes.class);

    private final Supplier<List<Node>> source;
    private final NodeRanking ranking;
    private final OwnNodes ownNodes;
    private final ServedLedger served;
    private final StatusProbes probes;
    private final Map<String, NodeHealth> health = new ConcurrentHashMap<>();
    private final TrackedBlocks trackedBlocks = new TrackedBlocks();

    /** The nodes that had another ledger at the last refresh, the best first. */
    private volatile List<Node> strangers = List.of();

    /** Whether a node had a genesis at the last refresh that the wallet does not {@linkplain #admits admit}. */
    private volatile boolean sawOtherGenesis;

    /** On a quorum network, the URL of the node that stays the best one while it keeps up. */
    private volatile @Nullable String preferred;

    /** The height of the node with the most work at the last refresh. Guarded by this object. */
    private long heightBefore = Long.MAX_VALUE;

    /** A pool for the wallet's nodes, which starts with the addresses that need no resolving. */
    public static NodePool<Node> pool(NodeSources sources, Function<URI, Node> client, Clock clock) {
        return new NodePool<>(sources, client, (_, node) -> node.close(), KEEP_UNLISTED, clock::millis)
                .withFixedAddresses();
    }

    /**
     * Tracks a changing set of nodes.
     *
     * @param source the current nodes, at most one per address; must not block
     */
    public Nodes(Supplier<List<Node>> source, NodesPolicy policy, Clock clock) {
        this.source = source;
        this.ranking = new NodeRanking(policy);
        this.ownNodes = policy.own();
        this.served = new ServedLedger(ranking, policy, node -> healthOf(node).usable());
        this.probes = new StatusProbes(served, this::healthOf, clock);
    }

    /** Sets the check that a node must pass to be used. Call it before the first refresh. */
    public void require(LedgerCheck check) {
        served.require(check);
    }

    /** Checks all nodes concurrently. A slow status counts as no answer while the first node is ready. */
    public synchronized void refresh() {
        List<Node> nodes = source.get();
        List<NodeRanking.Probe> seen = probes.of(nodes);
        served.chooseNetwork(
                seen.stream().filter(probe -> probe.health().usable()).toList());
        Network chosen = network().orElse(null);
        // This comes before the ranking, because another ledger may have more work.
        List<NodeRanking.Probe> checked = chosen == null ? seen : served.checkLedgers(chosen, seen);
        List<NodeRanking.Probe> ranked = checked.stream()
                .sorted(Comparator.comparing(NodeRanking.Probe::health, NodeHealth.BEST_FIRST))
                .toList();
        NodeRanking.Probe best = ranked.stream()
                .filter(probe -> probe.health().usable())
                .filter(probe -> chosen != null && probe.health().isOf(chosen.hash()))
                .max(Comparator.comparing(probe -> probe.health().work()))
                .orElse(null);
        long keepsUpFrom = chosen != null && chosen.isQuorum() ? heightBefore : Long.MAX_VALUE;
        List<NodeHealth> judged = ParallelCalls.map(
                checked,
                probe -> probe.health().usable() ? ranking.judge(probe, chosen, best, keepsUpFrom) : probe.health());
        withoutDuplicates(judged).forEach(this::record);
        health.keySet().retainAll(nodes.stream().map(Node::url).toList());
        heightBefore = best == null ? Long.MAX_VALUE : best.health().answer().height();
        prefer(keepsUpFrom);
        strangers = ranked.stream()
                .filter(probe ->
                        !probe.health().usable() && probe.health().state().isAnswer())
                .filter(probe -> probe.health().state() != NodeState.OTHER_NETWORK)
                .map(NodeRanking.Probe::node)
                .toList();
        sawOtherGenesis = seen.stream().anyMatch(probe -> probe.health().state() == NodeState.OTHER_NETWORK);
    }

    /** Whether the wallet may follow a genesis. With a pinned network, only the operator's choice counts. */
    public boolean admits(BlockHash genesis) {
        return served.admits(genesis);
    }

    /** Whether no node is usable, and some have another genesis than the wallet's payments. */
    public boolean refusesGenesis() {
        return sawOtherGenesis && usable().isEmpty();
    }

    /** The ledger that the nodes have in the place of the wallet's; empty while any node is usable. */
    public Optional<CanonicalChain> otherLedger() {
        List<Node> all = strangers;
        return all.isEmpty() || !usable().isEmpty()
                ? Optional.empty()
                : Optional.of(new CanonicalChain(all.getFirst(), all.subList(1, all.size())));
    }

    /**
     * With several blocks per second, the node that answers last has the most work. Changing to it at each refresh
     * would show the wallet a chain that goes back and forth. An own node comes first, because balances and nonces
     * are unproven.
     */
    private void prefer(long keepsUpFrom) {
        List<NodeHealth> usable = health().stream().filter(NodeHealth::usable).toList();
        Optional<NodeHealth> own = own().filter(
                        each -> each.usable() && each.keepsUp(Math.min(keepsUpFrom, heightBefore)))
                .findFirst();
        Network chosen = network().orElse(null);
        if (chosen == null || !chosen.isQuorum()) {
            preferred = null;
        } else if (own.isPresent()) {
            preferred = own.get().url();
        } else if (usable.stream().noneMatch(each -> each.url().equals(preferred) && each.keepsUp(keepsUpFrom))) {
            preferred = usable.stream()
                    .min(NodeHealth.BEST_FIRST)
                    .map(NodeHealth::url)
                    .orElse(null);
        }
    }

    public TrackedBlocks trackedBlocks() {
        return trackedBlocks;
    }

    /** The network served, empty until a node has answered. */
    public Optional<Network> network() {
        return served.network();
    }

    /**
     * The network, which must be known before a transfer is accepted.
     *
     * @throws NodeUnavailableException if no node has responded yet
     */
    public Network requireNetwork() {
        return network()
                .orElseThrow(() -> new NodeUnavailableException(
                        "the network is unknown because no node has responded yet: " + reasons()));
    }

    /** The rules and the ledger time at the last health check of the best node. */
    public Optional<StatusView.LedgerView> ledger() {
        return usable().stream()
                .findFirst()
                .map(node -> healthOf(node).status())
                .map(StatusView::ledger);
    }

    /**
     * The usable nodes, the best first. A silent one comes last, because the next health check needs a timeout of its own
     * to exclude it. It stays in the list, because it may be the only one. So does one that withholds blocks.
     */
    public List<Node> usable() {
        String first = preferred;
        Comparator<NodeHealth> order = Comparator.comparing(
                        (NodeHealth each) -> !each.url().equals(first))
                .thenComparing(NodeHealth.BEST_FIRST);
        Map<Boolean, List<Node>> bySilence = source.get().stream()
                .map(node -> new NodeRanking.Probe(node, healthOf(node)))
                .filter(probe -> probe.health().usable())
                .sorted(Comparator.comparing(NodeRanking.Probe::health, order))
                .map(NodeRanking.Probe::node)
                .collect(Collectors.partitioningBy(node -> node.isSilent() || node.isWithholding()));
        return Stream.of(false, true).map(bySilence::get).flatMap(List::stream).toList();
    }

    /** Returns a chain reader for one round that prefers the best node; empty if no node is usable. */
    public Optional<CanonicalChain> chain() {
        List<Node> usable = usable();
        if (usable.isEmpty()) {
            return Optional.empty();
        }
        // A node that lags or is on another branch still has old blocks, and the reader verifies them.
        // A second address may be another node, because a node's key is only a claim.
        Stream<Node> behind = source.get().stream()
                .filter(node -> switch (healthOf(node).state()) {
                    case LAGGING, OTHER_BRANCH, SAME_NODE -> true;
                    case IN_USE, OTHER_LEDGER, OTHER_NETWORK, UNPROVEN, UNREACHABLE -> false;
                });
        List<Node> others = Stream.concat(usable.stream().skip(1), behind).toList();
        boolean hasEveryNode = source.get().stream()
                .filter(node -> !node.equals(usable.getFirst()) && !others.contains(node))
                .map(node -> healthOf(node).state())
                .allMatch(EnumSet.of(NodeState.OTHER_LEDGER, NodeState.OTHER_NETWORK)::contains);
        return Optional.of(new CanonicalChain(usable.getFirst(), others, hasEveryNode));
    }

    /** Whether the wallet believes the node that answers now. */
    public boolean trustsBest() {
        return usable().stream().limit(1).allMatch(this::trusts);
    }

    public boolean trusts(CanonicalChain chain) {
        return trusts(chain.best());
    }

    /** Whether its unproven figures count. A mining network must follow the most work, so it believes every node. */
    public boolean trusts(Node node) {
        return network().filter(Network::isQuorum).isEmpty() || isOwn(node.url());
    }

    public boolean isOwn(String url) {
        return own().anyMatch(each -> each.url().equals(url));
    }

    /** The nodes that may be own ones, whether they answer or not. */
    public List<OwnNode> ownNodes() {
        Set<String> urls =
                ownNodes.possibleAmong(onNetwork()).map(NodeHealth::url).collect(Collectors.toSet());
        return source.get().stream()
                .filter(node -> urls.contains(node.url()))
                .map(node ->
                        new OwnNode(node, healthOf(node), ownNodes.mayIncludeDns() && !ownNodes.isListed(node.url())))
                .toList();
    }

    /** Whether there may be own nodes that the wallet has no address of, because DNS does not list them now. */
    public boolean findsOwnNodesByDns() {
        return ownNodes.mayIncludeDns();
    }

    private Stream<NodeHealth> own() {
        return ownNodes.among(onNetwork());
    }

    private Stream<NodeHealth> onNetwork() {
        return health().stream().filter(each -> each.state() != NodeState.OTHER_NETWORK);
    }

    /** The nodes that may have the wallet's ledger, for answers that no proof covers. */
    public SecondOpinions secondOpinions() {
        return new SecondOpinions(
                this::isOwn,
                source.get().stream()
                        .map(node -> new NodeRanking.Probe(node, healthOf(node)))
                        .toList());
    }

    /** The highest block that no usable node has; 0 if one has all blocks, or none is usable. */
    public long missingUpTo() {
        return health().stream()
                .filter(NodeHealth::usable)
                .mapToLong(each -> each.answer().snapshot().baseHeight())
                .min()
                .orElse(0);
    }

    /** Whether no known node is unreachable, unproven or silent. */
    public boolean allAnswer() {
        return source.get().stream()
                .noneMatch(node -> node.isSilent() || !healthOf(node).state().isAnswer());
    }

    /** The result of the last request to a node. */
    public Contact lastContact(Node node) {
        NodeHealth known = health.get(node.url());
        if (known == null) {
            return Contact.NOT_ASKED;
        }
        return known.state().isAnswer() ? Contact.ANSWERED : Contact.FAILED;
    }

    /** What is known of every node, those of the configuration first. */
    public List<NodeHealth> health() {
        return source.get().stream().map(this::healthOf).toList();
    }

    /**
     * Asks the best node, and the next one when it does not answer.
     *
     * @throws NodeUnavailableException if none answers, or the call is interrupted
     */
    public <T> T ask(Function<Node, T> request) {
        @Nullable NodeUnavailableException last = null;
        for (Node node : usable()) {
            try {
                return request.apply(node);
            } catch (NodeUnavailableException e) {
                if (isInterruption(e)) {
                    throw e;
                }
                markFailed(node, e);
                last = e;
            }
        }
        if (last != null) {
            throw last;
        }
        throw new NodeUnavailableException("no node is usable at the moment: " + reasons());
    }

    /**
     * Asks the {@link #SUBMISSION_COPIES} best nodes at once; a further one for each that does not answer. Empty when
     * none answers. The call waits for all of them, so it asks silent nodes only if no other one has answered.
     */
    public <T> List<T> callSeveral(Function<Node, T> request) {
        List<Node> usable = usable();
        List<Node> responsive = usable.stream().filter(node -> !node.isSilent()).toList();
        List<Node> silent =
                usable.stream().filter(node -> !responsive.contains(node)).toList();
        List<T> answers = callFirstOf(responsive, request);
        return answers.isEmpty() ? callFirstOf(silent, request) : answers;
    }

    /** The same, but after an answer that suffices it waits only so long for the others. Their calls go on unobserved. */
    public <T> List<T> callSeveral(Duration patience, Predicate<T> suffices, Function<Node, T> request) {
        CompletableFuture<List<T>> answers = new CompletableFuture<>();
        Function<Node, T> limiting = request.andThen(answer -> {
            if (suffices.test(answer)) {
                var _ = answers.completeOnTimeout(List.of(answer), patience.toMillis(), TimeUnit.MILLISECONDS);
            }
            return answer;
        });
        return ParallelCalls.await(answers, () -> callSeveral(limiting));
    }

    /** Asks only the best node. Empty if it fails, or has not answered in time. Its call then goes on unobserved. */
    public <T> Optional<T> callBest(Duration patience, Function<Node, T> request) {
        return usable().stream()
                .findFirst()
                .flatMap(node -> ParallelCalls.await(
                        new CompletableFuture<Optional<T>>()
                                .completeOnTimeout(Optional.empty(), patience.toMillis(), TimeUnit.MILLISECONDS),
                        () -> callOne(node, request)));
    }

    private <T> List<T> callFirstOf(List<Node> candidates, Function<Node, T> request) {
        List<T> answers = new ArrayList<>();
        for (int next = 0; next < candidates.size() && answers.size() < SUBMISSION_COPIES; ) {
            int end = Math.min(candidates.size(), next + SUBMISSION_COPIES - answers.size());
            ParallelCalls.map(candidates.subList(next, end), node -> callOne(node, request))
                    .forEach(answer -> answer.ifPresent(answers::add));
            next = end;
        }
        return answers;
    }

    /** In one sentence, why there is no usable node. */
    public String reasons() {
        if (source.get().isEmpty()) {
            return "rensa.wallet.nodes and rensa.wallet.dns-names yield no node";
        }
        return String.join(
                "; ",
                health().stream()
                        .filter(one -> !one.usable())
                        .map(one -> one.url() + ": " + one.reason())
                        .toList());
    }

    private <T> Optional<T> callOne(Node node, Function<Node, T> request) {
        try {
            return Optional.of(request.apply(node));
        } catch (NodeUnavailableException e) {
            if (!isInterruption(e)) {
                markFailed(node, e);
            }
            return Optional.empty();
        }
    }

    /** An interrupted call says nothing about the node. The REST client does not always restore the thread's flag. */
    private static boolean isInterruption(NodeUnavailableException failure) {
        return Thread.currentThread().isInterrupted() || failure.hasCause(InterruptedException.class);
    }

    /** Excludes the node until a refresh. The last one stays after a timeout, which a busy wallet can cause itself. */
    private void markFailed(Node node, NodeUnavailableException failure) {
        LOG.debugf("node %s failed a request: %s", node.url(), failure.getMessage());
        String reason = TlsFailure.reason(failure).orElse("it failed the last request");
        synchronized (health) {
            if (!failure.hasCause(TimeoutException.class) || usable().size() > 1) {
                health.computeIfPresent(node.url(), (url, before) -> before.left(NodeState.UNREACHABLE, reason));
            }
        }
    }

    private void record(NodeHealth judged) {
        NodeHealth before = health.put(judged.url(), judged);
        if (before == null
                || before.state() != judged.state()
                || (judged.state() == NodeState.UNREACHABLE && !Objects.equals(before.reason(), judged.reason()))) {
            LOG.infof(
                    "node %s is %s%s",
                    judged.url(), judged.state().code(), judged.usable() ? "" : ": " + judged.reason());
        }
    }

    /** A node that answers at two addresses would get both copies of a transaction. */
    private static List<NodeHealth> withoutDuplicates(List<NodeHealth> judged) {
        Map<String, String> urlByKey = new HashMap<>();
        List<NodeHealth> all = new ArrayList<>();
        for (NodeHealth each : judged) {
            String first = each.usable() ? urlByKey.putIfAbsent(each.answer().nodeKey(), each.url()) : null;
            all.add(first == null ? each : each.left(NodeState.SAME_NODE, "it is the same node as " + first));
        }
        return all;
    }

    private NodeHealth healthOf(Node node) {
        return health.getOrDefault(node.url(), NodeHealth.unseen(node.url()));
    }
}
