package dev.rensa.node.simulation;

import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageCodec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** One direction of a {@link Connection}. On an imperfect {@link Line}, its messages arrive packet by packet. */
final class Inflow {

    private static final int PACKET_BYTES = 1_400;

    /** The transport counts only longer frames as a delivery. */
    private static final int SHORT_BYTES = 4_096;

    private final Schedule schedule;
    private final Line line;
    private final Runnable whenHeard;
    private final Consumer<Message> whenComplete;
    private final Deque<Message> waiting = new ArrayDeque<>();
    private long deliveredMillis;
    private long pauseMillis;
    private boolean hasEnded;

    Inflow(Schedule schedule, Line line, Runnable whenHeard, Consumer<Message> whenComplete) {
        this.schedule = schedule;
        this.line = line;
        this.whenHeard = whenHeard;
        this.whenComplete = whenComplete;
    }

    /** A message has reached the line. */
    void add(Message message) {
        if (hasEnded) {
            return;
        }
        if (waiting.isEmpty() && pauseMillis == 0 && line.isPerfect(schedule.nowMillis())) {
            whenHeard.run();
            whenComplete.accept(message);
            return;
        }
        waiting.add(message);
        if (waiting.size() == 1) {
            beginNext();
        }
    }

    /** The sender pauses between the packets of long messages. */
    void trickle(long newPauseMillis) {
        pauseMillis = newPauseMillis;
    }

    /** Nothing arrives any more. */
    void end() {
        hasEnded = true;
    }

    long millisSinceDelivery() {
        return deliveredMillis == 0 ? Long.MAX_VALUE : schedule.nowMillis() - deliveredMillis;
    }

    private void beginNext() {
        int length = Integer.BYTES + MessageCodec.encode(waiting.element()).length;
        carry(length, length > SHORT_BYTES);
    }

    private void carry(int leftBytes, boolean isLong) {
        long millis = line.carry(Math.min(leftBytes, PACKET_BYTES), schedule.nowMillis()) + (isLong ? pauseMillis : 0);
        schedule.after(millis, () -> {
            if (hasEnded) {
                return;
            }
            deliveredMillis = isLong ? schedule.nowMillis() : deliveredMillis;
            whenHeard.run();
            if (leftBytes > PACKET_BYTES) {
                carry(leftBytes - PACKET_BYTES, isLong);
                return;
            }
            whenComplete.accept(waiting.remove());
            if (!waiting.isEmpty()) {
                beginNext();
            }
        });
    }
}
