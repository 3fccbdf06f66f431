package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.Income;
import dev.rensa.wallet.received.SearchProgress;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Stores transfers. Writes are atomic, and durable on return. They throw {@link LostLeaseException} if the replica's
 * lease has expired. One thread per process writes, and several read. Every method throws {@link DatabaseException}
 * when the storage fails.
 */
public interface TransferStore {

    /** An idempotency key with the wallet in which it is unique. */
    record RequestKey(WalletId wallet, String key) implements Comparable<RequestKey> {

        /** A hash map needs an order to stay fast with colliding keys. */
        @Override
        public int compareTo(RequestKey other) {
            return wallet.equals(other.wallet)
                    ? key.compareTo(other.key)
                    : wallet.value().compareTo(other.wallet.value());
        }
    }

    /** Followed blocks kept per network. This equals a node's maximum reorganisation depth. */
    int MAX_FOLLOWED_BLOCKS = 10_000;

    /** A fork height that means a network reset: no previously followed block is on the chain. */
    long CHAIN_RESET = -1;

    /** Whether an approval may become a transfer: it is approved, and became none yet. */
    boolean isApproved(String approval);

    /**
     * Atomically writes the last state of each transfer, an audit entry per step, and the links from approvals to
     * transfers. A transfer whose first step is its request is new.
     *
     * @param transitions in the order in which they were taken
     * @throws RequestTakenException if another one has the same idempotency key, or an approval is no longer available
     * @throws TransferRefusedException if a {@link Companion} refuses
     */
    void record(ReplicaId replica, List<Transition> transitions);

    /**
     * Atomically replaces the followed blocks above the fork and records the steps. Received payments in abandoned
     * blocks are undone.
     *
     * @param forkHeight of the highest block that stays; {@link #CHAIN_RESET} if the network did
     * @param connected up to 50; none if the chain ends at the fork
     * @param bestWork most cumulative work ever seen of this network
     */
    void recordBlocks(
            ReplicaId replica,
            BlockHash network,
            long forkHeight,
            List<FollowedBlock> connected,
            BigInteger bestWork,
            Income income,
            BlockEffects effects,
            List<Transition> transitions);

    /**
     * Atomically writes payments from older blocks and the progress of the search. Final payments cause no events.
     *
     * @param tipHeight height of the last block followed
     * @param progress is forgotten when it is over; if another search was asked for meanwhile, that one starts again
     */
    void recordFound(ReplicaId replica, BlockHash network, Income found, long tipHeight, SearchProgress progress);

    Optional<Transfer> find(TransferId id);

    /** Those that exist, in any order. */
    List<Transfer> findAll(List<TransferId> ids);

    /**
     * The transfers with these keys, in no order. Keys of payments from before a network reset match
     * nothing.
     */
    List<Transfer> findByIdempotencyKeys(BlockHash network, Set<RequestKey> keys);

    /** The same for one wallet. */
    default List<Transfer> findByIdempotencyKeys(BlockHash network, WalletId wallet, List<String> keys) {
        return findByIdempotencyKeys(
                network, keys.stream().map(key -> new RequestKey(wallet, key)).collect(Collectors.toSet()));
    }

    /** Those of some {@link Attempt#request}s that their clients have given up. */
    Set<Long> closedAmong(List<Long> requests);

    /** Open transfers of all accounts that a replica holds, oldest first. */
    List<Transfer> open(BlockHash network, ReplicaId holder);

    /** Open transfers of some senders. Those of each sender are oldest first. */
    List<Transfer> open(BlockHash network, Set<PublicKey> senders);

    /** The same for one sender. */
    default List<Transfer> open(BlockHash network, PublicKey sender) {
        return open(network, Set.of(sender));
    }

    /**
     * Transfers without a nonce in the accounts that a replica holds, oldest first; without those that a backup held.
     */
    List<Transfer> requested(BlockHash network, ReplicaId holder);

    /** Mon reserved by a sender's open transfers that the account at this nonce has not paid yet. */
    long reservedMon(BlockHash network, PublicKey sender, long chainNextNonce);

    /** Senders of transfers that ended unmined although their transactions may have been sent. */
    List<PublicKey> endedSenders(BlockHash network);

    /** Such a transfer by its transaction. */
    Optional<Transfer> findEnded(BlockHash network, TransactionId transaction);

    /** The transfer that has replaced one of its transactions by another. */
    Optional<Transfer> findByFormer(BlockHash network, TransactionId former);

    /** The ids of the payouts that have some of these transfers. */
    Map<TransferId, TransferId> payoutsOf(List<TransferId> transfers);

    /** The first transfers of a payout that are not final, and have taken no forgotten transaction. */
    List<Transfer> firstUnrecognised(TransferId payout, int limit);

    /** A sender's final transfer on the current chain that has the highest nonce below a limit. */
    Optional<Transfer> lastFinal(BlockHash network, PublicKey sender, long belowNonce);

    /** For each sender that has one, the block of its final transfer on the current chain with the highest nonce. */
    Map<PublicKey, FollowedBlock> lastFinalBlocks(BlockHash network, List<PublicKey> senders);

    /** Final transfers whose block is above a height. */
    List<Transfer> finalAbove(BlockHash network, long height);

    /** The lost transfers of all replicas that are under way, without their former transactions. */
    List<LostTransfer> lost(BlockHash network);

    /** Whether an open transfer was final before the chain lost its block. */
    boolean wasFinal(TransferId id);

    /** The audit log of a transfer, oldest first. */
    List<TransferEvent> history(TransferId id);

    /** The followed blocks of a network, ascending. */
    List<FollowedBlock> followed(BlockHash network);

    /** Most work ever seen of a network, zero when it is new. */
    BigInteger bestWork(BlockHash network);
}
