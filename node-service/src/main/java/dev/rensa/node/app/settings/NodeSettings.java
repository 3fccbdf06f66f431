package dev.rensa.node.app.settings;

import dev.rensa.node.api.ApiSettings;
import dev.rensa.node.api.NodeFacts;
import dev.rensa.node.member.MemberFile;
import dev.rensa.node.mempool.MempoolLimits;
import dev.rensa.node.peer.NodeIdentity;
import dev.rensa.node.peer.PeerGroup;
import dev.rensa.node.peer.PeerLimits;
import dev.rensa.node.peer.PeerTransportConfig;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.tls.PeerTls;
import dev.rensa.node.snapshot.HistoryPolicy;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.quorum.Seal;
import dev.rensa.service.http.event.EventLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts the configuration to the settings of each package. */
public final class NodeSettings {

    private NodeSettings() {}

    public static MempoolLimits mempool(NodeConfig config) {
        NodeConfig.MempoolSettings mempool = config.mempool();
        return new MempoolLimits(
                mempool.maxBytes(),
                mempool.maxPerSender(),
                mempool.maxNonceGap(),
                mempool.expiry().toMillis());
    }

    /** How the node with this key fills an empty store, and how long it keeps blocks. */
    public static HistoryPolicy history(NodeConfig config, Genesis genesis, PublicKey self) {
        Optional<Duration> window = config.history().window();
        if (window.isPresent() && genesis.quorum().isEmpty()) {
            throw new CannotStartException("rensa.history.window is only for quorum networks. Remove the setting.");
        }
        long interval = genesis.checkpointInterval();
        if (window.isPresent() && !Seal.isAt(interval, RulesVersion.NEWEST, interval + 1)) {
            throw new CannotStartException("rensa.history.window needs a checkpoint interval of 3 to 2,000 blocks, and"
                    + " this network has " + interval + ". Remove the setting.");
        }
        return new HistoryPolicy(config.sync().mode(), window, self);
    }

    public static ApiSettings api(NodeConfig config) {
        return new ApiSettings(
                AdminKeyChoice.of(config.adminKey(), config.adminKeyFile()),
                config.history().holdKey().filter(key -> !key.isBlank()),
                config.api().maxTransactionBody(),
                config.api().maxBatch(),
                config.api().allowedHosts().orElse(List.of()).stream()
                        .map(host -> host.toLowerCase(Locale.ROOT))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /** The configured limits of the event stream, checked against their minimums. */
    public static EventLimits events(NodeConfig config) {
        NodeConfig.Events events = config.events();
        requireAtLeast("rensa.events.buffer-events", events.bufferEvents(), 1);
        requireAtLeast("rensa.events.buffer-bytes", events.bufferBytes(), 1);
        requireAtLeast("rensa.events.keep-alive", events.keepAlive().toMillis(), 1_000);
        requireAtLeast("rensa.events.resume-window", events.resumeWindow().toMillis(), 0);
        return new EventLimits(
                config.api().maxEventClients(),
                events.bufferEvents(),
                events.bufferBytes(),
                events.resumeWindow().toMillis(),
                events.keepAlive().toMillis());
    }

    private static void requireAtLeast(String setting, long value, long least) {
        if (value < least) {
            throw new CannotStartException(setting + " is " + value + "; it must be at least " + least + ".");
        }
    }

    /** The settings of the peer transport. {@code network} is the hash of block 0. */
    public static PeerTransportConfig transport(
            NodeConfig config, BlockHash network, int maxBlockBytes, NodeFacts facts) {
        NodeConfig.Peer peer = config.peer();
        try {
            return new PeerTransportConfig(
                    PeerGroup.identify(network, peer.group()),
                    peer.admitUngrouped() ? Optional.of(network) : Optional.empty(),
                    peer.host(),
                    peer.port(),
                    peer.advertisedHost(),
                    facts.name(),
                    PeerInfo.agentOf("rensa/" + facts.version()),
                    allowedKeys(peer),
                    maxBlockBytes,
                    tls(peer),
                    PeerLimits.DEFAULT.withPeers(
                            peer.max(), Math.min(peer.max(), peer.maxOutbound()), peer.maxPerAddress()));
        } catch (IllegalArgumentException e) {
            throw new CannotStartException("The peer settings (rensa.peer, rensa.name) are invalid: " + e.getMessage());
        }
    }

    private static Set<NodeKey> allowedKeys(NodeConfig.Peer peer) {
        return peer.allowedKeys().orElse(List.of()).stream()
                .map(NodeSettings::nodeKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static NodeKey nodeKey(String text) {
        try {
            return NodeKey.parse(text.strip());
        } catch (InvalidMemberException e) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" in rensa.peer.allowed-keys is not a node key. " + e.getMessage(), e);
        }
    }

    /** The certificate authority of the links, if there is one. */
    public static Optional<PeerTls> authority(NodeConfig config) {
        try {
            return tls(config.peer());
        } catch (IllegalArgumentException e) {
            throw new CannotStartException("The peer settings (rensa.peer.tls) are invalid: " + e.getMessage());
        }
    }

    /** Requires all TLS settings or none, so that a partial configuration is not mistaken for a working one. */
    private static Optional<PeerTls> tls(NodeConfig.Peer peer) {
        NodeConfig.Tls tls = peer.tls();
        if (tls.certificate().isEmpty() && tls.key().isEmpty() && tls.trust().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new PeerTls(
                required("certificate", tls.certificate()),
                required("key", tls.key()),
                required("trust", tls.trust()),
                tls.mutual()));
    }

    private static Path required(String name, Optional<Path> file) {
        return file.orElseThrow(() -> new IllegalArgumentException("rensa.peer.tls." + name
                + " is missing: TLS with an authority needs a certificate, its key and a trust store"));
    }

    /** The configured node key, or the one in the data directory, which is created at the first start. */
    public static NodeIdentity identity(NodeConfig config) {
        Path dataDirectory = config.dataDir();
        Optional<Path> given = config.keyFile().filter(Files::exists);
        if (given.isPresent()) {
            return readKey(given.get());
        }
        try {
            Files.createDirectories(dataDirectory);
            return NodeIdentity.loadOrCreate(dataDirectory);
        } catch (IOException e) {
            throw new CannotStartException(
                    "The data directory " + dataDirectory + " (rensa.data-dir) cannot be used: " + e, e);
        }
    }

    /** The list of members, if one is set. */
    public static Optional<MemberFile> members(NodeConfig config) {
        return config.membersFile().map(file -> {
            try {
                return new MemberFile(file, Files.createDirectories(config.dataDir()), config.membersStayRemoved());
            } catch (IOException e) {
                throw new CannotStartException(String.valueOf(e.getMessage()));
            }
        });
    }

    private static NodeIdentity readKey(Path file) {
        try {
            return NodeIdentity.load(file);
        } catch (IOException e) {
            throw new CannotStartException(
                    "The node key " + file + " (rensa.key-file) cannot be used: " + e.getMessage());
        }
    }

    public static PublicKey minerAccount(NodeConfig config, Genesis genesis, NodeIdentity identity) {
        try {
            return config.mining()
                    .address()
                    .map(address ->
                            Address.parse(address, genesis.addressPrefix()).key())
                    .orElse(identity.nodeKey().key());
        } catch (InvalidAddressException e) {
            throw new CannotStartException("The miner's address (rensa.mining.address) is invalid: " + e.getMessage());
        }
    }
}
