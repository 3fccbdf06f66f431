package dev.rensa.wallet.webhook;

import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.service.progress.Wait;
import dev.rensa.service.trace.TraceIds;
import dev.rensa.wallet.key.SealedTexts;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.transfer.EntryNotice;
import dev.rensa.wallet.transfer.Notice;
import dev.rensa.wallet.transfer.ReceivedNotice;
import dev.rensa.wallet.transfer.TransferFeed;
import java.net.URI;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jboss.logging.Logger;

/**
 * Delivers events to webhooks. A delivery is stored before it is sent and stays until the receiver accepts it. After a
 * crash it is sent again with the same id. Each webhook has one request in flight, so events arrive in order unless a
 * request fails.
 */
public final class Dispatcher {

    /** Deliveries that are claimed and settled together: two writes for so many requests. */
    private static final int BATCH = 50;

    /** How long one batch may take. Other replicas wait this long, and two timeouts, for a replica that has died. */
    private static final long BATCH_MILLIS = 2_000;

    /** Maximum number of webhooks that are served concurrently. */
    private static final int MAX_AT_ONCE = 16;

    /** Consecutive failures after which deliveries to a receiver are paused. */
    private static final int MAX_FAILURES = 3;

    private static final Logger LOG = Logger.getLogger(Dispatcher.class);

    private final WebhookStore store;
    private final TransferFeed feed;
    private final SealedTexts secrets;
    private final Sender sender;
    private final Retries retries;
    private final Function<Notice, byte[]> bodies;
    private final LongFunction<byte[]> gaps;
    private final Clock clock;
    private final Progress progress;
    private final Task task;
    private final Semaphore permits = new Semaphore(MAX_AT_ONCE);
    private final Set<String> busy = ConcurrentHashMap.newKeySet();
    private final Map<String, Backoff> backoffs = new ConcurrentHashMap<>();
    private final LongAdder deliveredCount = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final LongAdder dead = new LongAdder();

    /** The webhooks whose last batch has failed in the wallet, and not at the receiver. */
    private final Map<String, Wait> ownFailures = new ConcurrentHashMap<>();

    /** For each webhook, an event that waited at some moment. Its age shows a receiver that works, but falls behind. */
    private Map<String, Long> watched = Map.of();

    /** A pause ends when the webhook gets another URL or secret, also through another replica. */
    private record Backoff(Target target, int failures, long untilMillis) {}

    private record Target(URI url, String sealedSecret) {}

    /**
     * Creates a dispatcher; {@link #round()} drives it.
     *
     * @param bodies the body of a step, the same on every call
     * @param gaps the body of a {@code gap} at a time
     */
    public Dispatcher(
            WebhookStore store,
            TransferFeed feed,
            SealedTexts secrets,
            Sender sender,
            Retries retries,
            Function<Notice, byte[]> bodies,
            LongFunction<byte[]> gaps,
            Clock clock,
            Progress progress) {
        this.progress = progress;
        this.task = progress.task("webhooks");
        this.store = store;
        this.feed = feed;
        this.secrets = secrets;
        this.sender = sender;
        this.retries = retries;
        this.bodies = bodies;
        this.gaps = gaps;
        this.clock = clock;
    }

    /** Creates new deliveries and sends due ones, on one thread per webhook. */
    public void round() {
        task.run(() -> {
            Map<String, Wait> oldest = new HashMap<>();
            Map<String, Long> events = new HashMap<>();
            List<Webhook> all = store.list();
            for (Webhook webhook : all) {
                long planned = plan(webhook, all);
                for (Delivery first : store.list(webhook.id(), Delivery.WAITING, 0, 1)) {
                    long earlier = watched.getOrDefault(webhook.id(), 0L);
                    long event = earlier >= first.sequence() ? earlier : Math.max(first.sequence(), planned);
                    events.put(webhook.id(), event);
                    oldest.put(webhook.id() + " " + event, waitOf(webhook, first));
                }
                // A batch sets its pause before it ends, so the order of these checks matters.
                if (!busy.contains(webhook.id()) && !isBackingOff(webhook)) {
                    start(webhook);
                }
            }
            watched = events;
            ownFailures.keySet().retainAll(events.keySet());
            task.setBacklog(oldest);
        });
    }

    /** The result of an attempt can name a URL, which only administrators may read. */
    private Wait waitOf(Webhook webhook, Delivery delivery) {
        return ownFailures.getOrDefault(
                webhook.id(),
                new Wait(
                        Dependency.RECEIVER,
                        "event " + delivery.sequence() + " has not reached webhook " + webhook.id()
                                + "; GET /webhooks has the last result"));
    }

