package dev.rensa.wallet.store;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.EventCounter;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.webhook.Delivery;
import dev.rensa.wallet.webhook.Webhook;
import dev.rensa.wallet.webhook.WebhookStore;
import jakarta.inject.Singleton;
import java.net.URI;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Webhooks and their deliveries in two tables. */
@Singleton
public final class JdbcWebhookStore implements WebhookStore {

    private static final String SELECT =
            "SELECT id, label, url, types, asset_types, wallet_id, position, created_at, created_by,"
                    + " last_seq, last_at, last_result FROM webhook";

    private static final String SELECT_DELIVERY =
            "SELECT webhook_id, seq, state, attempts, next_at, last_at, last_result FROM webhook_delivery";

    private static final String INSERT =
            "INSERT INTO webhook (id, label, url, sealed_secret, types, asset_types, wallet_id, position, created_at, created_by)"
                    + " SELECT ?, ?, ?, ?, ?, ?, ?, ?, ?, ? WHERE (SELECT COUNT(*) FROM webhook) < "
                    + Webhook.MAX_WEBHOOKS;

    private static final String PLAN = Sql.insert("webhook_delivery", "webhook_id, seq, state, attempts, next_at");

    /** Only one replica at a time delivers to a webhook. */
    private static final String TAKE_TURN = "UPDATE webhook SET busy_until = ? WHERE id = ? AND busy_until <= ?";

    private static final String END_TURN = "UPDATE webhook SET busy_until = 0 WHERE id = ? AND busy_until = ?";

    private static final String DELETE_OLDEST = "DELETE FROM webhook_delivery WHERE webhook_id = ? AND state = ?"
            + " AND seq <= (SELECT seq FROM webhook_delivery WHERE webhook_id = ? AND state = ?"
            + " ORDER BY seq DESC LIMIT 1 OFFSET " + Delivery.MAX_DEAD + ")";

    private final Database database;

    public JdbcWebhookStore(Database database) {
        this.database = database;
    }

    @Override
    public boolean add(Webhook webhook, String sealedSecret) {

        String wallet = webhook.wallet() == null ? null : webhook.wallet().value();
        int added = database.update(
                INSERT,
                webhook.id(),
                webhook.label(),
                webhook.url().toString(),
                sealedSecret,
                types(webhook, false),
                types(webhook, true),
                Sql.typed(wallet, JDBCType.VARCHAR),
                webhook.position(),
                webhook.createdAtMillis(),
                webhook.createdBy());
        return added == 1;
    }

    @Override
    public void changeUrl(String id, URI url, long nowMillis) {
        change(id, "url", url.toString(), nowMillis);
    }

    @Override
    public void changeSecret(String id, String sealedSecret, long nowMillis) {
        change(id, "sealed_secret", sealedSecret, nowMillis);
    }

    /** Ends the current turn, so that its failures with the former value postpone nothing. */
    private void change(String id, String column, String value, long nowMillis) {
        database.write(sql -> {
            sql.update("UPDATE webhook SET " + column + " = ?, busy_until = 0 WHERE id = ?", value, id);
            sql.update(
                    "UPDATE webhook_delivery SET attempts = 0, next_at = ? WHERE webhook_id = ? AND state = ?",
                    nowMillis,
                    id,
                    Delivery.WAITING);
        });
    }

    @Override
    public boolean remove(String id) {
        return database.update("DELETE FROM webhook WHERE id = ?", id) == 1;
    }

    @Override
    public List<Webhook> list() {
        return database.query(SELECT + " ORDER BY created_at, id", JdbcWebhookStore::read);
    }

    @Override
    public Optional<Webhook> find(String id) {
        return database.first(SELECT + " WHERE id = ?", JdbcWebhookStore::read, id);
    }

    @Override
    public Optional<String> sealedSecret(String id) {
        return database.first("SELECT sealed_secret FROM webhook WHERE id = ?", row -> row.getString(1), id);
    }

    @Override
    public boolean hasTarget(String id, URI url, String sealedSecret) {
        String query = "SELECT 1 FROM webhook WHERE id = ? AND url = ? AND sealed_secret = ?";
        return database.number(query, id, url.toString(), sealedSecret) == 1;
    }

    @Override
    public void plan(Webhook webhook, List<Long> sequences, long position, long nowMillis) {
        database.write(sql -> {
            String move = "UPDATE webhook SET position = ? WHERE id = ? AND position = ?";
            if (sql.update(move, position, webhook.id(), webhook.position()) == 1) {
                sql.batch(
                        PLAN,
                        sequences,
                        sequence -> Sql.values(webhook.id(), sequence, Delivery.WAITING, 0, nowMillis));
            }
        });
    }

    /**
     * Tells the webhooks of entries that the database has gone back, because it cannot reverse what it has forgotten.
     * Their delivery gets a number that no event has.
     */
    static void planGap(Sql sql) throws SQLException {
        List<Webhook> listeners = sql.query(SELECT, JdbcWebhookStore::read).stream()
                .filter(Webhook::wantsEntries)
                .toList();
        if (!listeners.isEmpty()) {
            long number = EventCounter.take(sql, 1);
            sql.batch(PLAN, listeners, each -> Sql.values(each.id(), number, Delivery.WAITING, 0, 0L));
        }
    }

