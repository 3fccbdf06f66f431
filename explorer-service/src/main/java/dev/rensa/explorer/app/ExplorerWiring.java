package dev.rensa.explorer.app;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.explorer.api.AdminSettings;
import dev.rensa.explorer.api.WalletLink;
import dev.rensa.explorer.api.live.LiveEvents;
import dev.rensa.explorer.api.live.LiveNetwork;
import dev.rensa.explorer.api.live.PropagationEvents;
import dev.rensa.explorer.api.query.Labels;
import dev.rensa.explorer.history.HistoryStore;
import dev.rensa.explorer.history.Recorder;
import dev.rensa.explorer.index.ChainIndexer;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.index.IndexCursor;
import dev.rensa.explorer.index.IndexStore;
import dev.rensa.explorer.index.IndexWindow;
import dev.rensa.explorer.lab.LabCommands;
import dev.rensa.explorer.lab.RestLabNode;
import dev.rensa.explorer.lab.StoryRunner;
import dev.rensa.explorer.link.LinkRegistry;
import dev.rensa.explorer.observe.EventStreams;
import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.observe.NodeWatch;
import dev.rensa.explorer.observe.ObservationListener;
import dev.rensa.explorer.observe.ProvenObservedNode;
import dev.rensa.explorer.observe.RestObservedNode;
import dev.rensa.explorer.passport.PassportCache;
import dev.rensa.explorer.quorum.ValidatorReports;
import dev.rensa.explorer.store.ExplorerDatabase;
import dev.rensa.explorer.store.WriterLease;
import dev.rensa.explorer.traffic.SampleTraffic;
import dev.rensa.explorer.tree.Reorganisation;
import dev.rensa.explorer.tree.ReorganisationStore;
import dev.rensa.explorer.tree.ReorganisationWatch;
import dev.rensa.explorer.tree.TreeBlock;
import dev.rensa.explorer.tree.TreeTracker;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.text.HeaderKey;
import dev.rensa.service.database.DataDirectory;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.database.PatientMigration;
import dev.rensa.service.database.PoolerCheck;
import dev.rensa.service.node.HttpEventStream;
import dev.rensa.service.node.NodeSources;
import dev.rensa.service.node.NodeTls;
import dev.rensa.service.origin.SignInProxy;
import dev.rensa.service.proof.Proofs;
import dev.rensa.service.proof.TrustAnchor;
import dev.rensa.service.proof.WorkRule;
import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.quarkus.flyway.FlywayDataSource;
import io.quarkus.virtual.threads.VirtualThreads;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.net.http.HttpClient;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.jboss.logging.Logger;

/** Creates the components that need settings or a clock. The others are beans with constructor injection. */
@Dependent
class ExplorerWiring {

    private static final String POSTGRESQL = "postgresql";

    /** As many as the tree holds. */
    private static final int REMEMBERED_HEIGHTS = 200;

    private static final int MAX_REMEMBERED = 2_000;

    private static final Logger LOG = Logger.getLogger(ExplorerWiring.class);

    /** A bean, so that it is held for as long as the service runs. */
    @Produces
    @Singleton
    DataDirectory dataDirectory(ExplorerConfig config) {
        return new DataDirectory(config.dataDir(), "explorer");
    }

    void close(@Disposes DataDirectory dataDirectory) {
        dataDirectory.close();
    }

    /** The tables are created before the first query. */
    @Produces
    @Singleton
    Database database(
            ExplorerConfig config,
            DataDirectory dataDirectory,
            AgroalDataSource sqlite,
            Flyway sqliteSchema,
            @DataSource(POSTGRESQL) Instance<AgroalDataSource> postgresql,
            @FlywayDataSource(POSTGRESQL) Instance<Flyway> postgresqlSchema) {
        if (config.postgresql().enabled()) {
            String remedy = "empty the database " + config.postgresql().url()
                    + ", or name an empty one with rensa.explorer.postgresql.url";
            PatientMigration.run(
                    postgresqlSchema.get(), postgresql.get(), schema -> ExplorerDatabase.migrate(schema, remedy));
            return new ExplorerDatabase(PoolerCheck.install(postgresql.get()));
        }
        dataDirectory.lock();
        ExplorerDatabase.migrate(
                sqliteSchema,
                "delete explorer.db, explorer.db-wal and explorer.db-shm in " + dataDirectory.path()
                        + ", or name another directory with rensa.explorer.data-dir");
        return new ExplorerDatabase(sqlite);
    }

    @Produces
    @Singleton
    WriterLease lease(ExplorerConfig config, Database database) {

        return new WriterLease(database, config.lease(), System::nanoTime);
    }

    @Produces
    @Singleton
    PassportCache passports(ExplorerConfig config) {
        return new PassportCache(config.passports());
    }

    @Produces
    @Singleton
    LinkRegistry links() {
        return new LinkRegistry(System::currentTimeMillis);
    }

    @Produces
    @Singleton
    ValidatorReports validators() {
        return new ValidatorReports(System::currentTimeMillis);
    }

    @Produces
    @Singleton
    SampleTraffic traffic(NodeDirectory directory, ChainQueries queries) {
        return new SampleTraffic(directory, () -> queries.cursor().map(IndexCursor::genesis), new Random());
    }

    @Produces
    @Singleton
    SignInProxy signInProxy(ExplorerConfig config) {
        return new SignInProxy(
                config.signIn().host(),
                config.signIn().otherHost(),
                config.signIn().signOutUrl());
    }

