package dev.rensa.client.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The lines of an endless answer. It holds one chunk at a time, so a slow reader slows the wallet down. */
public final class StreamedLines implements AutoCloseable {

    /** Far above an event with a hundred operations. */
    private static final int MAX_LINE_BYTES = 4 << 20;

    /** One requested chunk and the marks of the end. An empty optional is such a mark. */
    private final BlockingQueue<Optional<List<ByteBuffer>>> chunks = new LinkedBlockingQueue<>(3);

    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();

    /** Only the reading thread uses the following fields. */
    private final Deque<ByteBuffer> unread = new ArrayDeque<>();

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    private final Consumer<StreamedLines> onClose;

    StreamedLines(Consumer<StreamedLines> onClose) {
        this.onClose = onClose;
    }

    /**
     * Returns the next complete line, or nothing if none arrives in time.
     *
     * @throws IOException if the answer has ended or is broken
     */
    public Optional<String> next(Duration limit) throws IOException, InterruptedException {
        RetryPauses time = new RetryPauses(limit);
        while (!completeLine()) {
            Optional<List<ByteBuffer>> chunk = chunks.poll(time.left().toNanos(), TimeUnit.NANOSECONDS);
            if (Objects.isNull(chunk)) {
                return Optional.empty();
            }
            unread.addAll(chunk.orElseThrow(() -> new IOException("the stream has ended")));
            subscription.join().request(1);
        }
        String text = line.toString(StandardCharsets.UTF_8);
        line.reset();
        return Optional.of(text);
    }

    private boolean completeLine() throws IOException {
        for (; !unread.isEmpty(); unread.removeFirst()) {
            for (ByteBuffer buffer = unread.getFirst(); buffer.hasRemaining(); ) {
                byte next = buffer.get();
                if (next == '\n') {
                    return true;
                }
                if (next != '\r') {
                    line.write(next);
                }
            }
            if (line.size() > MAX_LINE_BYTES) {
                throw new IOException("a line of the stream is too long");
            }
        }
        return false;
    }

    /** Closes the connection. Any thread may call it, and a waiting reader wakes up. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // Cancelling cannot fail.
    public void close() {
        subscription.thenAccept(Flow.Subscription::cancel);
        chunks.offer(Optional.empty());
        onClose.accept(this);
    }

    HttpResponse.BodySubscriber<StreamedLines> subscriber() {
        return new HttpResponse.BodySubscriber<>() {
            @Override
            public CompletionStage<StreamedLines> getBody() {
                return CompletableFuture.completedFuture(StreamedLines.this);
            }

            @Override
            public void onSubscribe(Flow.Subscription opened) {
                subscription.complete(opened);
                opened.request(1);
            }

            @Override
            public void onNext(List<ByteBuffer> chunk) {
                chunks.offer(Optional.of(chunk));
            }

            @Override
            public void onError(Throwable failure) {
                onComplete();
            }

            @Override
            public void onComplete() {
                chunks.offer(Optional.empty());
            }
        };
    }
}
