package dev.rensa.wallet.books;

import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.entry.Entry;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Connects the transaction that places a hold with the one that ends it, by the payer's entries. Thread-safe. */
@Singleton
public final class HoldSteps {
    private final Database database;

    public HoldSteps(Database database) {
        this.database = database;
    }

    /** The transactions that have placed the holds which some entries end. */
    public Map<Hash, TransactionId> placing(List<Entry> entries) {
        List<Hash> holds = entries.stream()
                .map(Entry::posting)
                .filter(posting -> posting.kind() != EntryKind.HOLD)
                .map(Posting::hold)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        Map<Hash, TransactionId> placing = new HashMap<>();
        for (List<Hash> some : Sql.chunks(holds)) {
            database.queryWithFreshPlan(
                            "SELECT hold, transaction_id FROM book_entry WHERE hold IS NOT NULL AND hold IN "
                                    + Sql.placeholders(some.size()) + " AND kind + 0 = " + EntryKind.HOLD.number(),
                            row -> Map.entry(Hash.of(row.getBytes(1)), TransactionId.of(row.getBytes(2))),
                            some)
                    .forEach(step -> placing.put(step.getKey(), step.getValue()));
        }
        return placing;
    }

    /** Some transactions, and the other steps of their holds. A few unrelated ones can be among them. */
    static Set<TransactionId> withOtherSteps(Sql sql, Set<TransactionId> transactions) throws SQLException {
        Set<TransactionId> all = new HashSet<>(transactions);
        for (List<TransactionId> some : Sql.chunks(List.copyOf(transactions))) {
            all.addAll(sql.queryWithFreshPlan(
                    "SELECT transaction_id FROM book_entry WHERE hold IS NOT NULL AND hold IN (SELECT hold FROM book_entry"
                            + " WHERE transaction_id IS NOT NULL AND substr(transaction_id, 1, 4) IN "
                            + Sql.placeholders(some.size()) + ")",
                    row -> TransactionId.of(row.getBytes(1)),
                    some.stream().map(EntrySearch::prefix).toList()));
        }
        return all;
    }
}
