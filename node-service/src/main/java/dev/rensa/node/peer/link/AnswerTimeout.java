package dev.rensa.node.peer.link;

/**
 * The time after which a node stops counting on an answer, and asks others. It is extended while the peer delivers.
 * Writer thread only.
 */
public final class AnswerTimeout implements Timers.Cancellable {

    /** A peer that only trickles holds a request for at most this time. Its late answer still counts. */
    public static final long MAX_MILLIS = 30_000;

    private final Timers timers;
    private final PeerLink link;
    private final long stepMillis;
    private final Runnable whenOver;
    private Timers.Cancellable timer;
    private long waitedMillis;

    /** Starts the timeout. {@code stepMillis} is its length, and that of each extension. */
    public AnswerTimeout(Timers timers, PeerLink link, long stepMillis, Runnable whenOver) {
        this.timers = timers;
        this.link = link;
        this.stepMillis = stepMillis;
        this.whenOver = whenOver;
        this.timer = timers.after(stepMillis, this::check);
    }

    private void check() {
        waitedMillis += stepMillis;
        if (waitedMillis < MAX_MILLIS && link.isDelivering()) {
            timer = timers.after(stepMillis, this::check);
        } else {
            whenOver.run();
        }
    }

    @Override
    public void cancel() {
        timer.cancel();
    }
}
