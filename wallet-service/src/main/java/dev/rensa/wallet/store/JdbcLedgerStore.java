package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.ledgerrestore.LedgerStore;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/** The columns of the table {@code network} that say which ledger the wallet follows. */
@Singleton
public final class JdbcLedgerStore implements LedgerStore {

    private final WalletDatabase database;

    public JdbcLedgerStore(WalletDatabase database) {
        this.database = database;
    }

    @Override
    public Optional<BlockHash> served() {
        return database.first("SELECT hash FROM network WHERE served = 1", row -> BlockHash.fromHex(row.getString(1)));
    }

    @Override
    public void setServed(Optional<BlockHash> network) {
        String hash = network.map(BlockHash::toHex).orElse("");
        database.update("UPDATE network SET served = CASE WHEN hash = ? THEN 1 ELSE 0 END", hash);
    }

    @Override
    public boolean isDisputed(BlockHash network) {
        return database.number("SELECT 1 FROM network WHERE hash = ? AND disputed = 1", network.toHex()) == 1;
    }

    @Override
    public void setDisputed(BlockHash network, boolean disputed) {
        if (isDisputed(network) != disputed) {
            database.update("UPDATE network SET disputed = ? WHERE hash = ?", disputed ? 1 : 0, network.toHex());
        }
    }

    @Override
    public boolean hasReplicaBesides(ReplicaId own) {
        String others = "SELECT COUNT(*) FROM replica WHERE id <> ? AND expires_at >= ";
        return database.isShared()
                && database.number(others + database.dialect().nowMillis(), own.value()) > 0;
    }

    @Override
    public List<Transfer> missingAfterReturn(BlockHash network) {
        return new JdbcChainStore(database).resets(network) == 0
                ? List.of()
                : new SentPayments(database).withFormer(FormerChain.MISSING_AFTER_RETURN, network, network);
    }
}
