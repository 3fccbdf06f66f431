package dev.rensa.wallet.app;

import dev.rensa.wallet.webhook.Retries;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/** All settings of the wallet. */
@ConfigMapping(prefix = "rensa.wallet")
public interface WalletConfig {

    /**
     * Base URLs of nodes; {@code http://127.0.0.1:8080} when no name is given either. Two or more nodes let the wallet
     * outlive one.
     */
    Optional<List<URI>> nodes();

    /**
     * Names of which every A and AAAA record is a node, as {@code host:port} with the port of the nodes' REST; a headless
     * service on Kubernetes is one.
     */
    Optional<List<String>> dnsNames();

    /** Further names in the same form. They are used only while no other address answers. */
    Optional<List<String>> fallbackDnsNames();

    /**
     * The nodes that the operator runs: URLs of {@link #nodes}, and {@code dns} for all that are found by names. Only they
     * are believed where no proof covers an answer. The default is the first node.
     */
    Optional<List<String>> ownNodes();

    /** Interval between DNS lookups, at least 1 s. */
    @WithDefault("5s")
    Duration discoveryInterval();

    /** The only network to serve, as the hash of block 0. The default is the network of the nodes. */
    Optional<String> networkHash();

    /** A final block as {@code HEIGHT:HASH}, or the value that a restore prints. Nodes that contradict it are not used. */
    Optional<String> trustedBlock();

    /** The id of an epoch of the validators. Nodes whose chain lacks it are not used. */
    Optional<String> trustedEpoch();

    /** URL of the explorer as a browser reaches it. With it, the page links payments to the explorer. */
    Optional<URI> explorerUrl();

    /** URL of this wallet as tablets and phones reach it. Cards' links and the till's address begin with it. */
    Optional<
                    @Pattern(
                            regexp = "https?://[\\w.:\\[\\]-]+(/[\\w.~/-]*)?",
                            message = "must be a URL such as https://wallet.example, without a query")
                    String>
            publicUrl();

    /** Where the database and, without another secret, the generated master secret are kept. */
    @WithDefault("data")
    Path dataDir();

    /** File of at least 32 bytes that the secrets are sealed with. */
    Optional<Path> masterSecretFile();

    /** Passphrase that the secrets are sealed with, instead of a file. */
    Optional<String> passphrase();

    /** Blocks, from the one that holds a transfer to the tip, that make it final. */
    @WithDefault("6")
    @Min(1)
    int confirmations();

    /** Default validity of a transfer of coins, in blocks from now. Without it: 1,000 where blocks are mined. */
    Optional<@Min(1) Integer> validBlocks();

    /** Default validity of a request on a quorum network. For coins, {@link #validBlocks} takes precedence. */
    @WithDefault("1h")
    @DurationMin(seconds = 1)
    @DurationMax(days = 365)
    Duration validFor();

    /** Prefix of addresses until a node has reported the network's. */
    @WithDefault("rns")
    String addressPrefix();

    /** Interval between node health checks, at least 1 s. */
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
    @DurationMin(seconds = 2, message = "must be at least 2 s, so that it outlasts normal pauses of the process")
    Duration lease();

    /** Longest wait for a connection to a node. */
    @WithDefault("1s")
    Duration connectTimeout();

    /** Longest wait for a node's answer. */
    @WithDefault("5s")
    Duration requestTimeout();

    Access access();

    Postgresql postgresql();

    /** The database for multiple replicas. The default is one SQLite file in the data directory. */
    interface Postgresql {

        /** Whether it is used. */
        @WithDefault("false")
        boolean enabled();

        /** Its JDBC address. */
        @WithDefault("jdbc:postgresql://127.0.0.1:5432/rensa_wallet")
        String url();

        @WithDefault("rensa_wallet")
        String username();

        Optional<String> password();
    }

    Webhooks webhooks();

    /** Delivery of webhooks. */
    interface Webhooks {

        /**
         * Hosts that may be called: a host as written in the URL, {@code *.} and a domain for all below it, or {@code *}
         * for any. None by default.
         */
        Optional<Set<String>> allowedHosts();

        /** Longest wait for a receiver's answer, 1 s to 1 min. */
        @WithDefault("10s")
        @DurationMin(seconds = 1)
        @DurationMax(minutes = 1)
        Duration timeout();

        /** Delays after each failed attempt, at most 30. The delivery fails permanently after the last one. */
        @WithDefault("5s,1m,5m,30m,2h,5h,10h,14h,20h,24h")
        @Size(max = Retries.MAX_WAITS, message = "must have at most {max} durations")
        List<@DurationMin(message = "must not be negative") Duration> retries();
    }

    /**
     * Whether the earnings of one block share a transaction. Release 0.4 cannot use the database afterwards. The
     * database remembers it. It is true for a new database, and false for one that an older version has used.
     */
    Optional<@Pattern(regexp = "(?i)true|false", message = "must be true or false") String> sharedEarnings();

    Packing packing();

    /** Compression of old payments. */
    interface Packing {

        /**
         * Whether old payments are packed; false unpacks them, as a rollback needs. The database remembers it. It is
         * true for a new database, and false for one that an older version has used. It is text, because a boolean
         * setting reads every unknown word as false.
         */
        Optional<@Pattern(regexp = "(?i)true|false", message = "must be true or false") String> enabled();

        /** Time for which a payment is final before it is packed. At least three leases count. */
        @WithDefault("1h")
        @DurationMin(seconds = 1)
        Duration after();
    }

    Faucet faucet();

    /** The development network's faucet. */
    interface Faucet {

        /** Whether the faucet is enabled. It is always disabled on other networks. */
        @WithDefault("true")
        boolean enabled();

        /** Maximum number of mon of one request: 10,000 coins. */
        @WithDefault("1000000000000")
        @Min(1)
        long maxAmount();

        /** Maximum number of mon for one recipient within a day: 100,000 coins. */
        @WithDefault("10000000000000")
        @Min(1)
        long recipientPerDay();

        /** Maximum number of requests of one client within an hour. */
        @WithDefault("1000")
        @Min(1)
        long clientPerHour();
    }

    /** Who may call. */
    interface Access {

        /** Secret of an administrator's key, 32 to 256 characters; with it every call needs a key. */
        Optional<String> adminKey();

        /** File that holds it, instead. */
        Optional<Path> adminKeyFile();

        /** Additional host names that local clients may use, for example behind a proxy. */
        Optional<Set<String>> allowedHosts();

        /**
         * Maximum requests per second for one key, one token's address or this machine. The burst size is twice that.
         */
        @WithDefault("5000")
        @Min(1)
        double requestsPerSecond();

        /** Maximum requests per second for an address without a valid key. The burst size is twice that. */
        @WithDefault("50")
        @Min(1)
        double unknownPerSecond();

        /** Time after which a key that another replica made or revoked is known here, at least 1 s. */
        @WithDefault("5s")
        Duration refreshInterval();
    }
}
