package dev.rensa.node.api.budget;

import dev.rensa.service.http.MethodGuard;
import dev.rensa.service.http.ProblemResponses;
import dev.rensa.service.limit.MinimumPace;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Limits the total memory of large responses, from their creation until the client has read them. Further requests wait
 * in order. A client that reads nothing while others wait is disconnected.
 */
@ApplicationScoped
class AnswerBudget {

    /** Each response needs about 30 MiB while it is built. Together they use a quarter of the usual 512 MiB heap. */
    private static final int AT_ONCE = 4;

    /** More than the concurrent requests of all services in a cluster. */
    private static final int WAITING = 64;

    /** How long a request waits: clients give up soon after. */
    private static final long WAIT_MILLIS = 5_000;

    /** How often a client's reading progress is checked. */
    private static final long CHECK_MILLIS = 100;

    /** A response no longer counts once this many bytes or fewer are unread. */
    private static final long LOW_BYTES = 64 << 10;

    private static final Pattern LARGE_RESPONSES = Pattern.compile(
            "/chain(/raw|/certified|/certificates)?|/headers|/history/(base|state)|/blocks/.*|/accounts/.+/proof|/assets/[^/]+/.+");

    /** Runs before any work on the response. */
    private static final int BEFORE_ALL_OTHERS = -9_998;

    private final LargeResponseLimit responses = new LargeResponseLimit(AT_ONCE, WAITING);

    void register(@Observes Router router) {
        router.route().order(BEFORE_ALL_OTHERS).handler(this::admit);
    }

    private void admit(RoutingContext routing) {
        if (!MethodGuard.reads(routing.request())
                || !LARGE_RESPONSES.matcher(routing.normalizedPath()).matches()) {
            routing.next();
            return;
        }
        Context loop = routing.vertx().getOrCreateContext();
        Turn turn = new Turn(routing, loop);
        responses.ask(() -> loop.runOnContext(_ -> turn.begin())).ifPresentOrElse(turn::takes, () -> refuse(routing));
    }

    private static void refuse(RoutingContext routing) {
        ProblemResponses.sendAndClose(routing, BodyBudget.noRoom("large responses is in use"));
    }

    private static long millis() {
        return System.nanoTime() / 1_000_000;
    }

    /** One request until its response is read. Belongs to its connection's event loop. */
    private final class Turn {
        private final RoutingContext routing;
        private final Context loop;
        private LargeResponseLimit.@Nullable Ticket ticket;
        private long waitTimer = -1;
        private boolean begun;
        private boolean ended;

        Turn(RoutingContext routing, Context loop) {
            this.routing = routing;
            this.loop = loop;
        }

        void takes(LargeResponseLimit.Ticket mine) {
            ticket = mine;
            routing.addEndHandler(_ -> loop.runOnContext(_ -> end(mine)));
            if (mine.isGranted()) {
                begin();
            } else {
                waitTimer = routing.vertx().setTimer(WAIT_MILLIS, _ -> {
                    if (mine.giveUp()) {
                        refuse(routing);
                    }
                });
            }
        }

        /** May be called twice if the ticket is granted while it is being requested. */
        void begin() {
            LargeResponseLimit.Ticket mine = ticket;
            if (begun || mine == null) {
                return;
            }
            begun = true;
            routing.vertx().cancelTimer(waitTimer);
            if (ended) {
                mine.release();
            } else {
                routing.next();
            }
        }

        /** Called when the response is written or the client has disconnected. */
        private void end(LargeResponseLimit.Ticket mine) {
            ended = true;
            routing.vertx().cancelTimer(waitTimer);
            if (mine.giveUp() || !begun) {
                return;
            }
            if (routing.request().connection() instanceof ConnectionBase connection) {
                new Reader(connection, mine, routing.vertx()).look();
            } else {
                mine.release();
            }
        }
    }

    /** The client that reads a written response. Belongs to its connection's event loop. */
    private final class Reader {
        private final ConnectionBase connection;
        private final LargeResponseLimit.Ticket ticket;
        private final Vertx vertx;
        private final MinimumPace pace = BodyMemory.pace(millis());
        private long leftBytes;
        private long takenBytes;

        Reader(ConnectionBase connection, LargeResponseLimit.Ticket ticket, Vertx vertx) {
            this.connection = connection;
            this.ticket = ticket;
            this.vertx = vertx;
            this.leftBytes = leftBytes();
        }

        void look() {
            long left = leftBytes();
            takenBytes += Math.max(0, leftBytes - left);
            leftBytes = left;
            if (left <= LOW_BYTES) {
                ticket.release();
                return;
            }
            if (pace.isTooSlow(millis(), responses.isWaitedFor(), takenBytes)) {
                abandon();
            }
            vertx.setTimer(CHECK_MILLIS, _ -> look());
        }

        /** Nothing is left once the connection is closed. */
        private long leftBytes() {
            ChannelOutboundBuffer left = connection.channel().unsafe().outboundBuffer();
            return left == null ? 0 : left.totalPendingWriteBytes();
        }

        /** Closes the connection and discards unsent data. An orderly close would wait for that data. */
        private void abandon() {
            ChannelHandlerContext first = connection.channel().pipeline().firstContext();
            if (first != null) {
                var _ = first.close();
            }
        }
    }
}
