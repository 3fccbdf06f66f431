package dev.rensa.client;

import dev.rensa.client.error.RefusalException;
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
        return new SavedContact(calls.http.json(saving(name, address, note)));
    }

    /**
     * The same for a name that a person has typed.
     *
     * @throws RefusalException with the code {@code name-taken} if a new name looks like that of a wallet or a contact
     *     with another address
     */
    public SavedContact saveDistinct(String name, String address, String note) {
        return new SavedContact(calls.http.json(WalletCalls.withDistinctName(saving(name, address, note))));
    }

    /** Deletes a contact. */
    public void delete(String name) {
        calls.http.json(call("DELETE", name));
    }

    private static HttpCall saving(String name, String address, String note) {
        return call("PUT", name).body(JsonObject.EMPTY.with("address", address).with("note", note));
    }

    /** The name is no part of the path, because proxies decode characters such as {@code /} and {@code ;} there. */
    private static HttpCall call(String method, String name) {
        return HttpCall.of(method, "contacts").query("name", name);
    }
}
