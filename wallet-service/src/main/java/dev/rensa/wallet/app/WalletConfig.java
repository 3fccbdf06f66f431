package dev.rensa.wallet.app;

import io.quarkus.runtime.configuration.MemorySize;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** All settings of the wallet. */
@ConfigMapping(prefix = "rensa.wallet")
public interface WalletConfig {

    /**
     * Base URLs of nodes. Without DNS names, the default is {@code http://127.0.0.1:8080}. With two or more nodes, the
     * wallet survives the failure of one.
     */
    Optional<List<URI>> nodes();

    /**
     * Names whose A and AAAA records are all nodes, such as a headless Service. Write {@code host:port} with the port
     * of the nodes' REST API.
     */
    Optional<List<String>> dnsNames();

    /** Further names in the same form. They are used only while no other address answers. */
    Optional<List<String>> fallbackDnsNames();

    /**
     * The nodes that you run: URLs of {@code rensa.wallet.nodes}, and {@code dns} for all that are found by names. The
     * wallet relies on them where no proof covers an answer. Without it, the wallet relies on the first node, and
     * waits for all nodes after a restore.
     */
    Optional<List<String>> ownNodes();

    /** Interval between DNS lookups, at least 1 s. */
    @WithDefault("5s")
    Duration discoveryInterval();

    /** The only network to serve, as the hash of block 0. The default is the network of the nodes. */
    Optional<String> networkHash();

    /**
     * A trust anchor: a final block as {@code HEIGHT:HASH}, or the value that a restore prints. Nodes that contradict
     * it are not used.
     */
    Optional<String> trustedBlock();

    /**
     * A trust anchor: {@code epochId} of a node's {@code GET /validators}. Nodes whose chain lacks that epoch are not
     * used.
     */
    Optional<String> trustedEpoch();

    /** URL of the explorer as a browser reaches it. With it, the page links payments to the explorer. */
    Optional<URI> explorerUrl();

    /** URL of this wallet as tablets and phones reach it. Cards' links and the till's address begin with it. */
    Optional<String> publicUrl();

    /** Directory of the SQLite file and, without another secret, of the generated master secret. */
    @WithDefault("data")
    Path dataDir();

    /**
     * Largest backup that the API downloads or restores, such as {@code 200M}. Set it if the temporary directory has a limit
     * that its free space does not show.
     */
    Optional<MemorySize> temporarySpace();

    /** File of at least 32 bytes that encrypts the vault. */
    Optional<Path> masterSecretFile();

    /** Passphrase that encrypts the vault, instead of that file. */
    Optional<String> passphrase();

    /** Confirmations after which a transfer or a received payment is final, on a network that mines. */
    @WithDefault("6")
    int confirmations();

    /**
     * Default deadline of a transfer of coins on a network that mines, in blocks from now. The default is 1,000. With
     * this setting the wallet refuses a quorum network, where {@code rensa.wallet.valid-for} sets the deadline.
     */
    Optional<Integer> validBlocks();

    /** Default deadline of a request on a quorum network, from 1 s to 365 days. */
    @WithDefault("1h")
    Duration validFor();

    /** Prefix of addresses until a node has reported the network's. */
    @WithDefault("rns")
    String addressPrefix();

    /** Interval between checks of the nodes, at least 1 s. It is 1 s while no node is usable. */
    @WithDefault("2s")
    Duration healthInterval();

    /** Interval between polls of the chain, at least 1 s. */
    @WithDefault("1s")
    Duration trackInterval();

    /** Time after which a transaction is resubmitted to a node that lacks it. */
    @WithDefault("5s")
    Duration resubmitInterval();

    /**
     * With PostgreSQL: how long a replica may be unresponsive before another one takes its accounts, at least 2 s. It
     * must exceed any pause of a healthy process.
     */
    @WithDefault("10s")
    Duration lease();

    /** Longest wait for a connection to a node. */
    @WithDefault("1s")
    Duration connectTimeout();

    /** Longest wait for a node's answer. */
    @WithDefault("5s")
    Duration requestTimeout();

    Access access();

    SignIn signIn();

    Postgresql postgresql();

    /** The database for multiple replicas. The default is one SQLite file in the data directory. */
    interface Postgresql {

        /** Whether PostgreSQL is used instead of SQLite. */
        @WithDefault("false")
        boolean enabled();

        /** JDBC URL of an existing database. The service creates its tables. */
        @WithDefault("jdbc:postgresql://127.0.0.1:5432/rensa_wallet")
        String url();

        /** The database's user. */
        @WithDefault("rensa_wallet")
        String username();

        /** That user's password. */
        Optional<String> password();
    }

    Webhooks webhooks();

    /** Delivery of webhooks. */
    interface Webhooks {

        /**
         * Hosts that webhooks may call: {@code shop.example}, {@code *.shop.example} for all names below it, or
         * {@code *} for any. By default none is permitted.
         */
        Optional<Set<String>> allowedHosts();

        /** Longest wait for a receiver's answer, 1 s to 1 min. */
        @WithDefault("10s")
        Duration timeout();

        /** Delays after each failed attempt, at most 30. The delivery fails permanently after the last one. */
        @WithDefault("5s,1m,5m,30m,2h,5h,10h,14h,20h,24h")
        List<Duration> retries();
    }

    Faucet faucet();

    /** The development network's faucet. */
    interface Faucet {

        /**
         * Whether the wallet offers the faucet of a test network. Each replica counts the following limits in its
         * memory.
         */
        @WithDefault("true")
        boolean enabled();

        /** Maximum number of mon of one request: 10,000 coins. */
        @WithDefault("1000000000000")
        long maxAmount();

        /** Maximum number of mon for one recipient within a day: 100,000 coins. */
        @WithDefault("10000000000000")
        long recipientPerDay();

        /** Maximum number of requests of one client within an hour. */
        @WithDefault("1000")
        long clientPerHour();
    }

    /** Who may call. */
    interface Access {

        /**
         * An administrator's key of 32 to 256 characters, as from {@code openssl rand -hex 32}. With it, every call
         * needs a key. A real network needs it, unless the wallet has another key or accepts tokens.
         */
        Optional<String> adminKey();

        /** File with that key, instead. */
        Optional<Path> adminKeyFile();

        /**
         * Whether keys of wallets may leave through the API. With {@code false}, {@code POST /backup} is refused, and a
         * new wallet's recovery words are never shown. Without a value, a real network refuses only that call. The
         * wallet's program always makes backups.
         */
        Optional<Boolean> keyExport();

        /** Host names under which a proxy on the same machine, or a sidecar in the same pod, forwards calls. */
        Optional<Set<String>> allowedHosts();

        /**
         * Maximum requests per second for one key, one token's address or this machine. The burst size is twice that.
         */
        @WithDefault("5000")
        double requestsPerSecond();

        /**
         * Maximum requests per second for an address (IPv6: a /64 network) without a valid key or a recently verified
         * token. The burst size is twice that. The pages' scripts and styles have their own limit, which is 20 times as
         * high.
         */
        @WithDefault("50")
        double unknownPerSecond();

        /** Time after which a key that another replica made or revoked is known here, at least 1 s. */
        @WithDefault("5s")
        Duration refreshInterval();
    }

    /** The oauth2-proxy at which people sign in. */
    interface SignIn {

        /** Host at which people sign in through oauth2-proxy, with its port unless that is 443. */
        Optional<String> host();

        /** The explorer's {@code sign-in.host}. A sign-out then ends the session there too. */
        Optional<String> otherHost();

        /** The provider's {@code end_session_endpoint}, to which the page leads after a sign-out. */
        Optional<String> signOutUrl();
    }
}
