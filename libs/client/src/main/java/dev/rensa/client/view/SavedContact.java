package dev.rensa.client.view;

import dev.rensa.client.json.JsonObject;

/**
 * An entry of the address book.
 *
 * @param json all its fields
 */
public record SavedContact(JsonObject json) {

    /** Its unique name. */
    public String name() {
        return json.text("name");
    }

    /** Its address. */
    public String address() {
        return json.text("address");
    }

    /** Whether an approver or an administrator has saved its address. A spender can have given any other name. */
    public boolean isConfirmed() {
        return json.flag("confirmed");
    }

    /** Its note, which may be empty. */
    public String note() {
        return json.text("note");
    }
}
