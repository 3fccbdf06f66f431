package dev.rensa.wallet.shop.sale.model;

import dev.rensa.wallet.transfer.engine.TransferEngine;
import dev.rensa.wallet.transfer.writer.TransactionBroadcaster;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Does the broadcaster's work on the caller's thread. Its own thread would pause for each block, and would race with the
 * model's blocks, so that a seed could not be repeated.
 */
final class ManualBroadcast {

    private static final Method SUBMIT = ReflectionSupport.findMethod(
                    TransactionBroadcaster.class, "submit", List.class)
            .orElseThrow();

    private final TransactionBroadcaster broadcaster;
    private final BlockingQueue<?> outbox;

    ManualBroadcast(TransferEngine engine) {
        broadcaster = engine.broadcaster();
        outbox = (BlockingQueue<?>) field(field(broadcaster, "outbox"), "queue");
        broadcaster.close();
    }

    /** Returns whether anything was waiting. */
    boolean send() {
        List<Object> batch = new ArrayList<>();
        outbox.drainTo(batch);
        ReflectionSupport.invokeMethod(SUBMIT, broadcaster, batch);
        return !batch.isEmpty();
    }

    private static Object field(Object owner, String name) {
        try {
            return ReflectionSupport.makeAccessible(owner.getClass().getDeclaredField(name))
                    .get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
