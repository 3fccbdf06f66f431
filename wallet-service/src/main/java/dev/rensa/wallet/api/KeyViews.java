package dev.rensa.wallet.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.wallet.key.Contact;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.key.Wallet;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Request and response bodies for the vault, names and the address book. */
final class KeyViews {

    private KeyViews() {}

    /**
     * The vault's state.
     *
     * @param locked whether the vault must be unlocked before transfers are signed
     * @param wantsPassphrase whether a passphrase, and not a file, opens it
     * @param lockAtMillis when it locks by itself
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record VaultView(
            boolean locked,
            boolean wantsPassphrase,
            @Nullable Long lockAtMillis) {}

    /**
     * An unlocking.
     *
     * @param passphrase left out where the service's configuration holds the secret
     * @param seconds after which it locks by itself, 1 to 86,400; never when left out
     */
    record Unlock(
            @Schema(maxLength = Vault.MAX_PASSPHRASE_LENGTH, examples = "correct horse battery staple") @Nullable
            String passphrase,

            @Schema(minimum = "1", maximum = "86400", examples = "600") @Nullable
            Integer seconds) {
        @Override
        public String toString() {
            return "Unlock[hidden]";
        }
    }

    /**
     * A change of passphrase.
     *
     * @param former the current one; left out where the service's configuration holds the secret
     * @param passphrase the new one, 8 to 1,024 characters
     */
    record NewPassphrase(
            @Schema(maxLength = Vault.MAX_PASSPHRASE_LENGTH) @Nullable
            String former,

            @Schema(
                    required = true,
                    minLength = Vault.MIN_PASSPHRASE_LENGTH,
                    maxLength = Vault.MAX_PASSPHRASE_LENGTH,
                    examples = "correct horse battery staple")
            @Nullable
            String passphrase) {
        @Override
        public String toString() {
            return "NewPassphrase[hidden]";
        }
    }

    /** A display name, 1 to 100 characters. */
    record NewLabel(
            @Schema(
                    required = true,
                    minLength = 1,
                    maxLength = Wallet.MAX_LABEL_LENGTH,
                    pattern = ApiDescription.NAME,
                    examples = "shop in Kyoto")
            @Nullable
            String label) {}

    /**
     * An entry of the address book to be written.
     *
     * @param note at most 500 characters
     */
    record NewContact(
            @Schema(required = true, pattern = ApiDescription.ADDRESS, examples = ApiDescription.EXAMPLE_ADDRESS)
            @Nullable
            String address,

            @Schema(maxLength = Contact.MAX_NOTE_LENGTH, examples = "pays on Fridays") @Nullable
            String note) {}

    /** An entry of the address book. */
    record ContactView(String name, String address, String note, long createdAtMillis) {}

    /** The address book. */
    record ContactList(List<ContactView> contacts) {}
}
