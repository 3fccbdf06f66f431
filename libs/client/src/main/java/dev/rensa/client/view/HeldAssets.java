package dev.rensa.client.view;

import dev.rensa.client.json.JsonObject;
import java.util.List;

/**
 * What the accounts of a wallet hold.
 *
 * @param json the wallet's whole answer
 */
public record HeldAssets(JsonObject json) {

    /** One entry for each account and asset. Each entry has all its lots. */
    public List<Held> items() {
        return json.list("assets", Held::new);
    }

    /** False if the service has left entries out. A missing entry then does not mean zero. */
    public boolean isComplete() {
        return !json.has("complete") || json.flag("complete");
    }
}
