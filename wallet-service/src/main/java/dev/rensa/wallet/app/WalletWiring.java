package dev.rensa.wallet.app;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.DataDirectory;
import dev.rensa.service.database.PatientMigration;
import dev.rensa.service.database.PoolerCheck;
import dev.rensa.service.database.Schema;
import dev.rensa.service.node.NodeCalls;
import dev.rensa.service.node.NodePool;
import dev.rensa.service.node.NodeSources;
import dev.rensa.service.node.NodeTls;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.proof.Proofs;
import dev.rensa.service.proof.TrustAnchor;
import dev.rensa.service.proof.WorkRule;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.backup.Backups;
import dev.rensa.wallet.backup.TemporarySpace;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.key.VaultStore;
import dev.rensa.wallet.node.HttpNode;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.NodesPolicy;
import dev.rensa.wallet.node.OwnNodes;
import dev.rensa.wallet.node.ProvenNode;
import dev.rensa.wallet.shop.store.ShopBacklog;
import dev.rensa.wallet.shop.store.ShopRows;
import dev.rensa.wallet.store.DueTimes;
import dev.rensa.wallet.store.JdbcArchive;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.tracking.BlockListener;
import dev.rensa.wallet.transfer.tracking.Tracker;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.quarkus.flyway.FlywayDataSource;
import io.quarkus.runtime.configuration.MemorySize;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfoService;

/** Creates the components that need settings. The others are beans with constructor injection. */
@Singleton
class WalletWiring {

    private static final String POSTGRESQL = "postgresql";
    private static final URI LOCAL_NODE = URI.create("http://127.0.0.1:8080");

    /** Longer than the recovery phase of an ordinary start, and shorter than the timeouts of clients. */
    private static final Duration RECOVERY_PATIENCE = Duration.ofSeconds(3);

    private final WalletConfig config;
    private final boolean production;
    private final Clock clock = Clock.systemUTC();
    private final SecureRandom random = new SecureRandom();

    WalletWiring(
            WalletConfig config,
            @ConfigProperty(name = "rensa.production", defaultValue = "false") boolean production) {
        this.config = config;
        this.production = production;
    }

    @Produces
    @Singleton
    Clock clock() {
        return clock;
    }

    @Produces
    @Singleton
    SecureRandom random() {
        return random;
    }

    @Produces
    @Singleton
    Tracker.Settings settings() {

        // Long computations on virtual threads would hold up requests. Idle threads end by themselves.
        Executor background = Executors.newCachedThreadPool(
                Thread.ofPlatform().name("past-search-", 1).daemon().factory());
        return new Tracker.Settings(
                config.confirmations(), config.resubmitInterval(), config.lease(), RECOVERY_PATIENCE, background);
    }

    @Produces
    @Singleton
    DataDirectory dataDirectory() {
        DataDirectory directory = new DataDirectory(config.dataDir(), "wallet");
        directory.createPrivate();
        return directory;
    }

    /**
     * SQLite creates its file but not the directory. The directory must exist and be locked before the first
     * connection.
     */
    @Produces
    @Singleton
    WalletDatabase database(
            DataDirectory directory,
            AgroalDataSource sqlite,
            @DataSource("sqlite-writer") AgroalDataSource sqliteWriter,
            Flyway sqliteSchema,
            @DataSource(POSTGRESQL) Instance<AgroalDataSource> postgresql,
            @FlywayDataSource(POSTGRESQL) Instance<Flyway> postgresqlSchema,
            Config settings) {
        if (CommandStart.isBackup()) {
            return besideTheWallet(config.postgresql().enabled() ? postgresqlSchema.get() : sqliteSchema);
        }
        // This comes before the migration, which cannot be undone.
        RemovedSettings.refuse(settings);
        if (config.postgresql().enabled()) {
            PatientMigration.run(
                    postgresqlSchema.get(),
                    postgresql.get(),
                    schema -> WalletDatabase.migrate(schema, "rensa.wallet.postgresql.url to an empty database"));
            var source = PoolerCheck.install(postgresql.get());
            return new WalletDatabase(source, source, new ShopRows());
        }
        directory.lock();
        Storage.sortIn(directory.path(), sqlite);
        WalletDatabase.migrate(sqliteSchema, "rensa.wallet.data-dir to a fresh directory", directory.freeBytes());
        return new WalletDatabase(sqlite, sqliteWriter, new ShopRows());
    }

