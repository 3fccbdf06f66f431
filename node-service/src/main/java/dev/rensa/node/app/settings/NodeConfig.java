package dev.rensa.node.app.settings;

import dev.rensa.node.mining.MiningMode;
import dev.rensa.node.snapshot.SyncMode;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The settings of a node. {@link SettingsBounds} has their ranges. */
@ConfigMapping(prefix = "rensa")
public interface NodeConfig {

    /** The directory for the node's key, chain and mempool. Each node needs its own. */
    @WithDefault("data")
    Path dataDir();

    /**
     * File with this node's key, such as a validator's from a Secret. If the file does not exist, the node uses the key
     * in its data directory.
     */
    Optional<Path> keyFile();

    /**
     * A display name, at most 64 characters of printable ASCII; {@code node-} and the start of the node key if unset.
     */
    Optional<String> name();

    /**
     * The list of members, which is reloaded while the node runs. Only its members and the present validators may
     * connect, and only with TLS. Its name for this node overrides {@link #name}.
     */
    Optional<Path> membersFile();

    /** Whether the node refuses a list that is older than the one in force, as after a rollback. */
    @WithDefault("false")
    boolean membersStayRemoved();

    /** The network's genesis document, or a folder with its parts; the development network if unset. */
    Optional<Path> genesisFile();

    /** The hash of the network. If set, the node refuses any other genesis. */
    Optional<String> networkHash();

    /**
     * A recent final block of a quorum network, as {@code HEIGHT:HASH}. The node accepts no chain without it, so the
     * keys of former validators cannot deceive it. After a restore it is {@code HEIGHT:HASH:SLOT}.
     */
    Optional<String> trustedBlock();

    /**
     * Arms this validator for a version of the rules. The network switches when all validators are armed, and cannot
     * return. The arming waits while a connected node is too old.
     */
    Optional<Integer> armRules();

    /**
     * Says that the network is installed for the first time, so that a quorum of its validators can begin. It counts
     * only for a start within an hour of the genesis. With false, validators never begin a ledger by themselves.
     */
    Optional<Boolean> newNetwork();

    /**
     * Today's date, such as {@code 2027-01-31}. In production, a validator needs it to vote for a block that moves
     * ledger time by more than four days.
     */
    Optional<String> confirmedDate();

    /** {@code text} or {@code json}. All services read it before they start to log; here it only becomes a known name. */
    @WithName("log.format")
    @WithDefault("text")
    String logFormat();

    /** Whether the node runs in production. It then refuses the development network, whose faucet key is public. */
    @WithDefault("false")
    boolean production();

    /**
     * Maximum number of blocks that are ever abandoned for a better branch; a deeper reorganisation is refused with an
     * alert.
     */
    @WithDefault("10000")
    int maxReorgDepth();

    /** The key for administrative calls. Without one, they are allowed only on loopback. */
    Optional<String> adminKey();

    /** File with that key, instead. If the file does not exist, the node refuses all administrative calls. */
    Optional<Path> adminKeyFile();

    Peer peer();

    Discovery discovery();

    Sync sync();

    HistorySettings history();

    Mining mining();

    MempoolSettings mempool();

    Api api();

    Events events();

    Lab lab();

    /** Connections to other nodes. */
    interface Peer {

        /** Address to listen on; {@code 0.0.0.0} for all. Only this machine reaches the default. */
        @WithDefault("127.0.0.1")
        String host();

        /** Port to listen on; 0 lets the system choose. */
        @WithDefault("7400")
        int port();

        /** Name or address under which others reach this node; if unset, where its connections come from. */
        Optional<String> advertisedHost();

        /** Maximum number of connections, in both directions together. */
        @WithDefault("64")
        int max();

        /** Maximum number of outbound connections. An eighth of all connections is reserved for them. */
        @WithDefault("8")
        int maxOutbound();

        /** Maximum number of connections that come from one address; loopback is exempt. */
        @WithDefault("24")
        int maxPerAddress();

        /** Node keys, each in either form; if set, every other node is refused. */
        Optional<List<String>> allowedKeys();

        /** Any text; if set, the node connects only to nodes of the same genesis that have the same text here. */
        Optional<String> group();

        /** Whether a node with a group admits nodes without one that dial it. */
        @WithDefault("false")
        boolean admitUngrouped();

        Tls tls();
    }

    /** Encryption between nodes. The three files add a certificate authority to the check of the node keys. */
    interface Tls {

        /** Whether nodes without TLS are refused. With the three files they always are. */
        @WithDefault("false")
        boolean required();

        /** PEM file of this node's certificate, with its chain. */
        Optional<Path> certificate();

        /** PEM file of the certificate's private key (PKCS #8). */
        Optional<Path> key();

        /** PEM file of the authorities whose certificates are trusted. */
        Optional<Path> trust();

        /** Whether nodes that dial this one must show a certificate too. */
        @WithDefault("true")
        boolean mutual();
    }

