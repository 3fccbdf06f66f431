package dev.rensa.node.peer;

import dev.rensa.protocol.verdict.RejectionReason;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Dials the addresses of one name in turn, until a node proves its key. */
final class NameDial {

    /** Peers can advertise names, so one dial has a limit on its addresses and on its time. */
    private static final int MAX_ADDRESSES = 16;

    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Iterator<InetAddress> addresses;
    private final Function<InetAddress, CompletionStage<DialOutcome>> attempt;
    private final long beganNanos = System.nanoTime();

    /** Takes at least one address. Those after the first get a random order, so that repeated dials reach them all. */
    NameDial(List<InetAddress> found, Function<InetAddress, CompletionStage<DialOutcome>> attempt) {
        List<InetAddress> order = new ArrayList<>(found);
        Collections.shuffle(order.subList(1, order.size()), ThreadLocalRandom.current());
        this.addresses = order.stream().limit(MAX_ADDRESSES).iterator();
        this.attempt = attempt;
    }

    /** If all fail, a node's refusal is preferred to an address that did not respond. */
    CompletionStage<DialOutcome> run() {
        return attempt.apply(addresses.next())
                .thenCompose(
                        outcome -> hasKey(outcome) || !addresses.hasNext() || System.nanoTime() - beganNanos > MAX_NANOS
                                ? CompletableFuture.completedFuture(outcome)
                                : run().thenApply(later -> isSilence(later) ? outcome : later));
    }

    private static boolean hasKey(DialOutcome outcome) {
        return !(outcome instanceof DialOutcome.Refused(var _, var key)) || key.isPresent();
    }

    private static boolean isSilence(DialOutcome outcome) {
        return outcome instanceof DialOutcome.Refused(var why, var _)
                && (why.reason() == RejectionReason.UNREACHABLE || why.reason() == RejectionReason.TIMED_OUT);
    }
}
