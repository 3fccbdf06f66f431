package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Attempt;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.TransferStore.RequestKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Maps the idempotency keys of one commit's requests to stored or newly created transfers. Not thread-safe.
 */
public final class IdempotencyKeys {

    private final Map<RequestKey, Transfer> transfers = new HashMap<>();

    /** The commit would refuse these too, but the writer would then have to load its state again. */
    private final Set<Long> closed;

    /** Loads the existing transfers for the keys of these requests, and which keys are closed. */
    IdempotencyKeys(TransferStore store, BlockHash network, Collection<WriterCommand.Accept> accepts) {
        Set<RequestKey> keys = new HashSet<>();
        List<Long> attempted = new ArrayList<>();
        for (WriterCommand.Accept accept : accepts) {
            TransferRequest request = accept.request();
            Attempt attempt = accept.attempt();
            if (attempt != null) {
                attempted.add(attempt.request());
            }
            String key = request.idempotencyKey();
            if (key != null) {
                keys.add(new RequestKey(request.from().wallet(), key));
            }
        }
        store.findByIdempotencyKeys(network, keys).forEach(this::add);
        closed = store.closedAmong(attempted);
    }

    /** Refuses the attempt of a request that its client has given up. */
    void requireOpen(@Nullable Attempt attempt) {
        if (attempt != null && closed.contains(attempt.request())) {
            throw closedKey();
        }
    }

    public static TransferRefusedException closedKey() {
        return new TransferRefusedException(
                WalletProblem.IDEMPOTENCY_KEY_CLOSED,
                "the request with this Idempotency-Key was given up: use a new key for a new payment");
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
