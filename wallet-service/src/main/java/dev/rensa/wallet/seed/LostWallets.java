package dev.rensa.wallet.seed;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletExistsException;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.key.WalletNumberStore;
import dev.rensa.wallet.key.WalletNumbers;
import dev.rensa.wallet.key.WalletQuery;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.UsedAccounts;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Searches the ledger after a loss of data: first for the wallets without a reference, as {@link WalletNumbers} describes,
 * and then for the further accounts of all wallets. The position is stored after each step, so any replica can go on, and a
 * repeated step does no harm. Thread-safe.
 */
@Singleton
public final class LostWallets {

    private static final int NUMBERS_PER_STEP = 100;
    private static final int WALLETS_PER_STEP = 20;

    /** A round ends after some seconds, so that a stop need not wait. */
    private static final int STEPS_PER_ROUND = 8;

    private static final char[] NO_PASSPHRASE = {};
    private static final Logger LOG = Logger.getLogger(LostWallets.class);

    private final Wallets wallets;
    private final NewWallets maker;
    private final WalletNumberStore numbers;
    private final UsedAccounts used;
    private final ReceivedStore received;
    private final RecoveryPhase phase;
    private final Clock clock;
    private final Task task;

    public LostWallets(
            Wallets wallets,
            NewWallets maker,
            WalletNumberStore numbers,
            UsedAccounts used,
            ReceivedStore received,
            RecoveryPhase phase,
            Clock clock,
            Progress progress) {
        this.wallets = wallets;
        this.maker = maker;
        this.numbers = numbers;
        this.used = used;
        this.received = received;
        this.phase = phase;
        this.clock = clock;
        this.task = progress.task("wallet-search");
    }

    public void round() {
        task.run(() -> {
            for (int steps = 0; steps < STEPS_PER_ROUND && step(); steps++) {
                task.succeeded();
            }
        });
    }

    /** Returns false if nothing can be done now. */
    private boolean step() {
        WalletNumbers state = numbers.load();
        Long next = state.nextSearched();
        String after = state.accountsAfter();
        // A stale node would show a lost wallet as unused. The phase reports its own delays.
        if ((next == null && after == null) || !phase.allows(RecoveryNeed.COMPLETE_HISTORY)) {
            return false;
        }
        if (next != null) {
            long found = searchNumbers(next, state.last());
            numbers.change(present -> next.equals(present.nextSearched())
                    ? present.searchedUpTo(next + NUMBERS_PER_STEP, found, clock.millis())
                    : present);
        } else if (after != null) {
            String last = searchAccounts(after);
            numbers.change(present -> after.equals(present.accountsAfter()) && !present.isSearching()
                    ? present.withAccountsAfter(last)
                    : present);
        }
        return true;
    }

    private record Candidate(long number, int count, List<PublicKey> accounts) {}

    /** Returns the highest number whose wallet was lost, or 0. */
    private long searchNumbers(long first, long lastGiven) {
        List<Candidate> unknown = new ArrayList<>();
        long highest = 0;
        for (long number = first; number < first + NUMBERS_PER_STEP; number++) {
            for (int count : NewWallets.WORD_COUNTS) {
                try (Mnemonic words = wallets.wordsOf(NewWallets.pathOf(number), count, NO_PASSPHRASE)) {
                    List<PublicKey> accounts = Wallets.accountsOf(words, NO_PASSPHRASE, NewWallets.FIRST_ACCOUNTS);
                    if (!wallets.canPayFrom(accounts.getFirst())) {
                        unknown.add(new Candidate(number, count, accounts));
                    } else if (number > lastGiven) {
                        // Another replica has found it, or its words were imported.
                        highest = number;
                    }
                }
            }
        }
        Set<PublicKey> known = used.among(
                unknown.stream().flatMap(each -> each.accounts().stream()).toList());
        for (Candidate candidate : unknown) {
            if (candidate.accounts().stream().anyMatch(known::contains)) {
                store(candidate);
                highest = Math.max(highest, candidate.number());
            }
        }
        return highest;
    }

    private void store(Candidate lost) {
        Wallets.Derived derived = maker.derive(
                new WalletName("found-" + lost.number(), null),
                NewWallets.pathOf(lost.number()),
                lost.count(),
                NO_PASSPHRASE);
        try {
            maker.storeUsed(derived, "wallet", "wallet-found");
        } catch (WalletExistsException e) {
            LOG.debugf("another replica has found wallet %s", derived.wallet().id());
        }
    }

    /** Returns the last wallet of this step, or null at the end. */
    private @Nullable String searchAccounts(String after) {
        Wallet previous =
                after.isEmpty() ? null : wallets.find(new WalletId(after)).orElse(null);
        List<Wallet> page = wallets.list(new WalletQuery(List.of(), null, null, null, previous, 0, WALLETS_PER_STEP));
        for (Wallet wallet : page) {
            // The faucet's words are public, so its further accounts are anybody's.
            if (!wallet.watchOnly() && !wallet.id().equals(WalletId.FAUCET) && mayHaveMoreAccounts(wallet)) {
                received.requestAccountSearch(wallet.id());
            }
        }
        return page.size() < WALLETS_PER_STEP ? null : page.getLast().id().value();
    }

    /** A wallet with several accounts may have handed out many addresses, so it gets the complete search. */
    private boolean mayHaveMoreAccounts(Wallet wallet) {
        return wallet.accounts().size() > 1
                || !used.among(wallets.possibleAccounts(wallet.id(), 1 + NewWallets.ACCOUNT_GAP).stream()
                                .skip(1)
                                .map(Account::key)
                                .toList())
                        .isEmpty();
    }
}
