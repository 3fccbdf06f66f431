package dev.rensa.wallet.payment;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.service.progress.Wait;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.key.WalletStore;
import dev.rensa.wallet.node.Holds;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.Transition;
import jakarta.inject.Singleton;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * Releases the holds of this wallet's accounts after their deadlines. Consensus returns nothing by itself, so no block
 * has to search for late holds.
 *
 * <p>A late hold stays in the backlog of the task {@code late-holds} until the ledger has released it. One that the
 * wallet cannot release, for example without coins for the fee, is therefore reported. All replicas do this work, and
 * the idempotency key of a release names its hold. One thread at a time.
 */
@Singleton
public final class LateHolds {

    /** Releases that may end unpaid, for example because an operator cancels them. Each can cost a fee. */
    private static final int MAX_ATTEMPTS = 5;

    /** Further late holds are found again when these are released. */
    private static final int MAX_KNOWN = 100_000;

    private static final int MAX_PER_ROUND = 2_000;
    private static final int MAX_AT_ONCE = 16;

    private final Nodes nodes;
    private final Holds holds;
    private final HoldOrders orders;
    private final TransferSubmitter submitter;
    private final TransferStore transfers;
    private final WalletStore wallets;
    private final ReceivedStore accounts;
    private final Task task;
    private final LateHoldSearch search;

    /** The late holds of own accounts, with what each waits for. The next one to work on is the first. */
    private final SequencedMap<HoldTerms, Wait> late = new LinkedHashMap<>();

    LateHolds(
            Nodes nodes,
            Holds holds,
            HoldOrders orders,
            TransferSubmitter submitter,
            TransferStore transfers,
            WalletStore wallets,
            ReceivedStore accounts,
            Progress progress) {
        this.nodes = nodes;
        this.holds = holds;
        this.orders = orders;
        this.submitter = submitter;
        this.transfers = transfers;
        this.wallets = wallets;
        this.accounts = accounts;
        this.task = progress.task("late-holds");
        this.search = new LateHoldSearch(holds);
    }

    public void round() {
        task.run(() -> {
            if (holds.exist()) {
                nodes.ledger().ifPresent(ledger -> search.round(ledger.timeMillis(), this::addOwn));
                task.setBacklog(late);
                workOnSome();
            } else if (nodes.ledger().isPresent()) {
                late.clear();
            }
            task.setBacklog(late);
        });
    }

    private void addOwn(List<HoldTerms> found) {
        Set<PublicKey> own = found.stream()
                .map(HoldTerms::payer)
                .distinct()
                .gather(Gatherers.windowFixed(ReceivedStore.MAX_KEYS))
                .flatMap(some -> accounts.owners(some).keySet().stream())
                .collect(Collectors.toSet());
        for (HoldTerms terms : found) {
            if (own.contains(terms.payer()) && !late.containsKey(terms) && late.size() < MAX_KNOWN) {
                late.putFirst(terms, waiting(terms, Dependency.PROCESS, "many others are late too"));
            }
        }
    }

    private void workOnSome() {
        List<HoldTerms> some =
                late.sequencedKeySet().stream().limit(MAX_PER_ROUND).toList();
        some.stream()
                .gather(Gatherers.mapConcurrent(MAX_AT_ONCE, terms -> Map.entry(terms, advance(terms))))
                .forEachOrdered(result -> result.getValue()
                        .ifPresentOrElse(
                                wait -> late.putLast(result.getKey(), wait), () -> late.remove(result.getKey())));
    }

    /** Returns what the hold waits for; empty if it has ended. One hold's failure must not keep the others waiting. */
    private Optional<Wait> advance(HoldTerms terms) {
        try {
            return release(terms);
        } catch (ProblemException | TransferRefusedException e) {
            return Optional.of(waiting(terms, Dependency.LEDGER, "its release is refused: " + e.getMessage()));
        } catch (VaultLockedException e) {
            return Optional.of(waiting(terms, Dependency.VAULT, "the vault is locked"));
        } catch (RuntimeException e) {
            task.failed(e);
            return Optional.of(waiting(terms, Dependency.PROCESS, "its release has failed"));
        }
    }

    private Optional<Wait> release(HoldTerms terms) {
        Account payer = wallets.payingAccount(terms.payer()).orElse(null);
        List<String> keys = IntStream.range(0, MAX_ATTEMPTS)
                .mapToObj(attempt -> "late-hold " + terms.id() + " " + attempt)
                .toList();
        List<Transfer> attempts = payer == null
                ? List.of()
                : transfers.findByIdempotencyKeys(nodes.requireNetwork().hash(), payer.wallet(), keys);
        Wait underWay = waiting(terms, Dependency.LEDGER, "its release is not final yet");
        if (attempts.stream().anyMatch(each -> each.state().isOpen())) {
            return Optional.of(underWay);
        }
        if (attempts.stream().anyMatch(each -> each.state() == TransferState.FINAL)
                || holds.find(terms.id()).isEmpty()) {
            return Optional.empty();
        }
        if (payer == null || attempts.size() == MAX_ATTEMPTS) {
            String why = payer == null ? "its payer is watch-only" : MAX_ATTEMPTS + " releases have ended unpaid";
            return Optional.of(waiting(terms, Dependency.LEDGER, why + ". Release it from any account"));
        }
        submitter.acceptWithoutPolicy(orders.prepare(
                payer, new HoldOperation.Release(terms), null, keys.get(attempts.size()), Transition.WALLET));
        return Optional.of(underWay);
    }

    private static Wait waiting(HoldTerms terms, Dependency dependency, String why) {
        return new Wait(dependency, "hold " + terms.id() + " is late, and " + why);
    }
}
