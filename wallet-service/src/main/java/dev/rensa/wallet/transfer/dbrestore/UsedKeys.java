package dev.rensa.wallet.transfer.dbrestore;

import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.fate.ForgottenMatch;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Finds idempotency keys that forgotten transactions have used for other content. Each key is tried on all forgotten
 * transactions of its wallet. Owned by the writer thread.
 */
final class UsedKeys {

    /** Lines are signed in their order, so a changed payout differs within its first unrecognised lines. */
    static final int MAX_LINES = 8;

    private final ForgottenIndex index;
    private final BiPredicate<Transfer, Transaction> hasContent;

    UsedKeys(ForgottenIndex index, BiPredicate<Transfer, Transaction> hasContent) {
        this.index = index;
        this.hasContent = hasContent;
    }

    /** Takes those transfers of one request that no forgotten transaction pays, in their order. */
    ForgottenMatch.Other compare(List<Transfer> request) throws ComparisonPendingException {
        ComparisonPendingException pending = null;
        for (Transfer line : request.subList(0, Math.min(MAX_LINES, request.size()))) {
            try {
                if (hasOtherContent(line)) {
                    return ForgottenMatch.Other.KEY_USED;
                }
            } catch (ComparisonPendingException e) {
                pending = e;
            } catch (VaultLockedException | VaultException e) {
                return ForgottenMatch.Other.UNDECIDED;
            }
        }
        if (pending != null) {
            throw pending;
        }
        return ForgottenMatch.Other.NONE;
    }

    private boolean hasOtherContent(Transfer transfer) throws ComparisonPendingException {
        Hash mark = transfer.request().mark();
        ForgottenSignatures signatures = index.signaturesOf(transfer.wallet());
        if (mark == null || signatures == null) {
            return false;
        }
        return signatures.signedWith(mark).stream()
                .anyMatch(found -> !found.sender().equals(transfer.sender())
                        || !(hasContent.test(transfer, found)
                                || transfer.order().isCancelledBy(found)));
    }
}
