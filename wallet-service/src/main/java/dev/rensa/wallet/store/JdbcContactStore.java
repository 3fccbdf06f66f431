package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.key.Contact;
import dev.rensa.wallet.key.ContactStore;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** The address book in a table. */
public final class JdbcContactStore implements ContactStore {

    private static final String SELECT = "SELECT name, public_key, note, created_at FROM contact";

    private final Database database;

    public JdbcContactStore(Database database) {
        this.database = database;
    }

    @Override
    public Optional<Contact> find(String name) {
        return database.read(sql -> sql.createQuery(SELECT + " WHERE name = :name")
                .bind("name", name)
                .map((row, _) -> read(row))
                .findOne());
    }

    @Override
    public boolean put(Contact contact) {
        return database.change("a contact", sql -> {
            int others = sql.createQuery("SELECT COUNT(*) FROM contact WHERE name <> :name")
                    .bind("name", contact.name())
                    .mapTo(int.class)
                    .one();
            if (others >= Contact.MAX_CONTACTS) {
                return false;
            }
            sql.createUpdate("INSERT INTO contact (name, public_key, note, created_at) VALUES (:name, :key, :note,"
                            + " :createdAtMillis) ON CONFLICT (name) DO UPDATE SET public_key = :key, note = :note")
                    .bind("name", contact.name())
                    .bind("key", contact.key().toHex())
                    .bind("note", contact.note())
                    .bind("createdAtMillis", contact.createdAtMillis())
                    .execute();
            return true;
        });
    }

    @Override
    public boolean remove(String name) {
        return database.change("a contact", sql -> sql.execute("DELETE FROM contact WHERE name = ?", name) == 1);
    }

    @Override
    public List<Contact> list() {
        return database.read(sql -> sql.createQuery(SELECT + " ORDER BY name")
                .map((row, _) -> read(row))
                .list());
    }

    private static Contact read(ResultSet row) throws SQLException {
        return new Contact(
                row.getString("name"),
                PublicKey.fromHex(row.getString("public_key")),
                row.getString("note"),
                row.getLong("created_at"));
    }
}
