package dev.rensa.wallet.key;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import jakarta.inject.Singleton;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Stores the address book. Thread-safe. */
@Singleton
public final class ContactStore {

    private static final String SELECT = "SELECT name, public_key, note, confirmed_key, created_at FROM contact";

    private final Database database;

    public ContactStore(Database database) {
        this.database = database;
    }

    public Optional<Contact> find(String name) {
        return database.first(SELECT + " WHERE name = ?", ContactStore::read, name);
    }

    /**
     * Creates or replaces an entry. A replaced entry keeps its creation time, and with its address its confirmation.
     * Returns false if there are {@link
     * Contact#MAX_CONTACTS} others.
     */
    public boolean put(Contact contact) {
        return database.writeAndGet(sql -> {
            if (sql.number("SELECT COUNT(*) FROM contact WHERE name <> ?", contact.name()) >= Contact.MAX_CONTACTS) {
                return false;
            }
            sql.update(
                    Sql.insert("contact", "name, public_key, note, confirmed_key, created_at")
                            + " ON CONFLICT (name) DO UPDATE SET public_key = excluded.public_key, note = excluded.note,"
                            + " confirmed_key = COALESCE(excluded.confirmed_key,"
                            + " CASE WHEN contact.public_key = excluded.public_key THEN contact.confirmed_key END)",
                    contact.name(),
                    contact.key().toHex(),
                    contact.note(),
                    Sql.typed(contact.isConfirmed() ? contact.key().toHex() : null, JDBCType.VARCHAR),
                    contact.createdAtMillis());
            return true;
        });
    }

    /** Removes an entry; false if there is none of this name. */
    public boolean remove(String name) {
        return database.update("DELETE FROM contact WHERE name = ?", name) == 1;
    }

    /** All entries by name. */
    public List<Contact> list() {
        return database.query(SELECT + " ORDER BY name", ContactStore::read);
    }

    private static Contact read(ResultSet row) throws SQLException {
        return new Contact(
                row.getString("name"),
                PublicKey.fromHex(row.getString("public_key")),
                row.getString("note"),
                row.getString("public_key").equals(row.getString("confirmed_key")),
                row.getLong("created_at"));
    }
}
