package dev.rensa.node.peer;

import dev.rensa.node.peer.message.FrameType;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageCodec;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.verdict.Rejection;
import java.util.function.BooleanSupplier;

/**
 * Takes the frames of one connection from its event loop to the writer. They are decoded in order, and wait for the
 * peer's rate limit. Shared threads decode long frames. The event loop decodes short ones, which costs less than waking
 * a thread. Thread-safe.
 */
final class MessageDelivery {

    /** The connection, as its messages reach it. */
    interface Receiver {

        /** Runs on the writer thread. */
        void received(Message message);

        /** Runs on the thread that decodes. */
        void saidGoodbye(Message goodbye);

        /** Runs on the thread that decodes. Nothing is delivered afterwards. */
        void sentMalformed(Rejection rejection);
    }

    private final ConnectionScope scope;
    private final PendingRequests requests;
    private final Receiver receiver;
    private final SerialQueue decoding;
    private final WorkGate gate;

    private volatile boolean hasEnded;

    MessageDelivery(
            ConnectionScope scope, PendingRequests requests, BooleanSupplier hasRoomForAnswers, Receiver receiver) {
        this.scope = scope;
        this.requests = requests;
        this.receiver = receiver;
        this.decoding = new SerialQueue(scope.decoders());
        this.gate = new WorkGate(
                scope.limits().workPerSecond(),
                hasRoomForAnswers,
                System::nanoTime,
                // An event loop must not wait for the writer.
                task -> scope.vertx().setTimer(WorkGate.RETRY_MILLIS, _ -> decoding.execute(task)));
    }

    void accept(InboundFrames.Incoming frame) {
        if (frame.payload().length <= InboundFrames.SHORT_BYTES && scope.links().isWriterKeepingUp()) {
            decoding.executeHereIfIdle(() -> decode(frame));
        } else {
            decoding.execute(() -> decode(frame));
        }
    }

    /** Drops the messages in flight, and all later ones. */
    void end() {
        hasEnded = true;
    }

    /**
     * Runs a task after the frames that were accepted before it. Work that still waits for the rate limit is dropped,
     * because it would no longer count against any peer's rate.
     */
    void closeThen(Runnable task) {
        decoding.execute(() -> {
            gate.close();
            task.run();
        });
    }

    private void decode(InboundFrames.Incoming frame) {
        if (hasEnded) {
            frame.done();
            return;
        }
        try {
            Message message = MessageCodec.decode(frame.payload());
            if (frame.type() == FrameType.GOODBYE) {
                frame.done();
                receiver.saidGoodbye(message);
                return;
            }
            requests.received(message);
            WorkGate.Work work = new WorkGate.Work(
                    frame.type().cost().of(frame.payload().length),
                    () -> scope.links().tell(() -> deliver(message, frame::done)),
                    frame::done);
            if (frame.type().isRequest()) {
                gate.ask(work);
            } else if (frame.type() == FrameType.HEADERS) {
                // P-21: their certificates may still wait, and headers without them get the peer banned.
                gate.follow(work);
            } else {
                gate.tell(work);
            }
        } catch (MalformedException e) {
            hasEnded = true;
            frame.done();
            receiver.sentMalformed(e.rejection());
        }
    }

    private void deliver(Message message, Runnable done) {
        try {
            if (!hasEnded) {
                receiver.received(message);
            }
        } finally {
            done.run();
        }
    }
}