    /** Sends a message immediately, without retries, and returns the result. */
    public String test(Webhook webhook, byte[] body) {
        Target target = targetOf(webhook)
                .orElseThrow(() -> new VaultException("webhook " + webhook.id() + " has no secret any more"));
        try {
            return sender.send(webhook, secret(webhook, target), "test-" + clock.millis(), body, TraceIds.current())
                    .text();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "interrupted";
        }
    }

    /** Successful requests since the start. */
    public long deliveredCount() {
        return deliveredCount.sum();
    }

    /** Failed requests since the start. */
    public long failedCount() {
        return failed.sum();
    }

    /** Deliveries that failed permanently since the start. */
    public long deadCount() {
        return dead.sum();
    }

    /** The place that a webhook's secret is sealed for. */
    public static String place(String webhook) {
        return "webhook/" + webhook;
    }

    /** Returns the number of the last event that it has considered. */
    private long plan(Webhook webhook, List<Webhook> all) {
        if (feed.last() <= webhook.position()) {
            return webhook.position();
        }
        int room = Delivery.MAX_WAITING - store.waiting(webhook.id());
        if (room <= 0) {
            return webhook.position();
        }
        TransferFeed.Page page = feed.after(webhook.position(), webhook.filter(), Math.min(room, 1000));
        if (page.upTo() > webhook.position()) {
            List<Long> wanted = page.notices().stream()
                    .filter(notice -> !isToldByAnother(notice, webhook, all))
                    .map(Notice::sequence)
                    .toList();
            store.plan(webhook, wanted, page.upTo(), clock.millis());
        }
        return page.upTo();
    }

    /** The types of a webhook cannot change, so one receiver can have a second webhook for the steps of holds. */
    private static boolean isToldByAnother(Notice notice, Webhook webhook, List<Webhook> all) {
        return notice instanceof ReceivedNotice coins
                && all.stream()
                        .filter(other -> coins.isToldByTake(other.types()))
                        .filter(other ->
                                other.url().equals(webhook.url()) && other.createdAtMillis() <= coins.atMillis())
                        .anyMatch(other ->
                                other.wallet() == null || coins.wallet().equals(other.wallet()));
    }

    private boolean isBackingOff(Webhook webhook) {
        Backoff backoff = backoffs.get(webhook.id());
        if (backoff != null && !targetOf(webhook).equals(Optional.of(backoff.target()))) {
            backoffs.remove(webhook.id(), backoff);
            return false;
        }
        return backoff != null && progress.nowMillis() < backoff.untilMillis();
    }

    private void start(Webhook webhook) {
        if (!permits.tryAcquire()) {
            return;
        }
        busy.add(webhook.id());
        Thread.ofVirtual().name("webhook-" + webhook.id()).start(() -> {
            Optional<Target> target = Optional.empty();
            try {
                Optional<Webhook> current = Optional.of(webhook);
                target = targetOf(webhook);
                while (target.isPresent() && deliver(current.orElseThrow(), target.get())) {
                    current = store.find(webhook.id());
                    target = current.flatMap(this::targetOf);
                }
            } catch (VaultLockedException e) {
                noteFailure(webhook, e);
            } catch (DatabaseException | VaultException e) {
                noteFailure(webhook, e);
                LOG.warn("could not process webhook " + webhook.id() + "; retrying later", e);
                target.ifPresent(it -> backoff(webhook, it, MAX_FAILURES, 0));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                permits.release();
                busy.remove(webhook.id());
            }
        });
    }

    private void noteFailure(Webhook webhook, RuntimeException e) {
        Dependency dependency = e instanceof DatabaseException ? Dependency.DATABASE : Dependency.VAULT;
        ownFailures.put(webhook.id(), new Wait(dependency, "webhook " + webhook.id() + " waits: " + e.getMessage()));
    }

