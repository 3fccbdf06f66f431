package dev.rensa.node.app;

import dev.rensa.node.api.NodeFacts;
import dev.rensa.node.app.settings.CannotStartException;
import dev.rensa.node.app.settings.NodeConfig;
import dev.rensa.node.app.settings.NodeSettings;
import dev.rensa.node.app.thread.WriterThread;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.discovery.AddressBook;
import dev.rensa.node.lab.Lab;
import dev.rensa.node.member.Membership;
import dev.rensa.node.peer.HostLookups;
import dev.rensa.node.peer.NodeIdentity;
import dev.rensa.node.peer.PeerTransport;
import dev.rensa.node.peer.PeerTransportConfig;
import dev.rensa.node.peer.link.LinkRule;
import dev.rensa.node.peer.link.PeerEvents;
import dev.rensa.node.peer.message.LocalTip;
import dev.rensa.service.listen.ListeningPort;
import dev.rensa.service.loop.WorkLoop;
import io.vertx.core.Vertx;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import org.jboss.logging.Logger;

/** The connections to other nodes, and the search for more. */
final class PeerNetwork implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(PeerNetwork.class);

    final Optional<Lab> lab;
    final PeerTransport transport;
    final PeerSearch search;
    final PeerTransportConfig settings;

    private final WorkLoop refreshing =
            new WorkLoop("rensa-peer-port", ListeningPort.PERIOD, Duration.ZERO, this::refresh);

    PeerNetwork(
            NodeConfig config,
            NodeIdentity identity,
            NodeFacts facts,
            OpenedChain store,
            PeerEvents logic,
            WriterThread writer,
            AddressBook book,
            Membership members,
            Vertx vertx,
            InstantSource clock) {
        this.lab = config.lab().enabled()
                ? Optional.of(new Lab(logic, clock, writer, SplittableRandom::new))
                : Optional.empty();
        ChainView chain = store.chain;
        LinkRule ofLab = lab.<LinkRule>map(it -> it::check).orElse(LinkRule.ALLOW_ALL);
        LinkRule permitted = key -> members.judge(key).or(() -> ofLab.judge(key));
        LinkRule rule = store.consensus
                .<LinkRule>map(votes -> new ValidatorLinks(
                        identity.nodeKey(), () -> votes.state().validators(), permitted))
                .orElse(permitted);
        this.settings = NodeSettings.transport(
                config, chain.networkHash(), chain.genesis().maxBlockBytes(), facts);
        HostLookups names = new HostLookups();
        this.transport = new PeerTransport(
                vertx,
                settings,
                identity,
                () -> localTip(chain.head()),
                clock,
                System::nanoTime,
                names,
                rule,
                lab.<PeerEvents>map(it -> it).orElse(logic),
                writer);
        this.search = new PeerSearch(
                config,
                transport,
                book,
                settings.network(),
                clock,
                new SecureRandom(),
                vertx,
                names,
                members.sources());
        lab.ifPresent(it -> it.whenHealed(search::soon));
    }

    /**
     * Listens for peers and begins to search.
     *
     * @throws CannotStartException if the port cannot be used
     */
    void start() {
        if (lab.isPresent()) {
            LOG.warn("The lab is on (rensa.lab.enabled): anyone with the admin key can cut this node's "
                    + "links, add delay or loss to them, make its validator lie, and move the ledger clock. Use it "
                    + "on test networks only.");
        }
        listen();
        refreshing.start();
        search.begin();
    }

    Optional<PeerCertificate> certificate() {
        return transport
                .certificates()
                .flatMap(inUse -> PeerCertificate.of(settings.tls().orElseThrow(), inUse));
    }

    @Override
    public void close() {
        refreshing.close();
        search.close();
        transport.close();
    }

    private void listen() {
        try {
            transport.start().toCompletableFuture().join();
        } catch (CompletionException e) {
            throw new CannotStartException("The node cannot listen for peers (rensa.peer.host, rensa.peer.port): "
                    + Objects.requireNonNullElse(e.getCause(), e).getMessage());
        }
    }

    private void refresh() throws InterruptedException {
        Thread.sleep(ListeningPort.PERIOD);
        transport.refresh();
    }

    private static LocalTip localTip(ChainHead head) {
        return new LocalTip(head.height(), head.hash(), head.work());
    }
}
