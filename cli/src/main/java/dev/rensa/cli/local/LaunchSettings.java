package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.host.HostAddresses;
import dev.rensa.protocol.member.Endpoint;
import dev.rensa.protocol.quorum.TrustedBlock;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings that the launcher gives a process. They would override those of the user. So each one either gives way
 * to the user's value, or refuses it.
 */
public final class LaunchSettings {

    static final String TEMPORARY_FOLDER = "java.io.tmpdir";
    static final String GENESIS_FILE = "rensa.genesis-file";
    public static final String TRUSTED_BLOCK = "rensa.trusted-block";
    public static final String LAB = "rensa.lab.enabled";
    public static final String KEY_FILE = "rensa.key-file";
    public static final String MEMBERS_FILE = "rensa.members-file";
    public static final String NODE_KEY_FILE = "rensa.admin-key-file";
    static final String GROUP = "rensa.peer.group";
    static final String PEER_HOST = "rensa.peer.host";
    static final String SERVE_HOST = "rensa.serve.host";
    static final String WALLET_KEY_FILE = "rensa.wallet.access.admin-key-file";

    private static final String ADVERTISED_HOST = "rensa.peer.advertised-host";
    private static final String WALLET_NODES = "rensa.wallet.nodes";
    private static final String PUBLIC_URL = "rensa.wallet.public-url";
    private static final String WALLET_URL = "rensa.explorer.wallet-url";
    private static final String PEERS = "rensa.discovery.static";
    private static final String CERTIFICATE = "quarkus.tls.serve.key-store.pem.0.cert";
    private static final String CERTIFICATE_KEY = "quarkus.tls.serve.key-store.pem.0.key";

    /** These decide who reaches a process. {@code up} restarts a process that runs with other values. */
    private static final List<String> OF_LINKS = List.of(
            PEER_HOST, ADVERTISED_HOST, PEERS, MEMBERS_FILE, SERVE_HOST, CERTIFICATE, CERTIFICATE_KEY, Wsl.ONLY_IPV4);

    private static final String ONLY_LOOPBACK = "This port is open only on this machine. ./rensa up --serve ADDRESS"
            + " opens the wallet and the explorer to other devices.";

    private final String process;
    private final UserSettings user;
    private final Map<String, String> settings = new LinkedHashMap<>();

    public LaunchSettings(String process, UserSettings user) {
        this.process = process;
        this.user = user;
    }

    /** The settings of a service of the network. */
    public static LaunchSettings ofService(ProcessName name, NetworkHome home, NetworkSettings network)
            throws IOException {
        LaunchSettings settings = onData(name, home, home.temporary(name))
                .require("quarkus.http.host", NetworkSettings.HOST, ONLY_LOOPBACK)
                .require(
                        "quarkus.http.port",
                        network.httpPort(name),
                        byOption("--" + name.kind().word() + "-port"))
                .require("quarkus.management.host", NetworkSettings.HOST, ONLY_LOOPBACK)
                .require("quarkus.management.port", network.managementPort(name), byOption("--management-port"));
        settings.trust(name, home);
        if (Wsl.isPresent(home.environment()) && !Wsl.needsIpv6(name, network.links(), HostAddresses.external())) {
            settings.propose(Wsl.ONLY_IPV4, true);
        }
        String nodes = network.nodes().stream().map(URI::toString).collect(Collectors.joining(","));
        return switch (name.kind()) {
            case NODE -> settings.ofNode(name, home, network);
            case WALLET -> settings.withOwnNodes(nodes).ofWallet(home, network);
            case EXPLORER ->
                settings.propose("rensa.explorer.nodes", nodes)
                        .propose(WALLET_URL, forBrowsers(ProcessName.WALLET, home, network))
                        .served(name, home, network.links(), "rensa.explorer.allowed-hosts");
        };
    }

    /** The settings of any program that opens a service's data. {@link RunningProcess} recognises the first two. */
    static LaunchSettings onData(ProcessName name, NetworkHome home, Path temporary) throws IOException {
        LaunchSettings settings = new LaunchSettings(name.toString(), home.userSettings(name))
                .propose(TEMPORARY_FOLDER, temporary)
                .require(name.kind().dataSetting(), home.data(name), "RENSA_HOME chooses the folder of all data.");
        return name.isNode() && home.hasGenesis()
                ? settings.require(GENESIS_FILE, home.genesis(), byOption("--genesis"))
                : settings;
    }

