package dev.rensa.wallet.store;

import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.webhook.Delivery;
import dev.rensa.wallet.webhook.Webhook;
import dev.rensa.wallet.webhook.WebhookStore;
import java.net.URI;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;

/** Webhooks and their deliveries in two tables. */
public final class JdbcWebhookStore implements WebhookStore {

    private static final String SELECT = "SELECT id, label, url, types, wallet_id, position, created_at, created_by,"
            + " last_seq, last_at, last_result FROM webhook";

    private static final String SELECT_DELIVERY =
            "SELECT webhook_id, seq, state, attempts, next_at, last_at, last_result FROM webhook_delivery";

    private final Database database;

    public JdbcWebhookStore(Database database) {
        this.database = database;
    }

    @Override
    public boolean add(Webhook webhook, String sealedSecret) {
        String types = webhook.types().stream().sorted().map(NoticeType::code).collect(Collectors.joining(","));
        String wallet = webhook.wallet() == null ? null : webhook.wallet().value();
        return database.change(
                "a webhook",
                sql -> sql.createUpdate(
                                        "INSERT INTO webhook (id, label, url, sealed_secret, types, wallet_id, position,"
                                                + " created_at, created_by) SELECT :id, :label, :url, :secret, :types, :wallet,"
                                                + " :position, :createdAtMillis, :createdBy WHERE (SELECT COUNT(*) FROM webhook) <"
                                                + " " + Webhook.MAX_WEBHOOKS)
                                .bind("id", webhook.id())
                                .bind("label", webhook.label())
                                .bind("url", webhook.url().toString())
                                .bind("secret", sealedSecret)
                                .bind("types", types)
                                .bind("wallet", wallet)
                                .bind("position", webhook.position())
                                .bind("createdAtMillis", webhook.createdAtMillis())
                                .bind("createdBy", webhook.createdBy())
                                .execute()
                        == 1);
    }

    @Override
    public boolean remove(String id) {
        return database.change("a webhook", sql -> sql.execute("DELETE FROM webhook WHERE id = ?", id) == 1);
    }

    @Override
    public List<Webhook> list() {
        return database.query(SELECT + " ORDER BY created_at, id", statement -> {}, JdbcWebhookStore::read);
    }

    @Override
    public Optional<Webhook> find(String id) {
        return database.queryOne(
                SELECT + " WHERE id = ?", statement -> statement.setString(1, id), JdbcWebhookStore::read);
    }

    @Override
    public Optional<String> sealedSecret(String id) {
        return database.queryOne(
                "SELECT sealed_secret FROM webhook WHERE id = ?",
                statement -> statement.setString(1, id),
                row -> row.getString(1));
    }

    @Override
    public void plan(Webhook webhook, List<Long> sequences, long position, long nowMillis) {
        database.change("deliveries", sql -> {
            int moved = sql.createUpdate(
                            "UPDATE webhook SET position = :position WHERE id = :id AND position = :former")
                    .bind("position", position)
                    .bind("id", webhook.id())
                    .bind("former", webhook.position())
                    .execute();
            if (moved == 0) {
                return false;
            }
            PreparedBatch insert =
                    sql.prepareBatch("INSERT INTO webhook_delivery (webhook_id, seq, state, attempts, next_at) VALUES"
                            + " (:webhook, :sequence, :state, 0, :nowMillis)");
            for (long sequence : sequences) {
                insert.bind("webhook", webhook.id())
                        .bind("sequence", sequence)
                        .bind("state", Delivery.WAITING)
                        .bind("nowMillis", nowMillis)
                        .add();
            }
            insert.execute();
            return true;
        });
    }

    @Override
    public int waiting(String webhook) {
        return database.read(sql -> sql.createQuery(
                        "SELECT COUNT(*) FROM webhook_delivery WHERE webhook_id = :webhook AND state = :state")
                .bind("webhook", webhook)
                .bind("state", Delivery.WAITING)
                .mapTo(int.class)
                .one());
    }

    @Override
    public List<Delivery> claim(String webhook, long nowMillis, long untilMillis, int limit) {
        if (due(webhook, nowMillis, limit).isEmpty()) {
            return List.of();
        }
        return database.together("a webhook's turn", () -> {
            if (!database.change("a webhook's turn", sql -> turn(sql, webhook, nowMillis, untilMillis))) {
                return List.of();
            }
            // Query again, because the previous holder of the turn may have delivered some of them.
            List<Delivery> due = due(webhook, nowMillis, limit);
            if (due.isEmpty()) {
                database.change("a webhook's turn", sql -> endTurn(sql, webhook, untilMillis));
            }
            return due;
        });
    }

    private List<Delivery> due(String webhook, long nowMillis, int limit) {
        return database.read(sql -> sql.createQuery(
                        SELECT_DELIVERY + " WHERE webhook_id = :webhook AND state = :state AND next_at <="
                                + " :nowMillis ORDER BY seq LIMIT :limit")
                .bind("webhook", webhook)
                .bind("state", Delivery.WAITING)
                .bind("nowMillis", nowMillis)
                .bind("limit", limit)
                .map((row, _) -> readDelivery(row))
                .list());
    }