    /** Whether there may be more to deliver at once. */
    private boolean deliver(Webhook webhook, Target target) throws InterruptedException {
        long began = clock.millis();
        WebhookSecret secret = secret(webhook, target);
        ownFailures.computeIfPresent(webhook.id(), (_, wait) -> wait.dependency() == Dependency.VAULT ? null : wait);
        long leased = began + BATCH_MILLIS + 2 * sender.timeout().toMillis();
        List<Delivery> claimed = store.claim(webhook.id(), began, leased, BATCH);
        if (claimed.isEmpty()) {
            return false;
        }
        List<Delivery> delivered = new ArrayList<>();
        List<Delivery> others = new ArrayList<>();
        Optional<Webhook.Attempt> last = Optional.empty();
        int failures = failuresOf(webhook);
        long askedPauseMillis = 0;
        boolean isCurrent = true;
        for (Delivery delivery : claimed) {
            long now = clock.millis();
            // A correction or a removal holds from its answer on, so each request asks first.
            isCurrent = isCurrent && store.hasTarget(webhook.id(), target.url(), target.sealedSecret());
            if (!isCurrent
                    || askedPauseMillis > 0
                    || (last.isPresent() && (now - began > BATCH_MILLIS || failures >= MAX_FAILURES))) {
                others.add(postponed(delivery, now));
                continue;
            }
            Sender.Result result = send(webhook, secret, delivery);
            askedPauseMillis = result.pauseMillis();
            boolean isDelivered = result.text().equals(Webhook.Attempt.TAKEN);
            failures = isDelivered ? 0 : failures + 1;
            last = Optional.of(new Webhook.Attempt(delivery.sequence(), clock.millis(), result.text()));
            if (isDelivered) {
                deliveredCount.increment();
                delivered.add(delivery);
            } else {
                failed.increment();
                others.add(afterFailure(delivery, result));
            }
        }
        backoff(webhook, target, failures, askedPauseMillis);
        store.settle(webhook.id(), leased, delivered, others, last);
        ownFailures.remove(webhook.id());
        return failures == 0 && (delivered.size() == BATCH || !others.isEmpty());
    }

    private Sender.Result send(Webhook webhook, WebhookSecret secret, Delivery delivery) throws InterruptedException {
        // Release 0.7 may have moved the event to another wallet since the delivery was planned.
        TransferFeed.Filter anyWallet = new TransferFeed.Filter(null, null, webhook.types());
        Optional<Notice> notice = feed.after(delivery.sequence() - 1, anyWallet, 1).notices().stream()
                .filter(each -> each.sequence() == delivery.sequence())
                .map(each -> each instanceof EntryNotice entry ? entry.forWebhookOf(webhook.wallet()) : each)
                .findFirst();
        if (notice.isEmpty() && webhook.wantsEntries()) {
            // A database can go back to one state twice, so no stored value tells two gaps apart.
            long now = clock.millis();
            return sender.send(webhook, secret, "gap-" + now, gaps.apply(now), null);
        }
        return notice.isEmpty()
                ? new Sender.Result("the event no longer exists")
                : sender.send(
                        webhook,
                        secret,
                        notice.get().name(),
                        bodies.apply(notice.get()),
                        notice.get().traceId());
    }

    private Delivery afterFailure(Delivery delivery, Sender.Result result) {
        long now = clock.millis();
        int attempts = delivery.attempts() + 1;
        OptionalLong next = retries.next(attempts, now);
        if (next.isEmpty()) {
            dead.increment();
            LOG.warnf(
                    "giving up on webhook %s, event %s, after %s attempts (%s)",
                    delivery.webhook(), delivery.sequence(), attempts, result.text());
        }
        return new Delivery(
                delivery.webhook(),
                delivery.sequence(),
                next.isEmpty() ? Delivery.DEAD : Delivery.WAITING,
                attempts,
                next.isEmpty() ? now : Math.max(next.getAsLong(), now + result.pauseMillis()),
                now,
                result.text());
    }

    private static Delivery postponed(Delivery delivery, long now) {
        return new Delivery(
                delivery.webhook(),
                delivery.sequence(),
                Delivery.WAITING,
                delivery.attempts(),
                now,
                delivery.lastAtMillis(),
                delivery.lastResult());
    }

    private int failuresOf(Webhook webhook) {
        Backoff backoff = backoffs.get(webhook.id());
        return backoff == null ? 0 : backoff.failures();
    }

    private void backoff(Webhook webhook, Target target, int failures, long askedPauseMillis) {
        if (failures == 0) {
            backoffs.remove(webhook.id());
        } else {
            long backoff = failures < MAX_FAILURES ? 0 : Retries.backoff(failures - MAX_FAILURES);
            backoffs.put(
                    webhook.id(),
                    new Backoff(target, failures, progress.nowMillis() + Math.max(backoff, askedPauseMillis)));
        }
    }

    /** Empty if the webhook was deleted. */
    private Optional<Target> targetOf(Webhook webhook) {
        return store.sealedSecret(webhook.id()).map(secret -> new Target(webhook.url(), secret));
    }

    private WebhookSecret secret(Webhook webhook, Target target) {
        return secrets.open(target.sealedSecret(), place(webhook.id()), WebhookSecret::ofBytes);
    }
}
