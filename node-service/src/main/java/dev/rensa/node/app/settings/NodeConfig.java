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
     * A display name of up to 64 printable ASCII characters. The default is {@code node-} and the start of the node's
     * key.
     */
    Optional<String> name();

    /**
     * The list of members, which is reloaded while the node runs. Only its members and the present validators may
     * connect, and only with TLS. Its name for this node overrides {@code rensa.name}.
     */
    Optional<Path> membersFile();

    /** Whether the node refuses a list that is older than the one in force, as after a rollback. The chart sets it. */
    @WithDefault("false")
    boolean membersStayRemoved();

    /**
     * The genesis document, as {@code GET /genesis} shows one, or a folder with its parts. The default is the
     * development network.
     */
    Optional<Path> genesisFile();

    /** The hash of the network. If set, the node refuses any other genesis. */
    Optional<String> networkHash();

    /**
     * A recent final block of a quorum network, as {@code HEIGHT:HASH}. The node accepts no chain without it, so the
     * keys of former validators cannot deceive it. After a restore it is {@code HEIGHT:HASH:SLOT}.
     */
    Optional<String> trustedBlock();

    /**
     * Arms this validator for a protocol version. The network switches when all validators are armed, and cannot
     * return. The arming waits while a connected node is too old.
     */
    Optional<Integer> armRules();

    /**
     * {@code true} lets a quorum of the validators make the first start, within an hour of the genesis. With
     * {@code false}, empty validators wait for a restore or a confirmation. On a real network they do so from 14 days
     * after the genesis, with any value or none.
     */
    Optional<Boolean> newNetwork();

    /**
     * Today's date, such as {@code 2027-01-31}. It confirms the date after a long stop, if a validator asks for that.
     */
    Optional<String> confirmedDate();

    /**
     * {@code text} or {@code json}.
     *
     * <p>All services read it before they start to log. Here it only becomes a known name.
     */
    @WithName("log.format")
    @WithDefault("text")
    String logFormat();

    /**
     * Whether the node runs in production. It then refuses the lab, and a test network, whose faucet key is public.
     */
    @WithDefault("false")
    boolean production();

    /**
     * Maximum number of blocks that the node abandons for a better branch. A deeper reorganisation is refused with an
     * alert. A quorum network abandons none.
     */
    @WithDefault("10000")
    int maxReorgDepth();

    /** The key for administrative calls. Without one, a test network allows them on loopback, and a real one never. */
    Optional<String> adminKey();

    /** File with the admin key, instead. If the file does not exist, the node refuses all administrative calls. */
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

        /**
         * Address or name to listen on; {@code 0.0.0.0} or {@code ::} for all addresses. A name keeps its first address
         * until a restart. The node checks the address every 5 s, and logs a warning while the machine lacks it.
         * {@code /q/listening} on the management port shows the result.
         */
        @WithDefault("127.0.0.1")
        String host();

        /** Port to listen on; 0 lets the system choose. */
        @WithDefault("7400")
        int port();

        /**
         * Name or address under which others reach this node, for example behind a router. Peers share it after one has
         * reached it. The default is the source address of the node's connections.
         */
        Optional<String> advertisedHost();

        /**
         * Maximum number of connections, in both directions together. Inbound ones never get the last eighth. Links
         * between validators may exceed this and the next two limits.
         */
        @WithDefault("64")
        int max();

        /** Maximum number of connections that this node opens itself. */
        @WithDefault("8")
        int maxOutbound();

        /** Maximum number of connections that come from one address; loopback is exempt. */
        @WithDefault("24")
        int maxPerAddress();

        /**
         * The only permitted node keys, in hexadecimal or as {@code validator1p…}. The list is read at the start, and
         * no vote changes it. It applies in addition to a list of members.
         */
        Optional<List<String>> allowedKeys();

        /** Any text. Only nodes with the same text connect. It is no security feature. */
        Optional<String> group();

        /**
         * Whether a node with a group admits nodes without one that dial it. {@code ./rensa up} sets it. Let such a
         * node dial only one group, because it would carry blocks between two.
         */
        @WithDefault("false")
        boolean admitUngrouped();

        Tls tls();
    }

    /** Encryption between nodes. The three files add a certificate authority to the check of the node keys. */
    interface Tls {

        /**
         * PEM file of this node's certificate, with its chain. Set it together with the next two files. Peers then need
         * a certificate. A renewal needs no restart.
         */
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

        /** Time from one search for other nodes to the next, in whole seconds. */
        @WithDefault("20s")
        Duration interval();

        /** {@code host:port} of nodes that are always tried. */
        @WithName("static")
        Optional<List<String>> staticPeers();

        Dns dns();

        Probe probe();

        Multicast multicast();

        /** Whether the node tries addresses from peers, and dials back to verify the address of a peer. */
        @WithDefault("true")
        boolean exchangeEnabled();

        /** Scanning names of a headless service. */
        interface Dns {

            /**
             * DNS names of nodes. A name that begins with an underscore has SRV records, which include the ports. Other
             * names have A or AAAA records, and this node's own peer port.
             */
            Optional<List<String>> names();

            /** {@code address:port} of a DNS server to ask; the system resolver if unset. */
            Optional<String> server();
        }

        /** Multicast beacons on the local network, for a LAN without DNS. */
        interface Multicast {

            /** Whether nodes are found by multicast. */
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

            /** Names, addresses, ranges ({@code 10.0.0.5-10.0.0.9}) and networks ({@code 10.0.0.0/24}). */
            Optional<List<String>> hosts();

            /** Ports and ranges of them, such as {@code 7400-7409}. The default is this node's own peer port. */
            Optional<List<String>> ports();
        }
    }

    /** Catching up. */
    interface Sync {

        /**
         * How an empty node joins: {@code full} applies every block, and {@code snapshot} begins at a recent
         * checkpoint. {@code auto} begins there for a validator, for a node that prunes, or if no peer has block 1.
         */
        @WithDefault("auto")
        SyncMode mode();
    }

    /** Old blocks. */
    interface HistorySettings {

        /**
         * How long a node of a quorum network keeps blocks before it prunes them, such as {@code 30d}. By default it
         * keeps all. Pruning needs protocol version 3.
         */
        Optional<Duration> window();

        /**
         * A key that permits {@code backup --hold}, and no other administrative call. The backup takes it as its
         * {@code rensa.admin-key}.
         */
        Optional<String> holdKey();

        /** Whether the window may be shorter than a day, which is usually a typing error. */
        @WithDefault("false")
        boolean allowShortWindow();
    }

    /** Mining. */
    interface Mining {

        /** Whether the miner runs from the start. */
        @WithDefault("true")
        boolean enabled();

        /**
         * {@code continuous} always mines. {@code on-demand} mines only for pending transactions or a due heartbeat,
         * and {@code manual} only for {@code POST /mine}.
         */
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

        /** Maximum size of all pending and queued transactions together. */
        @WithDefault("67108864")
        long maxBytes();

        /** Maximum number of pending and queued transactions of one sender. */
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

        /** Host names under which a proxy on the same machine, or a browser without HTTPS, may call the node. */
        Optional<List<String>> allowedHosts();
    }

    /** Fault injection. */
    interface Lab {

        /**
         * Whether administrative calls can disturb links, make a validator lie, and move the ledger's clock. Never set
         * it in production.
         */
        @WithDefault("false")
        boolean enabled();
    }

    /** The buffer for event clients that lag or reconnect. */
    interface Events {

        /** Maximum number of events that are kept for clients that fall behind or come back. */
        @WithDefault("65536")
        int bufferEvents();

        /** Maximum size of these events, in characters of JSON. */
        @WithDefault("16777216")
        long bufferBytes();

        /** How long events of a type are kept after its last listener left. Types without listeners are not kept. */
        @WithDefault("5m")
        Duration resumeWindow();

        /**
         * A silent stream gets the event {@code position} this often. A client that reads nothing for as long is
         * disconnected.
         */
        @WithDefault("15s")
        Duration keepAlive();
    }
}
