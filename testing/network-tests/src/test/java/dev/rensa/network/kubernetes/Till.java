package dev.rensa.network.kubernetes;

import dev.rensa.client.PaymentOrder;
import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.TillDesk;
import dev.rensa.client.TillOrder;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.PaymentFailedException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.SaleFailedException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.view.ShopSale;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/** Sells all the time with the Java library, repeats each order until it has an outcome, and keeps its own records. */
final class Till implements Runnable {

    /** The time between two customers, and between two attempts. */
    private static final Duration PACE = Duration.ofSeconds(1);

    /** A line of the till's records. A sale that was not paid was refused, or has ended unpaid. */
    record Entry(Visit visit, Instant began, Instant ended, boolean paid) {}

    /** A call that the library could not complete within its own repetitions. */
    record Trouble(Instant time, String what, boolean endsSale) {}

    /** The till's own key, and the card of its customer. */
    private record CardReader(TillDesk desk, String card) {}

    private final int number;
    private final RehearsalFolder folder;
    private final RensaWallet issuer;
    private final RensaWallet customer;
    private final RensaWallet shop;
    private final Deque<Visit> repetitions = new ConcurrentLinkedDeque<>();
    private final Queue<Trouble> troubles = new ConcurrentLinkedQueue<>();
    private volatile boolean open;
    private volatile CardReader reader;

    Till(int number, RehearsalFolder folder, Rensa rensa) {
        this.number = number;
        this.folder = folder;
        this.issuer = rensa.wallets().find("issuer").orElseThrow();
        this.customer = rensa.wallets().find("customer-" + number).orElseThrow();
        this.shop = rensa.wallets().find("shop-" + number).orElseThrow();
    }

    /** Until this call the till orders operations of three wallets. */
    void readCards(TillDesk desk, String card) {
        reader = new CardReader(desk, card);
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
            Visit visit = new Visit(number, next, reader != null);
            Instant began = Instant.now();
            boolean paid = complete(visit);
            folder.append(records(), began + " " + Instant.now() + " " + paid + " " + visit.showsCard());
            LockSupport.parkNanos(PACE.toNanos());
        }
    }

    /** After the wallet's data went back, the confirmed sales since then come first, with their old keys. */
    int repeatSince(Instant time) {
        List<Visit> recent = entries().stream()
                .filter(entry -> entry.paid() && entry.ended().isAfter(time))
                .map(Entry::visit)
                .toList();
        repetitions.addAll(recent);
        return recent.size();
    }

    List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        for (String line : folder.lines(records())) {
            String[] parts = line.split(" ", 4);
            entries.add(new Entry(
                    new Visit(number, entries.size(), Boolean.parseBoolean(parts[3])),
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

    private boolean complete(Visit visit) {
        while (true) {
            Visit repeated = repetitions.peekFirst();
            Outcome outcome = attempt(repeated == null ? visit : repeated);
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

    private Outcome attempt(Visit visit) {
        try {
            if (visit.showsCard()) {
                return charge(visit);
            }
            PaymentOrder order = visit.spent() == 0
                    ? issuer.issue(points(visit.earned()), customer.address())
                    : customer.redeem(points(visit.spent()), shop.address());
            order.memo(visit.key()).idempotencyKey(visit.key()).sendAndWait();
            return Outcome.PAID;
        } catch (RuntimeException e) {
            // Of the refusals, only 422 is about the order itself.
            boolean ends = e instanceof PaymentFailedException
                    || e instanceof SaleFailedException
                    || (e instanceof RefusalException refusal && refusal.status() == 422);
            String what = e instanceof RefusalException refusal
                    ? refusal.code()
                    : e.getClass().getSimpleName();
            // An outage may outlast the short deadline of a card's sale.
            boolean isLate =
                    e instanceof SaleFailedException failed && failed.code().equals("expired");
            troubles.add(new Trouble(Instant.now(), what, ends && !isLate));
            folder.append("troubles.log", Instant.now() + " " + visit.key() + " " + e);
            return ends ? Outcome.UNPAID : Outcome.OPEN;
        }
    }

    private Outcome charge(Visit visit) {
        TillOrder order = reader.desk().sale(visit.key(), reader.card()).earn(points(visit.earned()));
        try {
            ShopSale sale = (visit.spent() == 0 ? order : order.spend(points(visit.spent()))).sendAndWait();
            if (sale.isEarning()) {
                return Outcome.OPEN;
            }
            if (!sale.isEarned()) {
                throw new SaleFailedException("the earning of " + visit.key(), sale.json());
            }
        } catch (RefusalException | UnknownOutcomeException e) {
            // An earlier attempt has begun the refund, which may still be open.
            if (!visit.isUndone()
                    || refusalIn(e)
                            .filter(it -> it.code().equals("order-undone"))
                            .isEmpty()) {
                throw e;
            }
        }
        if (visit.isUndone()) {
            reader.desk().refund(visit.key()).sendAndWait();
        }
        return Outcome.PAID;
    }

    /** The refusals of the last release have no outcome, so the library wraps them. */
    private static Optional<RefusalException> refusalIn(RuntimeException failure) {
        return switch (failure) {
            case RefusalException refusal -> Optional.of(refusal);
            case UnknownOutcomeException unknown -> unknown.refusal();
            default -> Optional.empty();
        };
    }

    private static Quantity points(long number) {
        return Quantity.of(number, Sale.ASSET);
    }

    private String records() {
        return "tills/" + number + ".sales";
    }
}
