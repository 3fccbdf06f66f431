package dev.rensa.cli.terminal;

import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** One line that is redrawn while work takes long, and erased afterwards. Thread-safe. */
public final class ProgressLine implements AutoCloseable {

    private static final Duration REDRAW = Duration.ofMillis(500);
    private static final String ERASE = "\r\033[K";

    private final @Nullable PrintStream terminal;
    private final long startNanos = System.nanoTime();
    private String text;
    private boolean closed;

    ProgressLine(@Nullable PrintStream terminal, String text) {
        this.terminal = terminal;
        this.text = text;
        if (terminal != null) {
            Thread.ofPlatform().daemon().start(() -> {
                do {
                    LockSupport.parkNanos(REDRAW.toNanos());
                } while (draw(terminal));
            });
        }
    }

    public synchronized void show(String newText) {
        text = newText;
    }

    private synchronized boolean draw(PrintStream to) {
        if (!closed) {
            long seconds = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
            to.print(ERASE + Display.harmless(text) + " … " + seconds + " s");
            to.flush();
        }
        return !closed;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (terminal != null) {
            terminal.print(ERASE);
            terminal.flush();
        }
    }
}
