package dev.rensa.node.mining;

import java.time.Duration;
import java.util.OptionalLong;

/** Whether the miner runs automatically, and otherwise until when it is paused. Thread-safe. */
public final class MinerSwitch {

    private boolean on;

    /** The end of a timed pause; empty for an indefinite one. */
    private OptionalLong untilNanos = OptionalLong.empty();

    /** Creates the switch in its initial state. */
    public MinerSwitch(boolean on) {
        this.on = on;
    }

    /** Whether it is on; {@code nowNanos} measures durations and has no other meaning. */
    public synchronized boolean isOn(long nowNanos) {
        if (untilNanos.isPresent() && nowNanos - untilNanos.getAsLong() >= 0) {
            turn(true);
        }
        return on;
    }

    /** Turns the miner on or off indefinitely. */
    public synchronized void turn(boolean toOn) {
        on = toOn;
        untilNanos = OptionalLong.empty();
    }

    /** Pauses the miner for a time. A miner that is off indefinitely stays off. */
    public synchronized void rest(Duration time, long nowNanos) {
        if (isOn(nowNanos) || untilNanos.isPresent()) {
            on = false;
            untilNanos = OptionalLong.of(nowNanos + time.toNanos());
        }
    }
}
