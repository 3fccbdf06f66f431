package dev.rensa.node.chain;

import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.node.quorum.finality.QuorumAudit;
import java.util.EnumMap;
import java.util.Map;

/** What the command {@code verify} checks of the store of a quorum network, in memory. */
public final class StoreAudit {

    private StoreAudit() {}

    /** Throws a {@link StorageException} with the first inconsistency. */
    public static void check(ChainView chain, ChainStorage storage) {
        QuorumAudit.run(chain.genesis(), chain, storage);
        ChainAudit audit =
                new ChainAudit(chain.genesis(), storage, new InMemoryStorage(), (_, _, _) -> {}, QuorumAudit.CHECKED);
        audit.checkHeaders();
        audit.begin().orElseThrow();
        for (long height = audit.baseHeight() + 1; height <= audit.headHeight(); height++) {
            audit.replay(audit.block(height));
        }
        audit.compare();
    }

    /** The number of rows in each table. */
    public static Map<Column, Integer> rows(StorageReader storage) {
        Map<Column, Integer> rows = new EnumMap<>(Column.class);
        for (Column column : Column.values()) {
            storage.scan(column, new byte[0], null, (_, _) -> rows.merge(column, 1, Integer::sum));
        }
        return rows;
    }
}