    @Produces
    @Singleton
    WalletLink walletLink(ExplorerConfig config) {
        return new WalletLink(config.walletUrl());
    }

    @Produces
    @Singleton
    Labels labels(ExplorerConfig config) {
        return new Labels(config.labels());
    }

    @Produces
    @Singleton
    LiveEvents liveEvents(ObjectMapper json) {
        return new LiveEvents(json, InstantSource.system());
    }

    @Produces
    @Singleton
    Recorder recorder(
            ExplorerConfig config,
            HistoryStore history,
            NodeDirectory directory,
            Instance<TreeTracker> tree,
            PassportCache passports) {
        return new Recorder(
                history,
                directory::network,
                () -> tree.get().snapshot(),
                passports,
                System::currentTimeMillis,
                new Recorder.Limits(config.history().toMillis(), config.historyEntries()));
    }

    @Produces
    @Singleton
    AdminSettings admin(ExplorerConfig config) {
        Stream<String> ofSignIn = config.signIn().host().map(host -> host.replaceFirst(":[0-9]+$", "")).stream();
        return new AdminSettings(
                config.adminKey(),
                Stream.concat(config.allowedHosts().orElse(Set.of()).stream(), ofSignIn)
                        .map(host -> host.toLowerCase(Locale.ROOT))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    @Produces
    @Singleton
    NodeDirectory directory(ChainQueries queries) {
        return new NodeDirectory(
                System::currentTimeMillis,
                queries.cursor().map(IndexCursor::network).orElse(null));
    }

    @Produces
    @Singleton
    TreeTracker tree(NodeDirectory directory, HistoryStore history, LiveNetwork live) {
        return new TreeTracker(
                directory, (network, height) -> remembered(history, network, height), System::currentTimeMillis, live);
    }

    /** A database failure loses the times of recent blocks but does not affect the view of the nodes. */
    private static List<TreeBlock> remembered(HistoryStore history, BlockHash network, long height) {
        try {
            return history.blocks(
                    network, Math.max(0, height - REMEMBERED_HEIGHTS), height + REMEMBERED_HEIGHTS, MAX_REMEMBERED);
        } catch (DatabaseException e) {
            LOG.error("Could not read the stored history of blocks", e);
            return List.of();
        }
    }

    @Produces
    @Singleton
    IndexWindow window(ExplorerConfig config) {
        return new IndexWindow(config.window().orElse(null));
    }

    @Produces
    @Singleton
    ChainIndexer indexer(NodeDirectory directory, IndexStore store, @VirtualThreads ExecutorService executor) {
        return new ChainIndexer(directory, store, executor, System::nanoTime);
    }

    @Produces
    @Singleton
    LabCommands labOrders(ExplorerConfig config, NodeDirectory directory, @VirtualThreads ExecutorService executor) {
        return new LabCommands(
                directory,
                url -> new RestLabNode(
                        url,
                        config.connectTimeout(),
                        config.answerTimeout(),
                        config.lab().nodeAdminKey().map(HeaderKey::of)),
                executor);
    }

    @Produces
    @Singleton
    StoryRunner stories(LabCommands orders, NodeDirectory directory, @VirtualThreads ExecutorService executor) {
        return new StoryRunner(orders, directory, executor, System::nanoTime);
    }

    @Produces
    @Singleton
    HttpClient http(ExplorerConfig config) {
        return NodeTls.streamClient(config.connectTimeout());
    }

    @Produces
    @Singleton
    Proofs proofs(ExplorerConfig config) {
        TrustAnchor anchor = TrustAnchor.parse("rensa.explorer", config.trustedBlock(), config.trustedEpoch());
        return new Proofs(anchor, WorkRule.withClock(System::currentTimeMillis), System::currentTimeMillis);
    }

    @Produces
    @Singleton
    NodeWatch watch(
            ExplorerConfig config,
            Proofs proofs,
            NodeDirectory directory,
            TreeTracker tree,
            ReorganisationStore reorganisations,
            PassportCache passports,
            LinkRegistry links,
            ValidatorReports validators,
            PropagationEvents propagation,
            LiveNetwork live,
            HttpClient http,
            ObjectMapper json,
            @VirtualThreads ExecutorService executor) {
        proofs.serve(directory::network);
        return new NodeWatch(
                new NodeSources(
                        "rensa.explorer",
                        config.nodes().orElse(List.of()),
                        config.dnsNames().orElse(List.of()),
                        config.fallbackDnsNames().orElse(List.of()),
                        InetAddress::getAllByName),
                directory,
                url -> new ProvenObservedNode(
                        new RestObservedNode(url, config.connectTimeout(), config.answerTimeout()), proofs),
                url -> new EventStreams(
                        new HttpEventStream(http, url, "block,reorganisation", config.answerTimeout(), json),
                        config.passports() == 0
                                ? Optional.empty()
                                : Optional.of(
                                        new HttpEventStream(http, url, "transaction", config.answerTimeout(), json))),
                ObservationListener.all(List.of(
                        tree,
                        new ReorganisationWatch(tree::snapshot, change -> keep(change, reorganisations, live)),
                        passports,
                        links,
                        validators,
                        propagation,
                        live)),
                executor,
                System::currentTimeMillis);
    }

    /** A database failure loses one record but does not affect the view of the nodes. */
    private static void keep(Reorganisation change, ReorganisationStore store, LiveNetwork live) {
        live.reorganised(change);
        try {
            store.add(change);
        } catch (DatabaseException e) {
            LOG.errorf(e, "A reorganisation of %s could not be recorded", change.node());
        }
    }
}
