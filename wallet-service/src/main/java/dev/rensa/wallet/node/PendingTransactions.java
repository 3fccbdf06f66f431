package dev.rensa.wallet.node;

import dev.rensa.protocol.api.MempoolPage;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.service.node.NodeUnavailableException;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The pending transactions of the best node. All wallets share one reading. Thread-safe. */
@Singleton
public final class PendingTransactions {

    /** Limits the cost of one reading to 5,000 transactions. Those with the highest fees are mined first. */
    private static final int MAX_PAGES = 5;

    /** A large reading is reused for longer, so that a node sends at most 1,000 transactions per second. */
    private static final long REUSE_MILLIS_PER_TRANSACTION = 1;

    private final Nodes nodes;
    private final Clock clock;
    private @Nullable Reading last;

    public PendingTransactions(Nodes nodes, Clock clock) {
        this.nodes = nodes;
        this.clock = clock;
    }

    /**
     * The mempool at one moment.
     *
     * @param complete false if the mempool holds more transactions than were read
     */
    public record Reading(List<TransactionView> transactions, boolean complete, long atMillis) {}

    /**
     * Returns a recent reading.
     *
     * @throws NodeUnavailableException if no node answers
     */
    public synchronized Reading get() {
        if (last == null
                || Math.abs(clock.millis() - last.atMillis())
                        >= last.transactions().size() * REUSE_MILLIS_PER_TRANSACTION) {
            last = nodes.ask(this::read);
        }
        return last;
    }

    private Reading read(Node node) {
        MempoolPage page = node.pending(null);
        List<TransactionView> transactions = new ArrayList<>(page.transactions());
        for (int pages = 1; pages < MAX_PAGES && page.next() != null; pages++) {
            page = node.pending(page.next());
            transactions.addAll(page.transactions());
        }
        return new Reading(List.copyOf(transactions), page.next() == null, clock.millis());
    }
}
