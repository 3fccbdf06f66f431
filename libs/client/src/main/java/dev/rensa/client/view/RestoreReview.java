package dev.rensa.client.view;

import dev.rensa.client.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What an administrator checks after the service has restored a backup, or has noticed a rollback of its database.
 *
 * @param json the whole answer, which also counts cards, policies, webhooks, erasures and waiting transfers
 */
public record RestoreReview(JsonObject json) {

    /** Whether the service waits for a confirmation. It admits only the administrators of its settings meanwhile. */
    public boolean isOpen() {
        return json.flag("open");
    }

    /** The earliest time whose changes may be lost; empty if the service has never lost any. */
    public Optional<Instant> lostFrom() {
        return json.find("lostFromMillis").map(millis -> json.instant("lostFromMillis"));
    }

    /** When the backup was restored, or the rollback noticed. */
    public Optional<Instant> lostUntil() {
        return json.find("lostUntilMillis").map(millis -> json.instant("lostUntilMillis"));
    }

    /** The API keys that are valid now. */
    public List<AccessKey> keys() {
        return json.list("keys", AccessKey::new);
    }

    /** Whether the service still searches the ledger for lost wallets without a reference. */
    public boolean isSearching() {
        return json.flag("searching");
    }
}
