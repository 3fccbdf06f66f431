package dev.rensa.explorer.index;

import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Keeps the open holds within one write of the index. Every operation repeats the terms, so undoing one needs no history. */
final class HoldWriter {

    private static final String OPEN =
            Sql.insert("open_hold", "id, terms, payer, payer_position, payee, payee_position, asset, last_day, amount")
                    + " ON CONFLICT DO NOTHING";

    private final Sql sql;

    HoldWriter(Sql sql) {
        this.sql = sql;
    }

    /** Applies the operations of a block. The last one on each hold decides. */
    void add(List<HoldOperation> operations) throws SQLException {
        Map<HoldTerms, Boolean> isOpen = new TreeMap<>();
        operations.forEach(it -> isOpen.put(it.terms(), it instanceof HoldOperation.Place));
        write(isOpen);
    }

    /** Takes back what {@link #add} did. A hold was open before the block unless its first operation placed it. */
    void remove(List<HoldOperation> operations) throws SQLException {
        Map<HoldTerms, Boolean> wasOpen = new TreeMap<>();
        operations.forEach(it -> wasOpen.putIfAbsent(it.terms(), !(it instanceof HoldOperation.Place)));
        write(wasOpen);
    }

    void open(List<HoldTerms> holds) throws SQLException {
        sql.batch(
                OPEN,
                holds,
                terms -> Sql.values(
                        terms.id().toBytes(),
                        terms.toBytes(),
                        terms.payer().toBytes(),
                        HoldSide.PAYER.position(terms),
                        terms.payee().toBytes(),
                        HoldSide.PAYEE.position(terms),
                        terms.held().asset().toBytes(),
                        terms.held().lastDay().number(),
                        terms.held().amount()));
    }

    private void write(Map<HoldTerms, Boolean> isOpen) throws SQLException {
        List<HoldTerms> open = new ArrayList<>();
        List<HoldTerms> ended = new ArrayList<>();
        isOpen.forEach((terms, stays) -> (stays ? open : ended).add(terms));
        open(open);
        sql.batch(
                "DELETE FROM open_hold WHERE id = ?",
                ended,
                terms -> Sql.values(terms.id().toBytes()));
    }
}
