package dev.rensa.client.view;

import dev.rensa.client.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * An API key. {@code toString} hides its secret.
 *
 * @param json all its fields
 */
public record AccessKey(JsonObject json) {

    /** What a key permits. */
    public enum Role {
        /** Reading, and the faucet. */
        READER,
        /** The same, and paying. */
        SPENDER,
        /** The same as a reader, and approving. */
        APPROVER,
        /** Everything. */
        ADMIN,
        /** Charging presented cards for one shop, and undoing its own sales. */
        TILL,
        /** Creating wallets and their cards. */
        ENROLLER
    }

    /** Its id, which is no secret. */
    public String id() {
        return json.text("id");
    }

    /** Its name in the audit log. */
    public String name() {
        return json.text("name");
    }

    /** Its role, such as {@code spender}. */
    public String role() {
        return json.text("role");
    }

    /** The ids of the wallets to which it is limited; empty if it is not limited. */
    public List<String> walletIds() {
        return json.texts("wallets");
    }

    /** The id of the shop's wallet, if it is the key of a till. */
    public Optional<String> shopWalletId() {
        return json.findText("shop");
    }

    /** The key itself. Only the answer to its creation has it. */
    public Optional<String> secret() {
        return json.findText("secret");
    }

    /** Whether it has been revoked. */
    public boolean isRevoked() {
        return json.has("revokedAtMillis");
    }
}
