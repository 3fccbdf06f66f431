package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.AuxiliaryCheck;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.ReconciliationStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.fate.ForgottenMatch;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * Finds idempotency keys that forgotten transactions have used for other content. A signature shows its mark only when
 * it is tried, so each key is tried on all unknown transactions of its wallet. Owned by the writer thread.
 */
final class UsedKeys {

    /** Trials for one commit, about a second. The remaining transfers wait for the next one. */
    private static final int MAX_TRIALS = 500_000;

    /** Lines are signed in their order, so a changed payout differs at one of the first that are not recognised. */
    static final int MAX_LINES = 8;

    private static final int MAX_UNUSED = 10_000;

    private final BlockHash network;
    private final BiPredicate<Transfer, Transaction> hasContent;
    private final ReconciliationStore store;
    private final Signer signer;

    private Map<WalletId, List<Account>> senders = Map.of();
    private final Map<PublicKey, Map<TransactionId, AuxiliaryCheck.Fingerprint>> signatures = new HashMap<>();

    /** The senders whose signatures were read since the unknown transactions last changed. */
    private final Set<PublicKey> current = new HashSet<>();

    /** Marks that no unknown transaction has. A request is compared at its admission, and again before its nonce. */
    private final Set<Hash> unused = new HashSet<>();

    private long trials;

    UsedKeys(
            BlockHash network,
            ReconciliationStore store,
            Signer signer,
            BiPredicate<Transfer, Transaction> hasContent) {
        this.hasContent = hasContent;
        this.network = network;
        this.store = store;
        this.signer = signer;
    }

    /** Takes the senders of all unknown transactions, whenever some were added. */
    void reload(List<Account> accounts) {
        senders = accounts.stream().collect(Collectors.groupingBy(Account::wallet));
        signatures.keySet().retainAll(accounts.stream().map(Account::key).collect(Collectors.toSet()));
        current.clear();
        unused.clear();
    }

    boolean hasUnknown(WalletId wallet) {
        return senders.containsKey(wallet);
    }

    /** Ask once per request, so that each commit decides at least one. */
    boolean hasTrialsLeft() {
        return trials < MAX_TRIALS;
    }

    void renewTrials() {
        trials = 0;
    }

    /** Takes those transfers of one request that no unknown transaction pays, in their order. */
    ForgottenMatch.Other compare(List<Transfer> request) {

        try {
            return request.stream().limit(MAX_LINES).anyMatch(this::hasOtherContent)
                    ? ForgottenMatch.Other.KEY_USED
                    : ForgottenMatch.Other.NONE;
        } catch (VaultLockedException | VaultException e) {
            return ForgottenMatch.Other.UNDECIDED;
        }
    }

    private boolean hasOtherContent(Transfer transfer) {
        Hash mark = transfer.request().mark();
        if (mark == null || unused.contains(mark)) {
            return false;
        }
        List<Transaction> signed = senders.getOrDefault(transfer.wallet(), List.of()).stream()
                .flatMap(sender -> signedWith(mark, sender).stream())
                .toList();
        if (signed.isEmpty()) {
            if (unused.size() == MAX_UNUSED) {
                unused.clear();
            }
            unused.add(mark);
        }
        return signed.stream()
                .anyMatch(found -> !found.sender().equals(transfer.sender())
                        || !(hasContent.test(transfer, found)
                                || transfer.order().isCancelledBy(found)));
    }

    private List<Transaction> signedWith(Hash mark, Account sender) {
        try (AuxiliaryCheck check = signer.checkFor(sender)) {
            var known = signatures.computeIfAbsent(sender.key(), _ -> new HashMap<>());
            if (!current.contains(sender.key())) {
                Set<TransactionId> stored = store.unknownIds(network, sender.key());
                known.keySet().retainAll(stored);
                List<TransactionId> added =
                        stored.stream().filter(id -> !known.containsKey(id)).toList();
                for (Transaction each : store.unknownById(network, added)) {
                    known.put(each.id(), check.fingerprint(each.signedMessage(network), each.signature()));
                }
                current.add(sender.key());
            }
            trials += known.size();
            return store.unknownById(network, check.madeWith(mark.toBytes(), known));
        }
    }
}
