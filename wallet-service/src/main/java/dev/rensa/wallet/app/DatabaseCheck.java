package dev.rensa.wallet.app;

import dev.rensa.service.database.PrimaryWatch;
import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.store.WalletDatabase;
import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.util.Optional;

/** Checks the database in the background, so that probes and status answer while the database does not. */
@Singleton
class DatabaseCheck {

    private final Task task;
    private final Instance<Storage> file;
    private final Optional<PrimaryWatch> server;

    DatabaseCheck(
            WalletDatabase database,
            @DataSource("postgresql") Instance<AgroalDataSource> pool,
            Instance<Storage> file,
            WalletConfig config,
            Progress progress) {
        this.task = progress.task(PrimaryWatch.TASK);
        this.file = file;
        this.server = database.isShared()
                ? Optional.of(new PrimaryWatch(database, pool.get(), config.lease(), progress))
                : Optional.empty();
    }

    /** Runs before the other parts start, because a frozen replica may hold a lock that they need. */
    void start(@Observes @Priority(Interceptor.Priority.APPLICATION) StartupEvent event) {
        server.ifPresent(PrimaryWatch::start);
        checkFile();
    }

    void stop(@Observes ShutdownEvent event) {
        server.ifPresent(PrimaryWatch::close);
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void checkFile() {
        if (server.isEmpty()) {
            task.run(() -> file.get().trouble().ifPresent(why -> task.waitsFor(Dependency.DATABASE, why)));
        }
    }
}
