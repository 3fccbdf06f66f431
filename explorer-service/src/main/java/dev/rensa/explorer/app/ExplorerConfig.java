package dev.rensa.explorer.app;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Every setting of the explorer's own. */
@ConfigMapping(prefix = "rensa.explorer")
public interface ExplorerConfig {

    /** Base URLs of nodes. The default is {@code http://127.0.0.1:8080}. */
    Optional<List<URI>> nodes();

    /**
     * Names whose A and AAAA records are all nodes, such as a headless Service. Write {@code host:port} with the port
     * of the nodes' REST API.
     */
    Optional<List<String>> dnsNames();

    /** Further names in the same form. They are used only while no other address answers. */
    Optional<List<String>> fallbackDnsNames();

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

    /** Directory of the SQLite file, by default {@code data/explorer}. Only one explorer may use it. */
    Path dataDir();

    Postgresql postgresql();

    /** A database that several explorers can share. Without it, the index is an SQLite file in the data directory. */
    interface Postgresql {

        /** Whether PostgreSQL is used instead of SQLite. */
        @WithDefault("false")
        boolean enabled();

        /** JDBC URL of an existing database. The service creates its tables. */
        @WithDefault("jdbc:postgresql://127.0.0.1:5432/rensa_explorer")
        String url();

        /** The database's user. */
        @WithDefault("rensa_explorer")
        String username();

        /** That user's password. */
        Optional<String> password();
    }

    /**
     * With PostgreSQL: how long the writing explorer may be unresponsive before another one takes over, at least 2 s.
     * It must exceed any pause of a healthy process.
     */
    @WithDefault("10s")
    Duration lease();

    /**
     * Key that administrative calls must send in the header {@code X-Rensa-Admin-Key}. Without one, only local calls
     * are accepted.
     */
    Optional<String> adminKey();

    /**
     * Host names under which clients and proxies call the explorer, such as {@code explorer.example} or
     * {@code *.example}. It always answers under {@code localhost}, IP addresses and {@code sign-in.host}.
     */
    Optional<Set<String>> allowedHosts();

    Lab lab();

    /** Breaking the network on purpose, where nodes have a lab. */
    interface Lab {

        /**
         * The nodes' admin key, sent with lab commands. Without one, nodes accept commands only from their own machine.
         */
        Optional<String> nodeAdminKey();
    }

    /** An address that the pages show and find by this name, or the key of a joint account's signer. */
    Map<String, String> labels();

    /** Address of the wallet as browsers reach it. The menu links to it. */
    Optional<URI> walletUrl();

    SignIn signIn();

    /**
     * Number of transactions whose history on each node is kept, 0 to 1,000,000. Each takes about 1 KiB with three
     * nodes. 0 disables transaction events from nodes.
     */
    @WithDefault("20000")
    int passports();

    /** How long the index keeps blocks and their transactions, at least a day. By default it keeps all. */
    Optional<Duration> window();

    /** How long events, blocks of all branches and the histories of transactions are kept, 1 minute to 60 days. */
    @WithDefault("24h")
    Duration history();

    /**
     * Maximum number of rows of each of these kinds, 1,000 to 10,000,000; a row takes about half a KiB. At 90 blocks per
     * second, the default holds the events of about seven minutes.
     */
    @WithDefault("200000")
    long historyEntries();

    /** How often DNS names are resolved. */
    @WithDefault("5s")
    Duration discoveryInterval();

    /** How often every node is asked for its status, beside its events. */
    @WithDefault("1s")
    Duration pollInterval();

    /** How long a connection to a node may take. */
    @WithDefault("2s")
    Duration connectTimeout();

    /** How long a node's answer may take. */
    @WithDefault("5s")
    Duration answerTimeout();

    /** The oauth2-proxy at which people sign in. */
    interface SignIn {

        /** Host at which people sign in through oauth2-proxy, with its port unless that is 443. */
        Optional<String> host();

        /** The wallet's {@code sign-in.host}. A sign-out then ends the session there too. */
        Optional<String> otherHost();

        /** The provider's {@code end_session_endpoint}, to which the page leads after a sign-out. */
        Optional<String> signOutUrl();
    }
}
