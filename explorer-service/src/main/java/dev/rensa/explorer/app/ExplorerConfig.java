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
import org.hibernate.validator.constraints.Range;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/** Every setting of the explorer's own. */
@ConfigMapping(prefix = "rensa.explorer")
public interface ExplorerConfig {

    /** Base addresses of nodes, such as {@code http://127.0.0.1:8080}. */
    Optional<List<URI>> nodes();

    /**
     * Names of which every A and AAAA record is a node, as {@code host:port} with the port of the nodes' REST; a headless
     * service on Kubernetes is one.
     */
    Optional<List<String>> dnsNames();

    /** Further names in the same form. They are used only while no other address answers. */
    Optional<List<String>> fallbackDnsNames();

    /** A final block as {@code HEIGHT:HASH}, or the value that a restore prints. Nodes that contradict it are not used. */
    Optional<String> trustedBlock();

    /** The id of an epoch of the validators. Nodes whose chain lacks it are not used. */
    Optional<String> trustedEpoch();

    /** Directory of the SQLite file, created if it is missing. Only one explorer may use it. */
    Path dataDir();

    Postgresql postgresql();

    /** A database that several explorers can share. Without it, the index is an SQLite file in the data directory. */
    interface Postgresql {

        /** Whether it is used. */
        @WithDefault("false")
        boolean enabled();

        /** Its JDBC address. */
        @WithDefault("jdbc:postgresql://127.0.0.1:5432/rensa_explorer")
        String url();

        @WithDefault("rensa_explorer")
        String username();

        Optional<String> password();
    }

    /**
     * With PostgreSQL: how long the writing explorer may be unresponsive before another one takes over, at least 2 s.
     * It must exceed any pause of a healthy process.
     */
    @WithDefault("10s")
    @DurationMin(seconds = 2, message = "must be at least 2 s, so that it outlasts normal pauses of the process")
    Duration lease();

    /**
     * Key that administrative calls must send in the header {@code X-Rensa-Admin-Key}. Without one, only local calls
     * are accepted.
     */
    Optional<String> adminKey();

    /** Additional host names under which a local proxy forwards administrative calls. */
    Optional<Set<String>> allowedHosts();

    Lab lab();

    /** Breaking the network on purpose, where nodes have a lab. */
    interface Lab {

        /**
         * The nodes' admin key, sent with lab commands. Without one, nodes accept commands only from their own machine.
         */
        Optional<String> nodeAdminKey();
    }

    /** Names for addresses, by which they are found and shown. */
    Map<String, String> labels();

    /** Address of the wallet as browsers reach it. The menu links to it. */
    Optional<URI> walletUrl();

    /**
     * Number of transactions whose history on each node is kept, 0 to 1,000,000. Each takes about 1 KiB with three
     * nodes. 0 disables transaction events from nodes.
     */
    @WithDefault("20000")
    @Range(max = 1_000_000)
    int passports();

    /** How long the index keeps blocks and their transactions, at least a day. By default it keeps all. */
    Optional<@DurationMin(days = 1) Duration> window();

    /** Retention time of events, blocks of all branches and passports, 1 minute to 60 days. */
    @WithDefault("24h")
    @DurationMin(minutes = 1)
    @DurationMax(days = 60)
    Duration history();

    /** Maximum number of rows of each of these kinds, 1,000 to 10,000,000; a row takes about half a KiB. */
    @WithDefault("200000")
    @Range(min = 1_000, max = 10_000_000)
    long historyEntries();

    /** How often the names are resolved and the addresses gone through. */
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
}
