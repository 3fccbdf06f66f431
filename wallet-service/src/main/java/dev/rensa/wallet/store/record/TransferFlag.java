package dev.rensa.wallet.store.record;

import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.step.StepKind;
import java.util.List;

/** The bits of the column {@code sent.flags}. They tell a query what only the history or the record contains. */
public enum TransferFlag {
    WAS_FINAL(1),
    /** The transfer has failed, expired or been replaced at some time. */
    WAS_UNPAID(2),
    WAS_RECOGNISED(4),
    SEVERAL_ASSETS(8),
    /** Its operations reserve coins in a hold, or pay a price in coins. */
    SPENDS_COINS(16);

    private final int bit;

    TransferFlag(int bit) {
        this.bit = bit;
    }

    public String isSetSql() {
        return "((flags & " + bit + ") <> 0)";
    }

    int bitIf(boolean isSet) {
        return isSet ? bit : 0;
    }

    /** The bits that some steps set. */
    static int of(List<TransferEvent> steps) {
        int flags = 0;
        for (TransferEvent step : steps) {
            flags |= WAS_FINAL.bitIf(step.state() == TransferState.FINAL)
                    | WAS_UNPAID.bitIf(step.state().isUnpaid())
                    | WAS_RECOGNISED.bitIf(StepKind.RECOGNISED.matches(step.cause()));
        }
        return flags;
    }
}
