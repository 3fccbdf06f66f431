package dev.rensa.wallet.app;

import dev.rensa.protocol.text.Printable;
import dev.rensa.service.database.LongWork;
import dev.rensa.service.output.FileErrors;
import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.Serial;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command in place of the service, and ends the process with its status. Quarkus starts, so that the command has
 * the service's settings, connections and migrations. The command runs before every other part of the start, and then
 * aborts the start. It therefore opens no port and pays nothing.
 */
@Singleton
final class CommandStart {

    private static final int FAILED = 1;
    private static final int MISUSED = 2;
    private static final Set<String> HELP = Set.of("help", "--help");

    private static volatile @Nullable WalletCommand command;

    static boolean isBackup() {
        WalletCommand given = command;
        return given != null && !given.restores();
    }

    static void run(List<String> arguments) {
        if (HELP.contains(arguments.getFirst()) || arguments.contains("--help")) {
            System.out.print(WalletCommand.USAGE);
            return;
        }
        WalletCommand given;
        try {
            given = WalletCommand.of(arguments);
        } catch (IllegalArgumentException e) {
            System.err.println(Printable.line(String.valueOf(e.getMessage())));
            System.err.print(WalletCommand.USAGE);
            System.exit(MISUSED);
            return;
        }
        requireUnambiguous(given);
        command = given;
        System.getProperties().putIfAbsent("quarkus.log.level", "WARN");
        System.getProperties().putIfAbsent("quarkus.log.category.\"dev.rensa.audit\".level", "INFO");
        System.setProperty("quarkus.oidc.tenant-enabled", "false");
        // One statement of a large wallet can take minutes.
        System.setProperty("quarkus.datasource.postgresql.jdbc.additional-jdbc-properties.socketTimeout", "3600");
        // Each silent server of the URL takes its time limit.
        System.setProperty("quarkus.datasource.postgresql.jdbc.acquisition-timeout", "60");
        if (given.restores()) {
            // A write-ahead log would hold the whole database a second time.
            System.setProperty("sqlite.journal-mode", "DELETE");
            // A cache of 64 MiB saves reads of the keys, and passes of each sort.
            System.setProperty("sqlite.cache-size", "-65536");
        } else {
            // A backup only reads, so a standby can serve it.
            System.setProperty(
                    "quarkus.datasource.postgresql.jdbc.additional-jdbc-properties.targetServerType", "preferPrimary");
        }
        Quarkus.run(null, (_, failure) -> System.exit(report(failure)));
    }

    /** Runs before the start, which would create a database. */
    private static void requireUnambiguous(WalletCommand given) {
        try {
            given.ambiguity().ifPresent(refusal -> {
                System.err.println(Printable.line(refusal));
                System.exit(MISUSED);
            });
        } catch (IOException e) {
            System.exit(report(new End(FileErrors.describe(e))));
        }
    }

    void runFirst(
            @Observes @Priority(Integer.MIN_VALUE) StartupEvent event,
            Instance<BackupCommands> commands,
            WalletConfig config,
            @DataSource("postgresql") Instance<AgroalDataSource> pool) {
        WalletCommand given = command;
        if (given == null) {
            return;
        }
        // After a signal Quarkus waits for the end of its start. A command is safe to kill at any time.
        Thread abort = new Thread(() -> Runtime.getRuntime().halt(FAILED));
        Runtime.getRuntime().addShutdownHook(abort);
        try {
            LongWork.Work<IOException> work = () -> commands.get().run(given, System.out);
            if (!config.postgresql().enabled()) {
                work.run();
            } else if (given.restores()) {
                // A commit without an answer may have succeeded, so the operator decides.
                new LongWork(pool.get()).once(work);
            } else {
                new LongWork(pool.get()).repeatable(work);
            }
        } catch (IOException e) {
            throw new End(FileErrors.describe(e));
        } finally {
            Runtime.getRuntime().removeShutdownHook(abort);
        }
        throw new End(null);
    }

    /** Quarkus and its container wrap a failure in exceptions that have no message for the user. */
    private static int report(@Nullable Throwable failure) {
        Throwable cause = failure;
        while (cause != null && cause.getCause() != null && isWrapper(cause)) {
            cause = cause.getCause();
        }
        if (cause instanceof End && cause.getMessage() == null) {
            return 0;
        }
        System.err.println(
                Printable.line("The command failed: " + (cause == null ? "it was stopped" : cause.getMessage())));
        return FAILED;
    }

    private static boolean isWrapper(Throwable failure) {
        return failure.getClass().equals(RuntimeException.class)
                || failure.getClass().getName().startsWith("jakarta.");
    }

    /** Aborts the start. Without a message the command has succeeded. */
    private static final class End extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1L;

        private End(@Nullable String failure) {
            super(failure);
        }
    }
}
