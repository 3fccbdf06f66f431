package dev.rensa.cli.terminal;

import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.LockSupport;

/** Shows that work goes on until it is closed. Thread-safe. */
public final class ProgressLine implements AutoCloseable {

    enum Style {
        /** A terminal has one line that is redrawn, and erased afterwards. */
        REDRAWN,
        /** A pipe or a log gets a new line after each silence. */
        APPENDED,
        HIDDEN
    }

    private static final Duration REDRAW = Duration.ofMillis(500);
    private static final long SILENT_SECONDS = 5;
    private static final String ERASE = "\r\033[K";

    private final PrintStream stream;
    private final Style style;
    private final InstantSource clock;
    private final Instant began;
    private long toldSeconds;
    private String text;
    private boolean closed;

    ProgressLine(PrintStream stream, Style style, String text, InstantSource clock) {
        this.stream = stream;
        this.style = style;
        this.text = text;
        this.clock = clock;
        this.began = clock.instant();
    }

    void start() {
        Thread.ofPlatform().daemon().start(() -> {
            do {
                LockSupport.parkNanos(REDRAW.toNanos());
            } while (draw());
        });
    }

    public synchronized void show(String newText) {
        text = newText;
    }

    /** Writes other output without mixing it with this line. */
    synchronized void makeRoomFor(Runnable output) {
        erase();
        output.run();
    }

    /** Returns whether the work still goes on. */
    synchronized boolean draw() {
        if (closed || style == Style.HIDDEN) {
            return false;
        }
        long seconds = Duration.between(began, clock.instant()).toSeconds();
        String line = Display.harmless(text) + " … " + seconds + " s";
        if (style == Style.REDRAWN) {
            stream.print(ERASE + line);
        } else if (seconds - toldSeconds >= Math.max(SILENT_SECONDS, toldSeconds / 10)) {
            // The pauses grow, so that a wait of hours does not fill a log.
            toldSeconds = seconds;
            stream.println(line);
        }
        stream.flush();
        return true;
    }

    private void erase() {
        if (!closed && style == Style.REDRAWN) {
            stream.print(ERASE);
            stream.flush();
        }
    }

    @Override
    public synchronized void close() {
        erase();
        closed = true;
    }
}
