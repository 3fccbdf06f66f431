package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.Contact;
import dev.rensa.wallet.key.ContactStore;
import jakarta.inject.Singleton;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** The address book in a table. */
@Singleton
public final class JdbcContactStore implements ContactStore {

    private static final String SELECT = "SELECT name, public_key, note, created_at FROM contact";

    private final Database database;

    public JdbcContactStore(Database database) {
        this.database = database;
    }

    @Override
    public Optional<Contact> find(String name) {
        return database.first(SELECT + " WHERE name = ?", JdbcContactStore::read, name);
    }

    @Override
    public boolean put(Contact contact) {
        return database.writeAndGet(sql -> {
            if (sql.number("SELECT COUNT(*) FROM contact WHERE name <> ?", contact.name()) >= Contact.MAX_CONTACTS) {
                return false;
            }
            sql.update(
                    Sql.insert("contact", "name, public_key, note, created_at")
                            + " ON CONFLICT (name) DO UPDATE SET public_key = excluded.public_key, note = excluded.note",
                    contact.name(),
                    contact.key().toHex(),
                    contact.note(),
                    contact.createdAtMillis());
            return true;
        });
    }

    @Override
    public boolean remove(String name) {
        return database.update("DELETE FROM contact WHERE name = ?", name) == 1;
    }

    @Override
    public List<Contact> list() {
        return database.query(SELECT + " ORDER BY name", JdbcContactStore::read);
    }

    private static Contact read(ResultSet row) throws SQLException {
        return new Contact(
                row.getString("name"),
                PublicKey.fromHex(row.getString("public_key")),
                row.getString("note"),
                row.getLong("created_at"));
    }
}
