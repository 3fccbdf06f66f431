package dev.rensa.node.app;

import dev.rensa.node.api.ApiSettings;
import dev.rensa.node.api.EventStream;
import dev.rensa.node.api.LabControl;
import dev.rensa.node.api.Miner;
import dev.rensa.node.api.NetworkReport;
import dev.rensa.node.api.NodeFacts;
import dev.rensa.node.api.Submissions;
import dev.rensa.node.api.ValidatorControl;
import dev.rensa.node.api.history.HistoryControl;
import dev.rensa.node.app.miner.NoMiner;
import dev.rensa.node.app.report.NodeCounters;
import dev.rensa.node.app.report.ValidatorGauges;
import dev.rensa.node.app.settings.NodeConfig;
import dev.rensa.node.app.settings.NodeSettings;
import dev.rensa.node.app.settings.SettingsBounds;
import dev.rensa.node.app.settings.SettingsCheck;
import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.joint.ProposalQueue;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.service.http.event.EventLimits;
import dev.rensa.service.listen.ListeningReport;
import dev.rensa.service.tls.ExpiryGauges;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.Startup;
import io.quarkus.runtime.StartupEvent;
import io.vertx.core.Vertx;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.time.InstantSource;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Starts and stops the node with the service, and exposes its parts as CDI beans. */
@Singleton
class NodeBeans {

    private final RunningNode node;
    private final ValidatorGauges validatorGauges;

    NodeBeans(
            NodeConfig config,
            @ConfigProperty(name = "quarkus.application.version") String version,
            Vertx vertx,
            InstantSource clock,
            EventStream stream,
            NodeCounters counters,
            MeterRegistry registry) {
        SettingsCheck.check(ConfigProvider.getConfig());
        SettingsBounds.check(config);
        this.node = new RunningNode(config, version, vertx, clock, stream, counters);
        new NodeGauges(registry, node).register(stream);
        this.validatorGauges = new ValidatorGauges(registry);
        ExpiryGauges.registerFiles(registry, "peer", node.peers.transport::certificates);
    }

    /** Runs before the observers with the default priority, one of which lets {@link NodeJobs} begin. */
    void start(@Observes @Priority(Interceptor.Priority.APPLICATION) StartupEvent event, ListeningReport report) {
        node.start();
        report.show(node.peers.transport.listening());
    }

    void stop(@Observes ShutdownEvent event, MeterRegistry registry) {
        node.stop();
        // The registry is global. After a restart in the same JVM, its meters would still read this node.
        registry.getMeters().stream()
                .filter(meter -> meter.getId().getName().startsWith("rensa."))
                .forEach(registry::remove);
    }

    @Produces
    @Singleton
    RunningNode node() {
        return node;
    }

    @Produces
    @Singleton
    ValidatorGauges validatorGauges() {
        return validatorGauges;
    }

    @Produces
    @Singleton
    ChainView chain() {
        return node.store.chain;
    }

    @Produces
    @Singleton
    Genesis genesis() {
        return node.store.chain.genesis();
    }

    @Produces
    @Singleton
    Mempool mempool() {
        return node.logic.mempool;
    }

    @Produces
    @Singleton
    ProposalQueue proposals() {
        return node.logic.core.proposals();
    }

    @Produces
    @Singleton
    AdjustedClock ledgerClock() {
        return node.logic.ledgerClock;
    }

    @Produces
    @Singleton
    Submissions submissions() {
        return node.submissions;
    }

    @Produces
    @Singleton
    Miner miner() {
        return node.logic.quorum.isPresent() ? new NoMiner(node.miner.status().account()) : node.miner;
    }

    @Produces
    @Singleton
    ValidatorControl validators() {
        return node.logic
                .quorum
                .<ValidatorControl>map(quorum -> new RunningValidatorControl(
                        node.facts.nodeKey(),
                        quorum,
                        node.store.consensus.orElseThrow(),
                        node.store.chain,
                        node.peers.transport,
                        node.writer,
                        node.names,
                        node::standstill))
                .orElseGet(NoValidators::new);
    }

    @Produces
    @Singleton
    LabControl lab() {
        return new LabSwitch(node.peers.lab, node.logic.validatorLab, node.logic.quorum, node.writer);
    }

    @Produces
    @Singleton
    HistoryControl history(NodeConfig config) {
        return new HistorySwitch(
                config.history().window(),
                node.store.chain.history(),
                node.logic.core.snapshotServer(),
                node.facts.nodeKey(),
                node.writer);
    }

    @Produces
    @Singleton
    NodeFacts facts() {
        return node.facts;
    }

    @Produces
    @Singleton
    NetworkReport network() {
        return new NetworkWatch(node);
    }

    /** Beans that need no node. */
    @Singleton
    static class Independent {

        @Produces
        @Singleton
        InstantSource clock() {
            return InstantSource.system();
        }

        @Produces
        @Singleton
        @Startup(Interceptor.Priority.LIBRARY_BEFORE)
        ApiSettings apiSettings(NodeConfig config) {
            return NodeSettings.api(config);
        }

        @Produces
        @Singleton
        EventLimits eventLimits(NodeConfig config) {
            return NodeSettings.events(config);
        }
    }
}