    private LaunchSettings ofNode(ProcessName name, NetworkHome home, NetworkSettings network) throws IOException {
        int lastPort = Math.min(network.peerPort(ProcessName.node(ProcessName.MAX_NODES)), Endpoint.MAX_PORT);
        ofIdentity(name, home, network.links());
        ofPeers(name, home, network.links());
        require("rensa.peer.port", network.peerPort(name), byOption("--peer-port"));
        propose("rensa.discovery.probe.hosts", NetworkSettings.HOST);
        propose("rensa.discovery.probe.ports", network.firstPeerPort() + "-" + lastPort);
        require(LAB, network.hasLab(), byOption("--lab or --no-lab"));
        if (Files.exists(home.nodesKeyFile()) && !user.hasNodeKey()) {
            set(NODE_KEY_FILE, home.nodesKeyFile());
        }
        return this;
    }

    public static String trustedBlockOf(ProcessName name) {
        return name.isNode() ? TRUSTED_BLOCK : "rensa." + name + ".trusted-block";
    }

    private void trust(ProcessName name, NetworkHome home) throws IOException {
        String setting = trustedBlockOf(name);
        Optional<String> ofRestore = home.trustedBlock();
        Optional<TrustedBlock> later = ofRestore.flatMap(TrustedBlock::parse).filter(block -> block.slot() == 0);
        if (later.isPresent() && !name.isNode()) {
            // The service may keep the restore's value, because it recognises lost blocks by that slot.
            propose(setting, later.get());
        } else if (ofRestore.isPresent()) {
            String advice = "After a restore, all services take the value from " + home.trustedBlockFile() + ".";
            require(setting, ofRestore.get(), advice);
        } else {
            home.userSettings(ProcessName.FIRST_NODE)
                    .find(TRUSTED_BLOCK)
                    .filter(_ -> !name.isNode())
                    .ifPresent(given -> propose(setting, given.value()));
            DurableFiles.readValue(home.joinBlockFile()).ifPresent(block -> propose(setting, block));
        }
    }

    private void ofIdentity(ProcessName node, NetworkHome home, OutsideLinks links) {
        boolean isFirst = node.equals(ProcessName.FIRST_NODE);
        Optional<String> own = links.find(LinkEntry.NAME).map(name -> isFirst ? name : name + "-" + node.number());
        propose("rensa.name", own.orElse(node.toString()));
        if (isFirst && own.isPresent()) {
            require(KEY_FILE, home.ownKeyFile(), byOption("--validator"));
        }
    }

    /** A node-1 that listens elsewhere than on loopback still finds the folder's other nodes by its own probes. */
    private void ofPeers(ProcessName node, NetworkHome home, OutsideLinks links) throws IOException {
        Optional<String> host = links.find(LinkEntry.LISTEN).filter(_ -> node.equals(ProcessName.FIRST_NODE));
        Optional<String> bound = host.flatMap(_ -> links.peerHost(home.hasMembers()));
        require(PEER_HOST, bound.orElse(NetworkSettings.HOST), byOption("--listen"));
        host.ifPresent(it -> propose(ADVERTISED_HOST, it));
        String further = user.find(PEERS).map(given -> "," + given.value()).orElse("");
        links.find(LinkEntry.PEERS).ifPresent(peers -> set(PEERS, peers + further));
        if (home.hasMembers()) {
            require(MEMBERS_FILE, home.membersFile(), "./rensa members changes that list.");
        }
        if (links.has(LinkEntry.PEERS)) {
            require(GROUP, links.find(LinkEntry.GROUP).orElse(""), "The join text names the group.");
        }
        FolderGroup.proposed(home, links)
                .ifPresent(group -> propose(GROUP, group).propose("rensa.peer.admit-ungrouped", true));
    }

    /** A list of the user may have other organisations' nodes, so only the user can say which to believe. */
    private LaunchSettings withOwnNodes(String nodes) {
        return user.find(WALLET_NODES).isPresent()
                ? this
                : set(WALLET_NODES, nodes).propose("rensa.wallet.own-nodes", nodes);
    }

