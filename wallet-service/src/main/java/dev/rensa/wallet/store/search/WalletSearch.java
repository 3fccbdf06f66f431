package dev.rensa.wallet.store.search;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Runs one {@link WalletQuery}, and returns wallets without their accounts. A page is read in the order of an index, so
 * its cost does not depend on the number of wallets.
 */
public final class WalletSearch {

    /** Sorts after every character that follows a prefix. */
    private static final String LAST_CHARACTER = Character.toString(Character.MAX_CODE_POINT);

    private final Database database;
    private final WalletQuery query;
    private final String selectWallets;
    private final Sql.RowMapper<Wallet> mapper;
    private final String reference;
    private final String label;
    private final String givenLabel;

    public WalletSearch(Database database, WalletQuery query, String selectWallets, Sql.RowMapper<Wallet> mapper) {
        this.database = database;
        this.query = query;
        this.selectWallets = selectWallets;
        this.mapper = mapper;
        this.reference = database.dialect().bytewise("reference");
        this.label = "lower(" + database.dialect().bytewise("label") + ")";
        this.givenLabel = "lower(" + database.dialect().bytewise("?") + ")";
    }

    public List<Wallet> page() {
        String prefix = query.prefix();
        if (prefix != null) {
            return byPrefix(prefix);
        }
        Conditions where = common();
        Wallet after = query.after();
        if (after != null) {
            where.and(
                    "(created_at, id) > (?, ?)",
                    after.createdAtMillis(),
                    after.id().value());
        }
        return select(where, "created_at, id", query.limit(), query.offset());
    }

    /** Matches of the label come first, then the other matches of the reference. */
    private List<Wallet> byPrefix(String prefix) {
        String matches = label + " BETWEEN " + givenLabel + " AND " + givenLabel;
        String end = prefix + LAST_CHARACTER;
        Wallet after = query.after();
        boolean isPastLabels = after != null
                && database.number(
                                "SELECT 1 FROM wallet WHERE id = ? AND " + matches,
                                after.id().value(),
                                prefix,
                                end)
                        == 0;
        List<Wallet> found = new ArrayList<>();
        if (!isPastLabels) {
            Conditions where = common().and(matches, after == null ? prefix : after.label(), end);
            if (after != null) {
                where.and(
                        "(" + label + ", created_at, id) > (" + givenLabel + ", ?, ?)",
                        after.label(),
                        after.createdAtMillis(),
                        after.id().value());
            }
            found.addAll(select(where, label + ", created_at, id", query.limit(), 0));
        }
        if (found.size() < query.limit()) {
            String last = after != null && isPastLabels ? Objects.requireNonNullElse(after.reference(), end) : "";
            Conditions where = common().and("reference IS NOT NULL")
                    .and("NOT (" + matches + ")", prefix, end)
                    .and(reference + " <= ?", end);
            if (last.startsWith(prefix)) {
                where.and(reference + " > ?", last);
            } else {
                where.and(reference + " >= ?", prefix);
            }
            found.addAll(select(where, reference, query.limit() - found.size(), 0));
        }
        return found;
    }

    /** Whether a search for this prefix finds a wallet. SQL ignores only the case of ASCII letters. */
    static boolean begins(Wallet wallet, String prefix) {
        String ownReference = wallet.reference();
        return lowerAscii(wallet.label()).startsWith(lowerAscii(prefix))
                || (ownReference != null && ownReference.startsWith(prefix));
    }

    private static String lowerAscii(String text) {
        StringBuilder lower = new StringBuilder();
        text.chars().forEach(each -> lower.append((char) (each < 0x80 ? Character.toLowerCase(each) : each)));
        return lower.toString();
    }

    Conditions common() {
        return new Conditions()
                .among("id", query.among())
                .ifGiven("reference IS NOT NULL AND " + reference + " = ?", query.reference())
                .ifGiven(label + " = " + givenLabel, query.label())
                .ifGiven("label = ?", query.label());
    }

    private List<Wallet> select(Conditions where, String order, int limit, int offset) {
        String select = selectWallets + where.where() + " ORDER BY " + order + " LIMIT ? OFFSET ?";
        return database.snapshot(sql -> sql.queryWithFreshPlan(select, mapper, where.parameters(), limit, offset));
    }
}
