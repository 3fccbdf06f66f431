package dev.rensa.wallet.transfer.recovery;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** What the {@link RecoveryPhase} can wait for. */
public enum RecoveryWait {
    BLOCKS("the blocks that it has not read"),
    OLD_BLOCKS("blocks that no usable node has"),
    NEW_BLOCK("a new block, or an idle own node that is connected to a quorum of validators"),
    SALES("the sales that the ledger has and the database lacks"),
    NODE("a ready node with all blocks that it has read"),
    REPAYMENTS("the payments that the ledger has lost"),
    OWN_NODES("the pending transactions of all own nodes");

    private final String subject;

    RecoveryWait(String subject) {
        this.subject = subject;
    }

    /** The name in the API. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A sentence for people, without its full stop. */
    public static String describe(Set<RecoveryWait> waits) {
        return waits.stream()
                .sorted()
                .map(each -> each.subject)
                .collect(Collectors.joining("; and for ", "the wallet is recovering, and waits for ", ""));
    }
}
