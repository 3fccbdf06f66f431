package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.PayoutSubmitter;
import dev.rensa.wallet.payment.TransferSubmitter;
import dev.rensa.wallet.transfer.Attempt;
import dev.rensa.wallet.transfer.Marks;
import dev.rensa.wallet.transfer.RefusalStore;
import dev.rensa.wallet.transfer.RequestTakenException;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.writer.IdempotencyKeys;
import dev.rensa.wallet.transfer.writer.PaidRequests;
import dev.rensa.wallet.transfer.writer.Payouts;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers a known idempotency key from its record, whatever would refuse a new request: a locked vault, a missing node,
 * the recovery phase or a policy. The record is read only after such a refusal, because the writer finds it otherwise.
 * Thread-safe.
 */
@Singleton
final class KeyedPayments {

    private final Outcomes outcomes;
    private final RefusalStore refusals;
    private final TransferSubmitter transfers;
    private final Payouts payouts;
    private final PaidRequests paid;
    private final AccountViews accounts;
    private final Nodes nodes;

    KeyedPayments(
            Outcomes outcomes,
            RefusalStore refusals,
            TransferSubmitter transfers,
            Payouts payouts,
            PaidRequests paid,
            AccountViews accounts,
            Nodes nodes) {
        this.outcomes = outcomes;
        this.refusals = refusals;
        this.transfers = transfers;
        this.payouts = payouts;
        this.paid = paid;
        this.accounts = accounts;
        this.nodes = nodes;
    }

    /**
     * Submits a request that becomes a transfer or an approval.
     *
     * @param hash gives the request's hash, without the state of its account
     */
    TransferSubmitter.Result transfer(
            Wallet wallet,
            int account,
            @Nullable String key,
            Supplier<String> hash,
            Supplier<TransferSubmitter.Result> submit) {
        if (key == null) {
            return submit.get();
        }
        return answer(
                nameOfTransfer(wallet, key),
                submit,
                () -> transfers.earlier(network(), wallet.id(), key, hash),
                () -> isUnknownToLedger(wallet, account, List.of(Marks.ofKey(wallet.id(), key))));
    }

    /** The same for a payout. */
    Payouts.Accepted payout(
            Wallet wallet, int account, String key, Supplier<String> hash, Supplier<Payouts.Accepted> submit) {
        List<String> name = nameOfPayout(wallet, key);
        return answer(
                name,
                () -> {
                    requireOpen(name);
                    return submit.get();
                },
                () -> payouts.earlier(network(), wallet.id(), key, hash).map(it -> new Payouts.Accepted(it, true)),
                () -> isUnknownToLedger(wallet, account, PayoutSubmitter.firstMarks(wallet.id(), key)));
    }

    static List<String> nameOfTransfer(Wallet wallet, String key) {
        return List.of("transfer", wallet.id().value(), key);
    }

    static List<String> nameOfPayout(Wallet wallet, String key) {
        return List.of("payout", wallet.id().value(), key);
    }

    private <T> T answer(
            List<String> name, Supplier<T> submit, Supplier<Optional<T>> earlier, BooleanSupplier isUnknownToLedger) {
        Supplier<T> work = () -> {
            try {
                return submit.get();
            } catch (ProblemException
                    | TransferRefusedException
                    | VaultLockedException
                    | NodeUnavailableException
                    | RequestTakenException e) {
                return earlier.get().orElseGet(() -> {
                    requireOpen(name);
                    throw e;
                });
            }
        };
        // The ledger comes first, because another attempt can give a forgotten transaction its record meanwhile.
        return outcomes.attempt(
                name,
                work,
                () -> isUnknownToLedger.getAsBoolean() && earlier.get().isEmpty());
    }

    /** A transfer is checked here only after a refusal, because the writer checks all of a commit with one query. */
    private void requireOpen(List<String> name) {
        if (refusals.isClosed(Attempt.requestOf(name))) {
            throw IdempotencyKeys.closedKey();
        }
    }

    private boolean isUnknownToLedger(Wallet wallet, int account, List<Hash> marks) {
        if (wallet.watchOnly()) {
            return true;
        }
        Account payer = wallet.account(account).orElse(wallet.accounts().getFirst());
        return paid.areUnknown(network(), payer, marks, accounts.get(payer.key()));
    }

    private BlockHash network() {
        return nodes.requireNetwork().hash();
    }
}
