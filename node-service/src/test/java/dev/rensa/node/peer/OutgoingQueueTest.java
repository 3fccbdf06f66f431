package dev.rensa.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.node.peer.link.LinkWatch;
import dev.rensa.node.peer.link.WakeUps;
import dev.rensa.node.peer.message.Frames;
import dev.rensa.node.peer.message.Message;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.NetSocketInternal;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OutgoingQueueTest {

    private final Vertx vertx = Vertx.vertx();
    private final NetClient client = vertx.createNetClient();
    private final AtomicInteger flushes = new AtomicInteger();

    @AfterEach
    void close() {
        await(vertx.close());
    }

    @Test
    void shouldFlushOnceForFramesThatAreSentTogether() {
        OutgoingQueue queue = new OutgoingQueue(
                countingSocket(), 1 << 20, new SendBudget(1 << 20), new Traffic(), () -> 0, new LinkWatch(0));
        byte[] frame = Frames.of(new Message.WantRelay(true));
        List<Integer> written = new CopyOnWriteArrayList<>();

        WakeUps.together(() -> List.of(1, 2, 3).forEach(number -> queue.offer(frame, () -> written.add(number))));

        Patience.until("all frames are written", () -> written.size() == 3);
        assertThat(written).containsExactly(1, 2, 3);
        assertThat(flushes).hasValue(1);
        assertThat(queue.sentBytes()).isEqualTo(3L * frame.length);
        assertThat(queue.queuedBytes()).isZero();
    }

    private NetSocket countingSocket() {
        NetServer server = await(vertx.createNetServer().connectHandler(_ -> {}).listen(0, "127.0.0.1"));
        NetSocket socket = await(client.connect(server.actualPort(), "127.0.0.1"));
        ((NetSocketInternal) socket).channelHandlerContext().pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void flush(ChannelHandlerContext context) {
                flushes.incrementAndGet();
                context.flush();
            }
        });
        // The event loop installs the handler.
        await(socket.write("."));
        flushes.set(0);
        return socket;
    }

    private static <T> T await(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }
}
