package dev.rensa.wallet.shop.sale;

import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * How far one part of a sale is.
 *
 * @param transfer null if none was ordered
 * @param reason why it failed or waits
 */
public record SaleStep(State state, @Nullable TransferId transfer, Transfer.@Nullable Reason reason) {

    /** A part that needed no transfer. */
    public static final SaleStep DONE = new SaleStep(State.FINAL, null, null);

    /** All that a till must know of a transfer's state. */
    public enum State {
        PENDING,
        FINAL,
        FAILED;

        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static SaleStep pending(@Nullable TransferId transfer) {
        return new SaleStep(State.PENDING, transfer, null);
    }

    public boolean isPending() {
        return state == State.PENDING;
    }

    public boolean isFinal() {
        return state == State.FINAL;
    }

    public boolean isFailed() {
        return state == State.FAILED;
    }
}
