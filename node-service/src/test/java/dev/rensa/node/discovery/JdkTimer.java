package dev.rensa.node.discovery;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives the JDK's timer thread the class loader of a plain test. A {@code @QuarkusTest} may have started that thread, and
 * Mutiny then cannot load its services when a search continues there after a timeout.
 */
public final class JdkTimer implements BeforeAllCallback {

    @Override
    public void beforeAll(ExtensionContext context) {
        ClassLoader own = context.getRequiredTestClass().getClassLoader();
        Executor timer = CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, Runnable::run);
        CompletableFuture.runAsync(() -> Thread.currentThread().setContextClassLoader(own), timer)
                .join();
    }
}
