package dev.rensa.node.peer.link;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Lets work that is ready together wake each thread once. A woken thread often takes the core at once, so without this
 * it would sleep and wake again for each piece. Only the wake-up is held back. The work must be in its queue already,
 * so that its order never depends on this class.
 *
 * <p>Example: a leader sends a certificate, a block and its vote to three validators.
 *
 * <ol>
 *   <li>The leader sends within {@link #together}. Each message joins the queue of its connection.
 *   <li>Each connection {@linkplain #request requests} that its event loop writes the queue.
 *   <li>When the leader is done, each event loop gets one task. It writes each connection's messages with one flush.
 * </ol>
 */
public final class WakeUps {

    private static final ScopedValue<Map<Executor, Set<Runnable>>> HELD = ScopedValue.newInstance();

    private WakeUps() {}

    /** Runs a short piece of work, and passes its requests on when it has ended. It must not wait for them. */
    public static void together(Runnable work) {
        together(work, Runnable::run);
    }

    /** The same for an event loop, which passes the requests on after it has read its other connections too. */
    public static void together(Runnable work, Executor afterwards) {
        if (HELD.isBound()) {
            work.run();
            return;
        }
        Map<Executor, Set<Runnable>> held = new LinkedHashMap<>();
        try {
            ScopedValue.where(HELD, held).run(work);
        } finally {
            if (!held.isEmpty()) {
                afterwards.execute(
                        () -> held.forEach((thread, tasks) -> thread.execute(() -> tasks.forEach(Runnable::run))));
            }
        }
    }

    /** Hands a task over at once, or at the end of {@link #together}. There, equal tasks run once. */
    public static void request(Executor thread, Runnable task) {
        if (HELD.isBound()) {
            HELD.get().computeIfAbsent(thread, _ -> new LinkedHashSet<>()).add(task);
        } else {
            thread.execute(task);
        }
    }
}
