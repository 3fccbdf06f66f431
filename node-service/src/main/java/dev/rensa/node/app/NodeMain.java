package dev.rensa.node.app;

import dev.rensa.node.app.settings.CannotStartException;
import dev.rensa.node.app.settings.TemporaryFolder;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.service.node.NameMemory;
import dev.rensa.transport.ServiceRoute;
import io.quarkus.runtime.ApplicationLifecycleManager;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusBindException;
import io.quarkus.runtime.annotations.QuarkusMain;
import io.smallrye.config.ConfigValidationException;
import java.util.List;
import java.util.Locale;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Starts the service; with arguments, carries out a maintenance command instead. */
@QuarkusMain
public final class NodeMain {

    private static final int NAMES_SECONDS = 5;

    private NodeMain() {}

    public static void main(String... arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        NameMemory.limit(NAMES_SECONDS, 0);
        if (arguments.length > 0) {
            ServiceRoute.prepareJdk();
            System.exit(MaintenanceCommands.ofProcess().run(List.of(arguments)));
        }
        Quarkus.run(null, NodeMain::exit, arguments);
    }

    /** Quarkus decides whether the JVM ends. In dev mode it outlasts each reload. */
    static void exit(int status, @Nullable Throwable failure) {
        if (failure != null) {
            tell(failure);
        }
        ApplicationLifecycleManager.getDefaultExitCodeHandler().accept(status, failure);
    }

    /** Logs a problem that the operator can fix as one sentence. A stack trace would only hide it. */
    private static void tell(Throwable failure) {
        Logger log = Logger.getLogger(NodeMain.class);
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CannotStartException
                    || cause instanceof ConfigValidationException
                    || cause instanceof StorageException) {
                log.error(StandstillLog.ofFailedStart(cause));
                return;
            }
            if (cause instanceof QuarkusBindException taken) {
                log.errorf(
                        "HTTP port %d is in use by another process: choose another one (quarkus.http.port, "
                                + "quarkus.management.port).",
                        taken.getPort());
                return;
            }
        }
        TemporaryFolder.explain(failure).ifPresentOrElse(log::error, () -> log.error("The node cannot start", failure));
    }
}
