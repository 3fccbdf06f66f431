package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.limit.BoundedMap;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.transfer.PayoutRequest;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Tells what the ledger has paid of a request that the database lacks. Ask before refusing a request outside the writer,
 * because a refusal tells the client that nothing is paid. Each method refuses with {@code busy} while it cannot know.
 * Thread-safe.
 */
@Singleton
public final class PaidRequests {

    /** A sender that is dropped costs one more question to the writer. */
    private static final int MAX_KNOWN = 10_000;

    private final TransferWriter writer;
    private final RecoveryPhase phase;

    /** The generation in which each sender was last found to have no unknown transaction. Guarded by itself. */
    private final Map<PublicKey, Long> known = BoundedMap.lru(MAX_KNOWN);

    public PaidRequests(TransferWriter writer, RecoveryPhase phase) {
        this.writer = writer;
        this.phase = phase;
    }

    public boolean isPaid(TransferRequest request, AccountView view) {
        return request.idempotencyKey() != null
                && ask(request.network(), admission -> admission.unpaid(request, view))
                        .isEmpty();
    }

    /** Whether the ledger certainly has no transaction with one of these marks that the database lacks. */
    public boolean areUnknown(BlockHash network, Account payer, List<Hash> marks, AccountView view) {
        return !writer.call(network, state -> state.admission().hasMarked(payer, marks, view))
                .orElse(true);
    }

    /** Whether the ledger has a transaction with one of these marks that the database lacks. */
    public boolean hasMarked(BlockHash network, Account payer, List<Hash> marks, AccountView view) {
        return ask(network, admission -> admission.hasMarked(payer, marks, view));
    }

    /** Waits briefly until the database has all transactions of a sender, so that a daily limit has counted them. */
    public void requireCounted(BlockHash network, PublicKey sender, AccountView view) {
        phase.require(() -> phase.allows(RecoveryNeed.NEXT_NONCE) && isCounted(network, sender, view));
    }

    private boolean isCounted(BlockHash network, PublicKey sender, AccountView view) {
        long generation = phase.state().generation();
        synchronized (known) {
            if (known.getOrDefault(sender, -1L) == generation
                    && phase.mempools().nextNonceOf(sender) == 0) {
                return true;
            }
        }
        boolean isCounted = writer.call(network, state -> {
            state.loader().claim(List.of(sender));
            return state.forgottenPayments().knowsAllTransactions(sender, view);
        });
        if (isCounted) {
            synchronized (known) {
                known.put(sender, generation);
            }
        }
        return isCounted;
    }

    /** The positions of the unpaid orders. */
    public Set<Integer> unpaid(PayoutRequest payout, AccountView view) {
        return ask(payout.network(), admission -> admission.unpaid(payout, view));
    }

    /** The transactions of a sender with one {@link dev.rensa.wallet.transfer.Counterparties counterparty} that no transfer explains. */
    public List<Transaction> forgotten(BlockHash network, PublicKey sender, PublicKey counterparty, AccountView view) {
        return writer.call(network, state -> state.admission().forgotten(sender, counterparty, view));
    }

    private <T> T ask(BlockHash network, Function<TransferAdmission, Optional<T>> question) {
        Optional<T> answer = writer.call(network, state -> question.apply(state.admission()));
        phase.requireNow(answer.isPresent());
        return answer.orElseThrow();
    }
}
