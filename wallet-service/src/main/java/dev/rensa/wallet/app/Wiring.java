package dev.rensa.wallet.app;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.DataDirectory;
import dev.rensa.service.database.PatientMigration;
import dev.rensa.service.database.PoolerCheck;
import dev.rensa.service.node.NodePool;
import dev.rensa.service.node.NodeSources;
import dev.rensa.wallet.api.Presenter;
import dev.rensa.wallet.backup.Backups;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Fees;
import dev.rensa.wallet.node.HttpNode;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.NodesPolicy;
import dev.rensa.wallet.node.PendingTransactions;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.store.JdbcArchive;
import dev.rensa.wallet.store.JdbcVaultStore;
import dev.rensa.wallet.store.JdbcWalletStore;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.AccountSearch;
import dev.rensa.wallet.transfer.LeaseStore;
import dev.rensa.wallet.transfer.PayoutStore;
import dev.rensa.wallet.transfer.ReconciliationStore;
import dev.rensa.wallet.transfer.Restoration;
import dev.rensa.wallet.transfer.Tracker;
import dev.rensa.wallet.transfer.TransferEngine;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.TransferWriter;
import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.quarkus.flyway.FlywayDataSource;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.flywaydb.core.Flyway;

/** Creates the components that do not depend on Quarkus. */
@Singleton
class Wiring {

    private static final String POSTGRESQL = "postgresql";
    private static final URI LOCAL_NODE = URI.create("http://127.0.0.1:8080");

    private final WalletConfig config;
    private final boolean production;
    private final Clock clock = Clock.systemUTC();
    private final SecureRandom random = new SecureRandom();

    Wiring(WalletConfig config, @ConfigProperty(name = "rensa.production", defaultValue = "false") boolean production) {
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
    Tracker.Settings settings() {

        return new Tracker.Settings(config.confirmations(), config.resubmitInterval(), config.lease());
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
            Flyway sqliteSchema,
            @DataSource(POSTGRESQL) Instance<AgroalDataSource> postgresql,
            @FlywayDataSource(POSTGRESQL) Instance<Flyway> postgresqlSchema) {
        if (config.postgresql().enabled()) {
            PatientMigration.run(
                    postgresqlSchema.get(),
                    postgresql.get(),
                    schema -> WalletDatabase.migrate(schema, "rensa.wallet.postgresql.url to an empty database"));
            return new WalletDatabase(PoolerCheck.install(postgresql.get()));
        }
        directory.lock();
        WalletDatabase.migrate(sqliteSchema, "rensa.wallet.data-dir to a fresh directory");
        return new WalletDatabase(sqlite);
    }

    @Produces
    @Singleton
    Storage storage(WalletDatabase database, DataDirectory directory) {
        return new Storage(database, config.postgresql().enabled() ? () -> Long.MAX_VALUE : directory::freeBytes);
    }

    @Produces
    @Singleton
    Vault vault(WalletDatabase database, DataDirectory directory, Config settings) {
        return new VaultOpener(directory.path()).open(settings, config, new JdbcVaultStore(database), random, clock);
    }

    @Produces
    @Singleton
    Wallets wallets(WalletDatabase database, Vault vault) {
        return new Wallets(new JdbcWalletStore(database), vault, random, clock);
    }

    @Produces
    @Singleton
    NodePool<Node> nodePool() {
        List<String> names = config.dnsNames().orElse(List.of());
        List<URI> fixed = config.nodes().orElse(names.isEmpty() ? List.of(LOCAL_NODE) : List.of());
        return Nodes.pool(
                new NodeSources(
                        "rensa.wallet",
                        fixed,
                        names,
                        config.fallbackDnsNames().orElse(List.of()),
                        InetAddress::getAllByName),
                url -> new HttpNode(url, config.connectTimeout(), config.requestTimeout()),
                clock);
    }

    @Produces
    @Singleton
    Nodes nodes(NodePool<Node> pool) {
        return new Nodes(
                pool::clients,
                new NodesPolicy(
                        production, config.networkHash().map(BlockHash::fromHex).orElse(null)),
                clock);
    }

    @Produces
    @Singleton
    AccountViews accountViews(Nodes nodes) {
        return new AccountViews(nodes, clock);
    }

    @Produces
    @Singleton
    Fees fees(Nodes nodes) {
        return new Fees(nodes, clock);
    }

    @Produces
    @Singleton
    PendingTransactions pendingTransactions(Nodes nodes) {
        return new PendingTransactions(nodes, clock);
    }

    @Produces
    @Singleton
    TransferEngine engine(
            TransferStore store,
            ReconciliationStore reconciliation,
            ReceivedStore received,
            PayoutStore payouts,
            LeaseStore leases,
            Wallets wallets,
            Nodes nodes,
            Tracker.Settings settings) {
        return new TransferEngine(
                store, reconciliation, received, payouts, leases, wallets, nodes, settings, random, clock);
    }

    void close(@Disposes TransferEngine engine) {
        engine.close();
    }

    @Produces
    @Singleton
    TransferWriter writer(TransferEngine engine) {
        return engine.writer();
    }

    @Produces
    @Singleton
    Restoration restoration(TransferEngine engine) {
        return engine.restoration();
    }

    @Produces
    @Singleton
    Backups backups(WalletDatabase database, Vault vault, TransferWriter writer) {
        return new Backups(new JdbcArchive(database, writer::replica), vault, random, clock);
    }

    @Produces
    @Singleton
    AccountSearch accountSearch(Wallets wallets, ReceivedStore received, Nodes nodes) {
        return new AccountSearch(wallets, received, nodes);
    }

    @Produces
    @Singleton
    Tracker tracker(TransferEngine engine) {
        return engine.tracker();
    }

    @Produces
    @Singleton
    Presenter presenter(Nodes nodes, Tracker tracker) {
        return new Presenter(nodes, config.addressPrefix(), tracker::height);
    }
}