    private LaunchSettings ofWallet(NetworkHome home, NetworkSettings network) throws IOException {
        propose("rensa.wallet.explorer-url", forBrowsers(ProcessName.EXPLORER, home, network));
        network.servedUrl(ProcessName.WALLET).ifPresent(url -> propose(PUBLIC_URL, url));
        // The key stays after --no-serve, because a wallet with a till's key admits nobody without a key.
        if (Files.exists(home.walletKeyFile()) && !user.hasWalletKey()) {
            set(WALLET_KEY_FILE, home.walletKeyFile());
        }
        return served(ProcessName.WALLET, home, network.links(), "rensa.wallet.access.allowed-hosts");
    }

    /** Whether {@code --serve} opens a service. The explorer needs no key, so it would publish a real or closed ledger. */
    public static boolean mayServe(ProcessName name, NetworkHome home) throws IOException {
        return name.equals(ProcessName.WALLET)
                || !(home.hasMembers() || home.isReal())
                || home.userSettings(name).find(SERVE_HOST).isPresent();
    }

    private LaunchSettings served(ProcessName name, NetworkHome home, OutsideLinks links, String allowedHosts)
            throws IOException {
        if (!mayServe(name, home)) {
            return this;
        }
        links.find(LinkEntry.SERVE).ifPresent(host -> {
            require(SERVE_HOST, links.serveHost().orElseThrow(), byOption("--serve"));
            if (HostAddresses.literal(host).isEmpty()) {
                propose(allowedHosts, host);
            }
        });
        links.find(LinkEntry.CERTIFICATE).ifPresent(file -> require(CERTIFICATE, file, byOption("--certificate")));
        links.find(LinkEntry.CERTIFICATE_KEY)
                .ifPresent(file -> require(CERTIFICATE_KEY, file, byOption("--certificate-key")));
        return this;
    }

    private static URI forBrowsers(ProcessName name, NetworkHome home, NetworkSettings network) throws IOException {
        return mayServe(name, home) ? network.servedUrl(name).orElse(network.url(name)) : network.url(name);
    }

    /** Whether a process has the links to other machines that these settings would give it. */
    public boolean hasLinksOf(RunningProcess running) {
        String command = SystemProcesses.commandLine(running.handle());
        // A URL that the user has given, then or now, is no reason for a restart.
        Stream<String> announced = Stream.of(PUBLIC_URL, WALLET_URL)
                .filter(setting -> settings.containsKey(setting) && command.contains(" -D" + setting + "="));
        return Stream.concat(OF_LINKS.stream(), announced)
                .allMatch(setting -> settings.containsKey(setting)
                        ? command.contains(" -D" + setting + "=" + settings.get(setting) + " ")
                        : !command.contains(" -D" + setting + "="));
    }

    /** Sets a value unless the user has given one. */
    LaunchSettings propose(String setting, Object value) {
        return user.find(setting).isPresent() ? this : set(setting, value);
    }

    /** Sets a value, and refuses another one of the user. The advice is a sentence. */
    public LaunchSettings require(String setting, Object value, String advice) {
        Optional<UserSettings.Given> other = user.find(setting).filter(given -> !means(given.value(), value));
        if (other.isPresent()) {
            throw CommandFailure.refused(
                    "setting-conflict",
                    setting + " is '" + other.get().value() + "' in "
                            + other.get().place() + ", but " + process + " needs " + value + ". Remove that setting. "
                            + advice);
        }
        return set(setting, value);
    }

    /** Sets a value that the command itself asks for. */
    LaunchSettings set(String setting, Object value) {
        settings.put(setting, value.toString());
        return this;
    }

    public Map<String, String> toMap() {
        return new LinkedHashMap<>(settings);
    }

    private static boolean means(String given, Object value) {
        if (given.equalsIgnoreCase(value.toString())) {
            return true;
        }
        try {
            // Another spelling of a folder, or a copy of a file.
            return value instanceof Path path && Files.mismatch(path, Path.of(given)) < 0;
        } catch (IOException _) {
            return false;
        }
    }

    private static String byOption(String option) {
        return "./rensa up sets it with " + option + ".";
    }
}
