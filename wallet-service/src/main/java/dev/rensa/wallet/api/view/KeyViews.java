package dev.rensa.wallet.api.view;

import static dev.rensa.wallet.api.request.WalletInputs.NAME_PATTERN;
import static dev.rensa.wallet.key.Wallet.MAX_LABEL_LENGTH;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.wallet.api.request.WalletInputs.DisplayName;
import dev.rensa.wallet.api.request.WalletInputs.RequiredAddress;
import dev.rensa.wallet.key.Contact;
import dev.rensa.wallet.key.Vault;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Request and response bodies for the vault, names and the address book. */
public final class KeyViews {

    private KeyViews() {}

    /**
     * The vault's state.
     *
     * @param locked whether the vault must be unlocked before transfers are signed
     * @param wantsPassphrase whether a passphrase, and not a file, opens it
     * @param lockAtMillis when it locks by itself
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record VaultView(
            boolean locked,
            boolean wantsPassphrase,
            @Nullable Long lockAtMillis) {}

    /**
     * An unlocking.
     *
     * @param passphrase left out where the service's configuration holds the secret
     * @param seconds after which it locks by itself, 1 to 86,400; never when left out
     */
    public record Unlock(
            @Size(max = Vault.MAX_PASSPHRASE_LENGTH) @Schema(examples = "correct horse battery staple") @Nullable
            String passphrase,

            @Min(1) @Max(Vault.MAX_UNLOCK_SECONDS) @Schema(examples = "600") @Nullable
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
    public record NewPassphrase(
            @Size(max = Vault.MAX_PASSPHRASE_LENGTH) @Nullable
            String former,

            @NotNull
            @Size(min = Vault.MIN_PASSPHRASE_LENGTH, max = Vault.MAX_PASSPHRASE_LENGTH)
            @Schema(examples = "correct horse battery staple")
            String passphrase) {
        @Override
        public String toString() {
            return "NewPassphrase[hidden]";
        }
    }

    /** A display name, 1 to 100 characters. */
    public record NewLabel(
            @DisplayName
            @Schema(minLength = 1, maxLength = MAX_LABEL_LENGTH, pattern = NAME_PATTERN, examples = "shop in Kyoto")
            String label) {}

    /**
     * An entry of the address book to be written.
     *
     * @param note at most 500 characters
     */
    public record NewContact(
            @RequiredAddress @Nullable String address,

            @Size(max = Contact.MAX_NOTE_LENGTH) @Schema(examples = "pays on Fridays") @Nullable
            String note) {
        public NewContact {
            note = note == null ? null : note.strip();
        }
    }

    /** An entry of the address book. */
    public record ContactView(String name, String address, String note, long createdAtMillis) {}

    /** The address book. */
    public record ContactList(List<ContactView> contacts) {}
}
