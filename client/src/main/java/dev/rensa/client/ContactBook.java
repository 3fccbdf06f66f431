package dev.rensa.client;

import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.SavedContact;
import java.util.List;
import java.util.Optional;

/** The address book of the wallet service. */
public final class ContactBook {

    private final WalletCalls calls;

    ContactBook(WalletCalls calls) {
        this.calls = calls;
    }

    /** All contacts. A key that is limited to some wallets sees none. */
    public List<SavedContact> list() {
        return calls.http.json(HttpCall.get("contacts")).list("contacts", SavedContact::new);
    }

    /** The contact with exactly this name. */
    public Optional<SavedContact> find(String name) {
        return list().stream().filter(contact -> contact.name().equals(name)).findFirst();
    }

    /** Creates or replaces a contact. The note may be empty. */
    public SavedContact save(String name, String address, String note) {
        JsonObject body = JsonObject.EMPTY.with("address", address).with("note", note);
        return new SavedContact(
                calls.http.json(HttpCall.of("PUT", "contacts", name).body(body)));
    }

    /** Deletes a contact. */
    public void delete(String name) {
        calls.http.json(HttpCall.of("DELETE", "contacts", name));
    }
}
