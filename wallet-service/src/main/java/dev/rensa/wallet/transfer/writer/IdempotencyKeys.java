package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.TransferStore.RequestKey;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Maps the idempotency keys of one commit's requests to stored or newly created transfers. Not thread-safe.
 */
public final class IdempotencyKeys {

    private final Map<RequestKey, Transfer> transfers = new HashMap<>();

    /** Loads the existing transfers for the keys of these requests. */
    IdempotencyKeys(TransferStore store, BlockHash network, Collection<TransferRequest> requests) {
        Set<RequestKey> keys = new HashSet<>();
        for (TransferRequest request : requests) {
            String key = request.idempotencyKey();
            if (key != null) {
                keys.add(new RequestKey(request.from().wallet(), key));
            }
        }
        store.findByIdempotencyKeys(network, keys).forEach(this::add);
    }

    /**
     * The transfer that an earlier request of the same key made, if there is one.
     *
     * @throws TransferRefusedException if that was another request
     */
    Optional<Transfer> earlier(TransferRequest request) {
        String key = request.idempotencyKey();
        Transfer earlier =
                key == null ? null : transfers.get(new RequestKey(request.from().wallet(), key));
        return Optional.ofNullable(earlier).map(found -> requireSame(found, request.requestHash()));
    }

    /** Returns the transfer of a key, or refuses if it was made for a request with another hash. */
    public static Transfer requireSame(Transfer earlier, String requestHash) {
        if (!earlier.request().hash().equals(requestHash)) {
            throw new TransferRefusedException(
                    WalletProblem.IDEMPOTENCY_KEY_REUSED,
                    "this Idempotency-Key was used for another request, which made transfer " + earlier.id()
                            + ": use a new key for a new transfer");
        }
        return earlier;
    }

    /** Maps the transfer's idempotency key to it. */
    void add(Transfer transfer) {
        String key = transfer.request().idempotencyKey();
        if (key != null) {
            transfers.put(new RequestKey(transfer.wallet(), key), transfer);
        }
    }
}
