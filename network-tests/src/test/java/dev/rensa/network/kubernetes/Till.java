package dev.rensa.network.kubernetes;

import dev.rensa.client.PaymentOrder;
import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.PaymentFailedException;
import dev.rensa.client.error.RefusalException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/** Sells all the time with the Java library, repeats each order until it has an outcome, and keeps its own records. */
final class Till implements Runnable {

    /** The time between two customers, and between two attempts. */
    private static final Duration PACE = Duration.ofSeconds(1);

    /** A line of the till's records. A sale that was not paid was refused, or has ended unpaid. */
    record Entry(Sale sale, Instant began, Instant ended, boolean paid) {}

    /** A call that the library could not complete within its own repetitions. */
    record Trouble(Instant time, String what, boolean endsSale) {}

    private final int number;
    private final RehearsalFolder folder;
    private final RensaWallet issuer;
    private final RensaWallet customer;
    private final RensaWallet shop;
    private final Deque<Sale> repetitions = new ConcurrentLinkedDeque<>();
    private final Queue<Trouble> troubles = new ConcurrentLinkedQueue<>();
    private volatile boolean open;

    Till(int number, RehearsalFolder folder, Rensa rensa) {
        this.number = number;
        this.folder = folder;
        this.issuer = rensa.wallets().find("issuer").orElseThrow();
        this.customer = rensa.wallets().find("customer-" + number).orElseThrow();
        this.shop = rensa.wallets().find("shop-" + number).orElseThrow();
    }

    Thread open() {
        open = true;
        return Thread.ofPlatform().daemon().name("till-" + number).start(this);
    }

    /** The present sale still gets its outcome. */
    void close() {
        open = false;
    }

    @Override
    public void run() {
        for (int next = entries().size(); open; next++) {
            Sale sale = Sale.of(number, next);
            Instant began = Instant.now();
            boolean paid = complete(sale);
            folder.append(records(), began + " " + Instant.now() + " " + paid);
            LockSupport.parkNanos(PACE.toNanos());
        }
    }

    /** After the wallet's data went back, the confirmed sales since then come first, with their old keys. */
    int repeatSince(Instant time) {
        List<Sale> recent = entries().stream()
                .filter(entry -> entry.paid() && entry.ended().isAfter(time))
                .map(Entry::sale)
                .toList();
        repetitions.addAll(recent);
        return recent.size();
    }

    List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        for (String line : folder.lines(records())) {
            String[] parts = line.split(" ", 3);
            entries.add(new Entry(
                    Sale.of(number, entries.size()),
                    Instant.parse(parts[0]),
                    Instant.parse(parts[1]),
                    Boolean.parseBoolean(parts[2])));
        }
        return entries;
    }

    List<Trouble> troubles() {
        return List.copyOf(troubles);
    }

    RensaWallet customer() {
        return customer;
    }

    private boolean complete(Sale sale) {
        while (true) {
            Sale repeated = repetitions.peekFirst();
            Outcome outcome = attempt(repeated == null ? sale : repeated);
            if (outcome == Outcome.OPEN) {
                LockSupport.parkNanos(PACE.toNanos());
            } else if (repeated == null) {
                return outcome == Outcome.PAID;
            } else {
                repetitions.removeFirst();
            }
        }
    }

    private enum Outcome {
        PAID,
        UNPAID,
        OPEN
    }

    private Outcome attempt(Sale sale) {
        Quantity points = Quantity.of(sale.points(), Sale.ASSET);
        PaymentOrder order =
                sale.earns() ? issuer.issue(points, customer.address()) : customer.redeem(points, shop.address());
        try {
            order.memo(sale.key()).idempotencyKey(sale.key()).sendAndWait();
            return Outcome.PAID;
        } catch (RuntimeException e) {
            // A wallet that waits for its restore knows neither keys nor wallets. Only 422 is about the order itself.
            boolean ends = e instanceof PaymentFailedException
                    || (e instanceof RefusalException refusal && refusal.status() == 422);
            String what = e instanceof RefusalException refusal
                    ? refusal.code()
                    : e.getClass().getSimpleName();
            troubles.add(new Trouble(Instant.now(), what, ends));
            folder.append("troubles.log", Instant.now() + " " + sale.key() + " " + e);
            return ends ? Outcome.UNPAID : Outcome.OPEN;
        }
    }

    private String records() {
        return "tills/" + number + ".sales";
    }
}