    @Override
    public int waiting(String webhook) {
        return (int) database.number(
                "SELECT COUNT(*) FROM webhook_delivery WHERE webhook_id = ? AND state = ?", webhook, Delivery.WAITING);
    }

    @Override
    public List<Delivery> claim(String webhook, long nowMillis, long untilMillis, int limit) {
        if (due(webhook, nowMillis, limit).isEmpty()) {
            return List.of();
        }
        return database.inTransaction(() -> {
            if (database.update(TAKE_TURN, untilMillis, webhook, nowMillis) != 1) {
                return List.of();
            }
            // Query again, because the previous holder of the turn may have delivered some of them.
            List<Delivery> due = due(webhook, nowMillis, limit);
            if (due.isEmpty()) {
                database.update(END_TURN, webhook, untilMillis);
            }
            return due;
        });
    }

    private List<Delivery> due(String webhook, long nowMillis, int limit) {
        return deliveries("next_at <= ?", webhook, Delivery.WAITING, nowMillis, limit);
    }

    @Override
    public void settle(
            String webhook,
            long untilMillis,
            List<Delivery> taken,
            List<Delivery> others,
            Optional<Webhook.Attempt> last) {
        database.write(sql -> {
            boolean inTurn = sql.update(END_TURN, webhook, untilMillis) == 1;
            sql.batch(
                    "DELETE FROM webhook_delivery WHERE webhook_id = ? AND seq = ?",
                    taken,
                    delivery -> Sql.values(webhook, delivery.sequence()));
            if (inTurn) {
                recordAttempts(sql, webhook, others, last);
            }
        });
    }

    private static void recordAttempts(
            Sql sql, String webhook, List<Delivery> deliveries, Optional<Webhook.Attempt> last) throws SQLException {
        sql.batch(
                "UPDATE webhook_delivery SET state = ?, attempts = ?, next_at = ?, last_at = ?, last_result = ?"
                        + " WHERE webhook_id = ? AND seq = ?",
                deliveries,
                each -> Sql.values(
                        each.state(),
                        each.attempts(),
                        each.nextAtMillis(),
                        each.lastAtMillis(),
                        each.lastResult(),
                        webhook,
                        each.sequence()));
        if (last.isPresent()) {
            Webhook.Attempt attempt = last.get();
            sql.update(
                    "UPDATE webhook SET last_seq = ?, last_at = ?, last_result = ? WHERE id = ?",
                    attempt.sequence(),
                    attempt.atMillis(),
                    attempt.result(),
                    webhook);
        }
        if (deliveries.stream().anyMatch(each -> each.state().equals(Delivery.DEAD))) {
            sql.update(DELETE_OLDEST, webhook, Delivery.DEAD, webhook, Delivery.DEAD);
        }
    }

    @Override
    public List<Delivery> list(String webhook, String state, long after, int limit) {
        return deliveries("seq > ?", webhook, state, after, limit);
    }

    private List<Delivery> deliveries(String condition, String webhook, String state, long value, int limit) {
        return database.query(
                SELECT_DELIVERY + " WHERE webhook_id = ? AND state = ? AND " + condition + " ORDER BY seq LIMIT ?",
                JdbcWebhookStore::readDelivery,
                webhook,
                state,
                value,
                limit);
    }

    @Override
    public int revive(String webhook, long nowMillis) {
        return database.update(
                "UPDATE webhook_delivery SET state = ?, attempts = 0, next_at = ? WHERE webhook_id = ? AND state = ?",
                Delivery.WAITING,
                nowMillis,
                webhook,
                Delivery.DEAD);
    }

    private static String types(Webhook webhook, boolean ofAssets) {
        return webhook.types().stream()
                .filter(type -> type.isOfAssets() == ofAssets)
                .sorted()
                .map(NoticeType::code)
                .collect(Collectors.joining(","));
    }

    private static Webhook read(ResultSet row) throws SQLException {
        String types = row.getString("types") + "," + Objects.requireNonNullElse(row.getString("asset_types"), "");
        String wallet = row.getString("wallet_id");
        String result = row.getString("last_result");
        return new Webhook(
                row.getString("id"),
                row.getString("label"),
                URI.create(row.getString("url")),
                Arrays.stream(types.split(",", -1))
                        .flatMap(type -> NoticeType.named(type).stream())
                        .collect(Collectors.toUnmodifiableSet()),
                wallet == null ? null : new WalletId(wallet),
                row.getLong("position"),
                row.getLong("created_at"),
                row.getString("created_by"),
                result == null ? null : new Webhook.Attempt(row.getLong("last_seq"), row.getLong("last_at"), result));
    }

    private static Delivery readDelivery(ResultSet row) throws SQLException {
        return new Delivery(
                row.getString("webhook_id"),
                row.getLong("seq"),
                row.getString("state"),
                row.getInt("attempts"),
                row.getLong("next_at"),
                Sql.nullableLong(row, "last_at"),
                row.getString("last_result"));
    }
}