    @Override
    public void settle(
            String webhook,
            long untilMillis,
            List<Delivery> taken,
            List<Delivery> others,
            Optional<Webhook.Attempt> last) {
        database.change("deliveries", sql -> {
            boolean inTurn = endTurn(sql, webhook, untilMillis);
            PreparedBatch delete =
                    sql.prepareBatch("DELETE FROM webhook_delivery WHERE webhook_id = :webhook AND seq = :sequence");
            for (Delivery delivery : taken) {
                delete.bind("webhook", webhook)
                        .bind("sequence", delivery.sequence())
                        .add();
            }
            delete.execute();
            if (inTurn) {
                update(sql, webhook, others);
                if (last.isPresent()) {
                    note(sql, webhook, last.get());
                }
                if (others.stream().anyMatch(each -> each.state().equals(Delivery.DEAD))) {
                    forgetOldest(sql, webhook);
                }
            }
            return true;
        });
    }

    /** Only one replica at a time delivers to a webhook. */
    private static boolean turn(Handle sql, String webhook, long nowMillis, long untilMillis) {
        return sql.createUpdate("UPDATE webhook SET busy_until = :untilMillis WHERE id = :webhook AND busy_until <="
                                + " :nowMillis")
                        .bind("untilMillis", untilMillis)
                        .bind("webhook", webhook)
                        .bind("nowMillis", nowMillis)
                        .execute()
                == 1;
    }

    private static boolean endTurn(Handle sql, String webhook, long untilMillis) {
        return sql.createUpdate("UPDATE webhook SET busy_until = 0 WHERE id = :webhook AND busy_until = :untilMillis")
                        .bind("webhook", webhook)
                        .bind("untilMillis", untilMillis)
                        .execute()
                == 1;
    }

    @Override
    public List<Delivery> list(String webhook, String state, long after, int limit) {
        return database.read(sql -> sql.createQuery(
                        SELECT_DELIVERY + " WHERE webhook_id = :webhook AND state = :state AND seq > :after"
                                + " ORDER BY seq LIMIT :limit")
                .bind("webhook", webhook)
                .bind("state", state)
                .bind("after", after)
                .bind("limit", limit)
                .map((row, _) -> readDelivery(row))
                .list());
    }

    @Override
    public int revive(String webhook, long nowMillis) {
        return database.change(
                "deliveries",
                sql -> sql.createUpdate(
                                "UPDATE webhook_delivery SET state = :waiting, attempts = 0, next_at = :nowMillis"
                                        + " WHERE webhook_id = :webhook AND state = :dead")
                        .bind("waiting", Delivery.WAITING)
                        .bind("nowMillis", nowMillis)
                        .bind("webhook", webhook)
                        .bind("dead", Delivery.DEAD)
                        .execute());
    }

    private static void update(Handle sql, String webhook, List<Delivery> deliveries) {
        PreparedBatch update =
                sql.prepareBatch("UPDATE webhook_delivery SET state = :state, attempts = :attempts, next_at ="
                        + " :nextAtMillis, last_at = :lastAtMillis, last_result = :lastResult WHERE webhook_id ="
                        + " :webhook AND seq = :sequence");
        for (Delivery delivery : deliveries) {
            update.bind("webhook", webhook)
                    .bind("sequence", delivery.sequence())
                    .bind("state", delivery.state())
                    .bind("attempts", delivery.attempts())
                    .bind("nextAtMillis", delivery.nextAtMillis())
                    .bind("lastAtMillis", delivery.lastAtMillis())
                    .bind("lastResult", delivery.lastResult())
                    .add();
        }
        update.execute();
    }

    private static void note(Handle sql, String webhook, Webhook.Attempt last) {
        sql.createUpdate("UPDATE webhook SET last_seq = :sequence, last_at = :atMillis, last_result = :result"
                        + " WHERE id = :id")
                .bind("sequence", last.sequence())
                .bind("atMillis", last.atMillis())
                .bind("result", last.result())
                .bind("id", webhook)
                .execute();
    }

    private static void forgetOldest(Handle sql, String webhook) {
        sql.createUpdate("DELETE FROM webhook_delivery WHERE webhook_id = :webhook AND state = :dead AND seq"
                        + " <= (SELECT seq FROM webhook_delivery WHERE webhook_id = :webhook AND state = :dead"
                        + " ORDER BY seq DESC LIMIT 1 OFFSET " + Delivery.MAX_DEAD + ")")
                .bind("webhook", webhook)
                .bind("dead", Delivery.DEAD)
                .execute();
    }

    private static Webhook read(ResultSet row) throws SQLException {
        String types = row.getString("types");
        String wallet = row.getString("wallet_id");
        String result = row.getString("last_result");
        return new Webhook(
                row.getString("id"),
                row.getString("label"),
                URI.create(row.getString("url")),
                types.isEmpty()
                        ? Set.of()
                        : Arrays.stream(types.split(",", -1))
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
                NullableLong.get(row, "last_at"),
                row.getString("last_result"));
    }
}