    /** Neither locks nor migrates, because the wallet may be running. */
    private WalletDatabase besideTheWallet(Flyway schema) {
        if (!config.postgresql().enabled() && !Files.exists(config.dataDir().resolve("wallet.db"))) {
            throw new IllegalStateException(
                    "there is no wallet in " + config.dataDir().toAbsolutePath() + " (rensa.wallet.data-dir)");
        }
        Schema.requireNotNewer(schema, "the database is of a newer release: use the program of that release");
        MigrationInfoService migrations = schema.info();
        if (migrations.applied().length == 0) {
            throw new IllegalStateException("no wallet has run on the database, so there is nothing to back up");
        }
        if (EarlierDatabase.isUnconverted(schema.getConfiguration().getDataSource())) {
            String copy = config.postgresql().enabled()
                    ? "save the database with pg_dump"
                    : "copy the folder " + config.dataDir().toAbsolutePath();
            throw new IllegalStateException(EarlierDatabase.backupAdvice(copy));
        }
        return new WalletDatabase(schema.getConfiguration().getDataSource());
    }

    @Produces
    @Singleton
    DueTimes dueTimes(WalletDatabase database, Progress progress) {
        return new DueTimes(database, ShopBacklog.dueTimes(), clock, progress::nowMillis);
    }

    @Produces
    @Singleton
    Storage storage(WalletDatabase database, DataDirectory directory, Config settings) {

        long logPages = settings.getValue(
                "quarkus.datasource.sqlite-writer.jdbc.additional-jdbc-properties.wal_autocheckpoint", Long.class);
        return Storage.ofFile(database, directory.path(), logPages, directory::freeBytes);
    }

    @Produces
    @Singleton
    VaultOpener vaultOpener(VaultStore store, AuditLog audit, Config settings) {
        return new VaultOpener(settings, config, store, audit, random, clock);
    }

    @Produces
    @Singleton
    Vault vault(VaultOpener opener) {
        return opener.open();
    }

    @Produces
    @Singleton
    NodePool<Node> nodePool(Proofs proofs) {
        List<String> names = config.dnsNames().orElse(List.of());

        return Nodes.pool(
                new NodeSources(
                        "rensa.wallet",
                        listedNodes(),
                        names,
                        config.fallbackDnsNames().orElse(List.of()),
                        InetAddress::getAllByName),
                url -> new ProvenNode(new HttpNode(url, config.connectTimeout(), config.requestTimeout()), proofs),
                clock);
    }

    private List<URI> listedNodes() {
        return config.nodes().orElse(config.dnsNames().isEmpty() ? List.of(LOCAL_NODE) : List.of());
    }

    @Produces
    @Singleton
    Proofs proofs(Progress progress) {
        TrustAnchor anchor = TrustAnchor.parse("rensa.wallet", config.trustedBlock(), config.trustedEpoch());
        return new Proofs(anchor, WorkRule.withClock(clock::millis), progress::nowMillis);
    }

    @Produces
    @Singleton
    Nodes nodes(NodePool<Node> pool, Proofs proofs, WalletDatabase database) {
        OwnNodes own = OwnNodes.parse(
                config.ownNodes().orElse(List.of()),
                listedNodes(),
                config.dnsNames().or(config::fallbackDnsNames).isPresent());
        Nodes nodes = new Nodes(
                pool::clients,
                new NodesPolicy(
                        production,
                        config.networkHash().map(BlockHash::fromHex).orElse(null),
                        own,
                        config.validBlocks().isPresent(),
                        database.mayLoseCommits()),
                clock);
        proofs.serve(() -> nodes.network().map(Network::hash));
        proofs.trust(nodes::isOwn);
        return nodes;
    }

    @Produces
    @Singleton
    BlockListener blockListener(Nodes nodes, Tracker tracker) {
        HttpClient http = NodeTls.streamClient(config.connectTimeout());
        return new BlockListener(
                nodes,
                tracker,
                url -> new NodeCalls(url, config.requestTimeout())
                        .events(http, "block")
                        .withCertifiedBlocks(),
                clock);
    }

    @Produces
    @Singleton
    TemporarySpace temporarySpace() {
        return new TemporarySpace(
                Path.of(System.getProperty("java.io.tmpdir")),
                config.temporarySpace().map(MemorySize::asLongValue).orElse(Long.MAX_VALUE));
    }

    @Produces
    @Singleton
    Backups backups(WalletDatabase database, Vault vault, TransferWriter writer) {
        return new Backups(new JdbcArchive(database, writer::replica), vault, random, clock);
    }

    @Produces
    @Singleton
    Presenter presenter(Nodes nodes, Tracker tracker) {
        return new Presenter(
                nodes,
                config.addressPrefix(),
                tracker::height,
                () -> tracker.reconciliation().missingBlocks());
    }
}
