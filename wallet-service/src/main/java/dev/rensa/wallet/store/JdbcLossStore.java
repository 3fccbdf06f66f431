package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.transfer.recovery.Loss;
import dev.rensa.wallet.transfer.recovery.LossStore;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The last loss, in one row. Each loss also starts the search for the wallets of the lost time. */
@Singleton
public final class JdbcLossStore implements LossStore {

    private static final String SELECT =
            "SELECT cause, lost_from, lost_until, compared, confirmed_at FROM restore_review";

    /** An unconfirmed loss becomes part of the next one, which always ends later. */
    private static final String OPEN = """
        INSERT INTO restore_review (id, cause, lost_from, lost_until, compared) VALUES (1, ?, ?, ?, 0)
        ON CONFLICT (id) DO UPDATE SET cause = excluded.cause, compared = 0, confirmed_at = NULL,
        lost_from = CASE WHEN restore_review.confirmed_at IS NULL AND restore_review.lost_from < excluded.lost_from
            THEN restore_review.lost_from ELSE excluded.lost_from END,
        lost_until = CASE WHEN restore_review.lost_until < excluded.lost_until
            THEN excluded.lost_until ELSE restore_review.lost_until + 1 END
        """;

    /** The id of an audit entry begins with its time, in this many hexadecimal digits. */
    private static final int TIME_DIGITS = 16;

    /** An account counts as used by another program for this long after such a payment. */
    private static final Duration SHARED_USE = Duration.ofDays(30);

    private final WalletDatabase database;
    private final AuditLog audit;
    private final Clock clock;

    public JdbcLossStore(WalletDatabase database, AuditLog audit, Clock clock) {
        this.database = database;
        this.audit = audit;
        this.clock = clock;
    }

    static void open(Sql sql, Loss.Cause cause, long fromMillis, long untilMillis) throws SQLException {
        sql.update(OPEN, cause.code(), fromMillis, untilMillis);
        JdbcWalletNumberStore.change(sql, numbers -> numbers.afterLoss(fromMillis, untilMillis));
        JdbcWebhookStore.planGap(sql);
    }

    @Override
    public Optional<Loss> last() {
        return database.first(
                SELECT,
                row -> new Loss(
                        Loss.Cause.valueOf(row.getString(1).toUpperCase(Locale.ROOT)),
                        row.getLong(2),
                        row.getLong(3),
                        row.getInt(4) == 1,
                        Sql.nullableLong(row, "confirmed_at")));
    }

    @Override
    public void checkChanges() {
        database.witness().check(id -> {
            long lostMillis = HexFormat.fromHexDigitsToLong(id, 0, TIME_DIGITS);
            openRollback(
                    lastChangeBefore(lostMillis).orElse(lostMillis), "the database has lost the audit entry " + id);
        });
    }

    @Override
    public void checkSenders(Set<PublicKey> senders, long unreadMillis, long beforeMillis) {
        // Words that were imported meanwhile have a past of their own.
        List<String> stored = database.textsAmong(
                "SELECT public_key FROM account WHERE created_at <= " + beforeMillis
                        + " AND COALESCE(paid_elsewhere_at, 0) < " + (beforeMillis - SHARED_USE.toMillis())
                        + " AND public_key IN ",
                List.of(),
                senders.stream().map(PublicKey::toHex).toList());
        if (!stored.isEmpty()) {
            // An idle network makes no blocks, so the lost time can begin long before the first unread one.
            long fromMillis = lastChangeBefore(Math.min(unreadMillis, beforeMillis))
                    .or(() -> lastChangeBefore(beforeMillis))
                    .orElse(beforeMillis);
            openRollback(fromMillis, "the ledger has transactions that the database lacks");
        }
    }

    @Override
    public void noteLostWallet() {
        // Nothing dates this loss, so the review covers all that the audit log has.
        long fromMillis = database.first("SELECT at FROM audit_entry ORDER BY id LIMIT 1", row -> row.getLong(1))
                .orElse(0L);
        openRollback(fromMillis, "the ledger has a wallet that the database lacks");
    }

    @Override
    public void markPaidElsewhere(Set<PublicKey> senders) {
        for (PublicKey sender : senders) {
            database.update(
                    "UPDATE account SET paid_elsewhere_at = ? WHERE public_key = ?", clock.millis(), sender.toHex());
        }
    }

    @Override
    public void markCompared(Loss loss) {
        database.update("UPDATE restore_review SET compared = 1 WHERE lost_until = ?", loss.untilMillis());
    }

    @Override
    public boolean confirm(Loss loss) {
        String confirm = "UPDATE restore_review SET confirmed_at = ? WHERE lost_until = ? AND confirmed_at IS NULL";
        return database.update(confirm, clock.millis(), loss.untilMillis()) == 1;
    }

    private void openRollback(long fromMillis, String evidence) {
        audit.apply(
                "wallet",
                "rollback-noticed",
                evidence,
                () -> database.write(sql -> {
                    open(sql, Loss.Cause.ROLLBACK, fromMillis, clock.millis());
                    JdbcForgottenStore.beginRollback(sql);
                }));
    }

    private Optional<Long> lastChangeBefore(long millis) {
        return database.first(
                "SELECT at FROM audit_entry WHERE id < ? ORDER BY id DESC LIMIT 1",
                row -> row.getLong(1),
                HexFormat.of().toHexDigits(millis));
    }
}
