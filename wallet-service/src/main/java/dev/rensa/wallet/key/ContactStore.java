package dev.rensa.wallet.key;

import java.util.List;
import java.util.Optional;

/** Stores the address book. Thread-safe. */
public interface ContactStore {

    Optional<Contact> find(String name);

    /**
     * Creates or replaces an entry. A replaced entry keeps its creation time. Returns false if there are {@link
     * Contact#MAX_CONTACTS} others.
     */
    boolean put(Contact contact);

    /** Removes an entry; false if there is none of this name. */
    boolean remove(String name);

    /** All entries by name. */
    List<Contact> list();
}
