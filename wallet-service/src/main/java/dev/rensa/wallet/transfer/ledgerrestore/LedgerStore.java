package dev.rensa.wallet.transfer.ledgerrestore;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.Transfer;
import java.util.List;
import java.util.Optional;

/** Stores which ledger the wallet follows. Thread-safe. */
public interface LedgerStore {

    /** The network that the wallet has followed last; empty if that is a test network. */
    Optional<BlockHash> served();

    void setServed(Optional<BlockHash> network);

    /** Whether the nodes had another ledger, and no node has shown a block of the wallet's ledger since. */
    boolean isDisputed(BlockHash network);

    /** Writes only if the value changes. */
    void setDisputed(BlockHash network, boolean disputed);

    /** Whether another process uses the database. */
    boolean hasReplicaBesides(ReplicaId own);

    /** The final transfers that are missing on a former chain which has returned. May scan all transfers. */
    List<Transfer> missingAfterReturn(BlockHash network);
}
