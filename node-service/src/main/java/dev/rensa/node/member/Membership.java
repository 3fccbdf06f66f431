package dev.rensa.node.member;

import dev.rensa.node.discovery.CandidateSource;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.Endpoint;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.verdict.Rejection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/** Keeps the links of a running node in agreement with its list of members and with the votes. Thread-safe. */
public final class Membership implements AutoCloseable {

    private static final long CHECK_MILLIS = 250;
    private static final long RELOAD_MILLIS = 500;
    private static final Logger LOG = Logger.getLogger(Membership.class);

    private final PublicKey self;
    private final Optional<MemberFile> file;
    private final Supplier<Roster> roster;
    private final MemberNames names;
    private final Optional<MemberRule> rule;

    /** Two threads, so that a hanging disk delays no cut. */
    private final ScheduledExecutorService schedule = Executors.newScheduledThreadPool(
            2, Thread.ofPlatform().name("rensa-members-", 0).daemon().factory());

    /** These two belong to {@link #enforce}. */
    private MemberList enforcedList;

    private Roster enforcedRoster;

    /** Without a file it permits every node, and only remembers names. */
    public Membership(
            PublicKey self,
            Optional<MemberFile> file,
            Supplier<Roster> roster,
            MemberNames names,
            Supplier<MemberRule.Heights> heights) {
        this.self = self;
        this.file = file;
        this.roster = roster;
        this.names = names;
        this.rule = file.map(it -> new MemberRule(
                self, it::list, roster, heights, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime())));
        this.enforcedList = list();
        this.enforcedRoster = roster.get();
    }

    /** Why a node may not connect. */
    public Optional<Rejection> judge(NodeKey key) {
        return rule.flatMap(it -> it.judge(key));
    }

    /** The source of the members' addresses; none without a list. */
    public List<CandidateSource> sources() {
        return file.isPresent() ? List.of(new MemberSource(self, this::list, this::judge)) : List.of();
    }

    /**
     * Begins to watch the file and the links.
     *
     * @param whenChanged runs after a change of the list or of the validators
     */
    public void start(Supplier<List<PeerLink>> links, Runnable whenChanged) {
        rule.ifPresent(it -> repeat(CHECK_MILLIS, () -> enforce(it, links.get(), whenChanged)));
        repeat(RELOAD_MILLIS, () -> {
            file.ifPresent(MemberFile::reload);
            Map<PublicKey, String> heard = new HashMap<>();
            links.get().stream()
                    .filter(link -> !link.info().isVisitor())
                    .forEach(link -> heard.put(link.key().key(), link.info().name()));
            names.remember(heard);
        });
    }

    private void repeat(long millis, Runnable task) {
        Runnable guarded = () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.error("A check of the members failed, and will be repeated", e);
            }
        };
        var _ = schedule.scheduleWithFixedDelay(guarded, 0, millis, TimeUnit.MILLISECONDS);
    }

    private void enforce(MemberRule present, List<PeerLink> links, Runnable whenChanged) {
        present.observe(links.stream().map(PeerLink::key).toList());
        links.forEach(link -> present.judge(link.key()).ifPresent(link::disconnect));
        MemberList list = list();
        Roster now = roster.get();
        if (!list.equals(enforcedList) || !now.equals(enforcedRoster)) {
            enforcedList = list;
            enforcedRoster = now;
            whenChanged.run();
        }
    }

    /** Takes the name and the address for this node's line, in case the list has none. */
    public MemberReport report(String name, Optional<Endpoint> address, List<PeerLink> links) {
        MemberList list = list();
        return new MemberReport(
                list.byKey(self).orElseGet(() -> new MemberLine(name, self, address)),
                list,
                roster.get(),
                links.stream().map(link -> link.key().key()).collect(Collectors.toSet()));
    }

    private MemberList list() {
        return file.map(MemberFile::list).orElse(MemberList.EMPTY);
    }

    @Override
    public void close() {
        schedule.shutdown();
        try {
            // A write must not reach the data directory after the node has stopped.
            var _ = schedule.awaitTermination(RELOAD_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