    /** Finding other nodes. A source without names or hosts looks for nothing. */
    interface Discovery {

        /** Time from one search to the next. */
        @WithDefault("20s")
        Duration interval();

        /** {@code host:port} of nodes that are always tried. */
        @WithName("static")
        Optional<List<String>> staticPeers();

        @WithDefault("true")
        boolean staticEnabled();

        Dns dns();

        Probe probe();

        Multicast multicast();

        /** Whether addresses from peers are tried. */
        @WithDefault("true")
        boolean exchangeEnabled();

        /** Scanning names of a headless service. */
        interface Dns {

            @WithDefault("true")
            boolean enabled();

            /**
             * Names of nodes that listen on this node's own peer port, or, where they begin with an underscore, of SRV
             * records that bring ports with them.
             */
            Optional<List<String>> names();

            /** {@code address:port} of a DNS server to ask; the system resolver if unset. */
            Optional<String> server();
        }

        /** Multicast beacons on the local network, for a LAN without DNS. */
        interface Multicast {

            @WithDefault("false")
            boolean enabled();

            /** UDP port, the same for all nodes. */
            @WithDefault("7400")
            int port();

            /** Name of the network interface to use; all that can multicast if unset. */
            @WithName("interface")
            Optional<String> networkInterface();
        }

        /** Port probing. */
        interface Probe {

            @WithDefault("true")
            boolean enabled();

            /** Names, addresses, ranges ({@code 10.0.0.5-10.0.0.9}) and networks ({@code 10.0.0.0/24}). */
            Optional<List<String>> hosts();

            /** Ports and ranges of them, such as {@code 7400-7409}. */
            Optional<List<String>> ports();
        }
    }

    /** Catching up. */
    interface Sync {

        /**
         * How an empty data directory is filled: {@code full} applies every block from block 0, and {@code snapshot}
         * imports the state at a recent checkpoint. {@code auto} does that for a validator, with a window of history, or
         * if no peer has block 1.
         */
        @WithDefault("auto")
        SyncMode mode();
    }

    /** Old blocks. */
    interface HistorySettings {

        /** How long blocks are kept, such as {@code 30d}; for ever if unset. It takes effect under rules 3. */
        Optional<Duration> window();

        /** A key that permits the hold of a backup, and no other administrative call. */
        Optional<String> holdKey();

        /** Whether the window may be shorter than a day. */
        @WithDefault("false")
        boolean allowShortWindow();
    }

    /** Mining. */
    interface Mining {

        /** Whether the miner runs from the start. */
        @WithDefault("true")
        boolean enabled();

        @WithDefault("continuous")
        MiningMode mode();

        /** The hash rate limit. 20,000 uses about 0.3% of a core. */
        @WithDefault("20000")
        long maxHashesPerSecond();

        /** Address that receives subsidy and fees; the node key's account if unset. */
        Optional<String> address();

        /** Mode {@code on-demand}: a block is mined without transactions once the tip is this old. */
        @WithDefault("60s")
        Duration heartbeat();
    }

    /** Bounds of the mempool. */
    interface MempoolSettings {

        /** Sum of the sizes of all transactions. A larger limit would need an unrealistic amount of memory. */
        @WithDefault("67108864")
        long maxBytes();

        @WithDefault("20000")
        int maxPerSender();

        /** How far beyond the sender's next nonce a transaction may be. */
        @WithDefault("20000")
        long maxNonceGap();

        /** How long a transaction may wait. */
        @WithDefault("3h")
        Duration expiry();
    }

    /** Bounds of the REST API; {@code quarkus.http.limits.max-body-size} bounds batches in bytes. */
    interface Api {

        /** Largest body of a single transaction, in bytes. The default fits the largest one as hexadecimal digits. */
        @WithDefault("131072")
        int maxTransactionBody();

        /** Maximum number of transactions of a batch. */
        @WithDefault("10000")
        int maxBatch();

        /** Maximum number of open event streams. */
        @WithDefault("256")
        int maxEventClients();

        /** Additional host names that local clients may use to call the node, such as that of a local reverse proxy. */
        Optional<List<String>> allowedHosts();
    }

    /** Fault injection. */
    interface Lab {

        /**
         * Whether links to other nodes can be cut, delayed and made lossy by administrative calls. Never in production.
         */
        @WithDefault("false")
        boolean enabled();
    }

    /** The buffer for event clients that lag or reconnect. */
    interface Events {

        @WithDefault("65536")
        int bufferEvents();

        /** In characters of JSON, nearly all of them one byte each. */
        @WithDefault("16777216")
        long bufferBytes();

        /** How long events of a type are kept after its last subscriber left. */
        @WithDefault("5m")
        Duration resumeWindow();

        /** A silent stream gets a comment this often; a client that reads nothing for as long is cut off. */
        @WithDefault("15s")
        Duration keepAlive();
    }
}
