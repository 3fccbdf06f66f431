package dev.rensa.node.app;

import dev.rensa.node.app.report.NodeEvents;
import dev.rensa.node.app.settings.NodeConfig;
import dev.rensa.node.app.settings.NodeSettings;
import dev.rensa.node.app.thread.BackgroundThread;
import dev.rensa.node.app.thread.ParallelSignatureChecks;
import dev.rensa.node.app.thread.WriterThread;
import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.node.chain.Chain;
import dev.rensa.node.core.NodeCore;
import dev.rensa.node.discovery.AddressBook;
import dev.rensa.node.join.Invitations;
import dev.rensa.node.join.JoinServer;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.node.peer.link.PeerEvents;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.quorum.QuorumNode;
import dev.rensa.node.quorum.ValidatorLab;
import dev.rensa.node.quorum.time.Clocks;
import dev.rensa.node.quorum.time.StepLimit;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The parts that the writer thread runs, with the threads that check signatures and serve peers for them. */
final class NodeLogic implements AutoCloseable {

    final AdjustedClock ledgerClock;
    final Mempool mempool;
    final NodeCore core;

    /** Empty on a network that mines. */
    final Optional<QuorumNode> quorum;

    final Optional<ValidatorLab> validatorLab;
    final Optional<LedgerMark> ledgerMark;

    private final ParallelSignatureChecks checks;
    private final BackgroundThread serving;
    private final BackgroundThread servingStates;

    NodeLogic(
            NodeConfig config,
            OpenedChain store,
            WriterThread writer,
            QuorumNode.Self self,
            AddressBook book,
            NodeEvents events,
            InstantSource clock) {
        Chain chain = store.chain;
        boolean isReal = !DevelopmentGenesis.isOpenToAll(chain.genesis());
        StepLimit stepLimit = QuorumStart.stepLimit(isReal, config.confirmedDate());
        this.ledgerClock = new AdjustedClock(chain, clock);
        this.checks = new ParallelSignatureChecks(chain.networkHash(), writer);
        this.serving = new BackgroundThread("rensa-serving", writer);
        this.servingStates = new BackgroundThread("rensa-serving-states", writer);
        this.mempool = new Mempool(chain, ledgerClock, NodeSettings.mempool(config), events);
        this.core = new NodeCore(
                chain,
                mempool,
                checks,
                serving,
                servingStates,
                clock,
                new SecureRandom(),
                writer,
                NodeSettings.history(config, chain.genesis(), self.key()),
                book::isProved,
                events);

        this.quorum = store.consensus.map(votes -> new QuorumNode(
                chain,
                votes,
                store.storage,
                mempool,
                checks,
                core,
                core.relay(),
                block -> core.mined(block, _ -> {}),
                self,
                new Clocks(ledgerClock, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), writer, stepLimit),
                new SecureRandom(),
                events.validatorReporter()));
        quorum.map(QuorumNode::pacemaker).ifPresent(events::drive);
        store.consensus.ifPresent(votes -> events.certifyWith(votes::certificate));
        quorum.filter(_ -> QuorumStart.takeFirstStartMark(config.dataDir())).ifPresent(QuorumNode::markFirstStart);
        quorum.ifPresent(it -> QuorumStart.isNewNetwork(config.newNetwork(), isReal, chain, clock.instant())
                .ifPresent(it::expectNewNetwork));
        this.ledgerMark = quorum.map(_ -> new LedgerMark(config.dataDir(), chain));
        ledgerMark.ifPresent(LedgerMark::update);
        ledgerMark.filter(LedgerMark::isSet).flatMap(_ -> quorum).ifPresent(QuorumNode::markLedgerSeen);
        this.validatorLab = quorum.filter(_ -> config.lab().enabled())
                .map(it -> new ValidatorLab(it, store.consensus.orElseThrow(), self, store.storage));
    }

    /** The part that receives the events of peers first. */
    PeerEvents peerEvents(Invitations invitations, Timers timers) {
        PeerEvents logic =
                validatorLab.<PeerEvents>map(it -> it).or(() -> quorum).orElse(core);
        return new JoinServer(logic, invitations, timers, servingStates);
    }

    @Override
    public void close() {
        ledgerMark.ifPresent(LedgerMark::update);
        checks.close();
        serving.close();
        servingStates.close();
    }
}
