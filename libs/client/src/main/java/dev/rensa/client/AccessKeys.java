package dev.rensa.client;

import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.NewTill;
import dev.rensa.client.view.AccessKey;
import java.util.List;
import java.util.Locale;

/** The API keys of the wallet service. Every call needs the role admin. */
public final class AccessKeys {

    private final WalletCalls calls;

    AccessKeys(WalletCalls calls) {
        this.calls = calls;
    }

    /** Creates a key for all wallets. The first key must be an administrator's; from then on every call needs a key. */
    public AccessKey create(String name, AccessKey.Role role) {
        return create(body(name, role));
    }

    /** Creates a key that sees and spends only the wallets with these ids. The list must not be empty. */
    public AccessKey create(String name, AccessKey.Role role, List<String> walletIds) {
        if (walletIds.isEmpty()) {
            throw new IllegalArgumentException("a limited key needs at least one wallet");
        }
        return create(body(name, role).with("wallets", walletIds));
    }

    /** Creates the key of a till. A new key with the name and shop of an earlier one continues its sales and limits. */
    public AccessKey create(String name, NewTill till) {
        return create(till.json().with("name", name).with("role", "till"));
    }

    /** Creates an enroller's key that admits its customers to these assets for members. */
    public AccessKey createEnroller(String name, List<String> assets) {
        return create(body(name, AccessKey.Role.ENROLLER).with("admits", assets));
    }

    /** All keys without their secrets, including revoked ones. */
    public List<AccessKey> list() {
        return calls.http.json(HttpCall.get("keys")).list("keys", AccessKey::new);
    }

    /** Revokes a key, and ends its event streams. */
    public void revoke(String id) {
        calls.http.json(HttpCall.of("DELETE", "keys", id));
    }

    private AccessKey create(JsonObject body) {
        return new AccessKey(calls.http.json(HttpCall.of("POST", "keys").body(body)));
    }

    private static JsonObject body(String name, AccessKey.Role role) {
        return JsonObject.EMPTY.with("name", name).with("role", role.name().toLowerCase(Locale.ROOT));
    }
}
