package dev.rensa.client.event;

import com.google.errorprone.annotations.CheckReturnValue;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Which events a stream or a webhook gets. It is immutable. */
@CheckReturnValue
public final class EventSelection {

    private final List<String> types;
    private final @Nullable String walletId;

    private EventSelection(List<String> types, @Nullable String walletId) {
        this.types = types;
        this.walletId = walletId;
    }

    /** Every step of every sent and received payment, in coins and in assets. */
    public static EventSelection all() {
        return of("transfer", "received", "asset-transfer", "asset-received");
    }

    /** Final received payments: coins, assets, redemptions and refunds at a shop, what an issuer takes back, and holds. */
    public static EventSelection receivedFinal() {
        return of("received.final", "asset-received.final");
    }

    /** Every change of a balance. Add up the entries of these events, each id once. */
    public static EventSelection entries() {
        return of("entry");
    }

    /** Each step of the proposals of joint accounts. */
    public static EventSelection proposals() {
        return of("proposal");
    }

    /** Subjects such as {@code received}, or single types such as {@code asset-transfer.failed}. */
    public static EventSelection of(String... types) {
        if (types.length == 0) {
            throw new IllegalArgumentException("name at least one type, or use EventSelection.all()");
        }
        return new EventSelection(List.of(types), null);
    }

    /** Only the events of one wallet. */
    public EventSelection wallet(String id) {
        return new EventSelection(types, id);
    }

    /** The selected types. */
    public List<String> types() {
        return types;
    }

    /** The selected wallet. */
    public Optional<String> walletId() {
        return Optional.ofNullable(walletId);
    }
}
