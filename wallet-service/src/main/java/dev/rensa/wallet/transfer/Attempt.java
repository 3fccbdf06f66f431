package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One arrival of a request that its client can repeat. It keeps the answer "unpaid" true while attempts overlap:
 *
 * <ol>
 *   <li>The first attempt stalls in one replica, and its client gives up.
 *   <li>The repetition reaches another replica, which refuses it for a lack of funds. That replica notes the refusal in
 *       the {@link RefusalStore}, finds no accepted request, and answers "unpaid".
 *   <li>Funds arrive, and the first attempt goes on. Its commit finds the refusal, and is rolled back.
 *   <li>A third attempt arrives after the refusal, and is accepted.
 * </ol>
 *
 * @param request a hash of what identifies the request. A collision only makes a client repeat its attempt
 * @param arrivalNanos by {@link System#nanoTime}
 * @param isAbandoned whether its client has hung up
 */
public record Attempt(long request, long arrivalNanos, BooleanSupplier isAbandoned) {

    private static final ScopedValue<Attempt> CURRENT = ScopedValue.newInstance();

    /** Takes what identifies the request, such as its kind, its wallet and its idempotency key. */
    public static Attempt of(List<String> name, long arrivalNanos, BooleanSupplier isAbandoned) {
        return new Attempt(requestOf(name), arrivalNanos, isAbandoned);
    }

    /** The {@link #request} of the attempts with this name. */
    public static long requestOf(List<String> name) {
        byte[] hash = Sha256.hash(String.join("\n", name).getBytes(StandardCharsets.UTF_8));
        return ByteBuffer.wrap(hash).getLong();
    }

    /** The attempt for which this thread works; null for a request without a key, and for the wallet's own work. */
    public static @Nullable Attempt current() {
        return CURRENT.isBound() ? CURRENT.get() : null;
    }

    /** Runs work whose transfers, approvals and refunds are stored for this attempt. */
    public <T> T run(Supplier<T> work) {
        return ScopedValue.where(CURRENT, this).call(work::get);
    }

    /**
     * Whether a refusal of this age has answered a later attempt. A frozen process reads a request long after it was
     * sent, but the client has hung up by then. A negative age means that the database's clock was set back.
     */
    public boolean isEndedBy(Duration sinceRefusal) {
        return isAbandoned.getAsBoolean()
                || (!sinceRefusal.isNegative() && sinceRefusal.toNanos() <= System.nanoTime() - arrivalNanos);
    }
}
