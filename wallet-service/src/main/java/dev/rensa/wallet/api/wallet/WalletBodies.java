package dev.rensa.wallet.api.wallet;

import static dev.rensa.wallet.api.common.WalletInputs.NAME_PATTERN;
import static dev.rensa.wallet.key.Wallet.MAX_LABEL_LENGTH;

import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.wallet.api.common.WalletInputs.DisplayName;
import dev.rensa.wallet.api.common.WalletInputs.RequiredAddress;
import dev.rensa.wallet.key.Contact;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletSecret;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Request bodies for wallets, their names and the address book. */
public final class WalletBodies {

    private static final String REFERENCE =
            "^[^\\x00-\\x20\\x7f-\\xa0]([^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0])?$";

    private WalletBodies() {}

    /** A request to create a wallet from a new mnemonic, an existing mnemonic or watch-only addresses. */
    public record NewWallet(
            @DisplayName
            @Schema(minLength = 1, maxLength = MAX_LABEL_LENGTH, pattern = NAME_PATTERN, examples = "till 3")
            String label,

            @Size(min = 1, max = Wallet.MAX_REFERENCE_LENGTH)
            @Pattern(
                    regexp = REFERENCE,
                    message = "`reference` must have no control characters, and no space at its ends")
            @Schema(examples = "customer-1234")
            @Nullable
            String reference,

            @Schema(maxLength = Mnemonic.MAX_TEXT_LENGTH) @Nullable
            String mnemonic,

            @Schema(
                    enumeration = {"12", "24"},
                    examples = "12")
            @Nullable
            Integer words,

            @Size(max = WalletSecret.MAX_PASSPHRASE_LENGTH) @Nullable
            String passphrase,

            @Size(min = 1, max = Wallet.MAX_ACCOUNTS) @Schema(pattern = TextFormats.ADDRESS) @Nullable
            List<String> addresses) {

        NewWallet withReference(String spelling) {
            return new NewWallet(label, spelling, mnemonic, words, passphrase, addresses);
        }

        @Override
        public String toString() {
            return "NewWallet[" + label + "]";
        }
    }

    /** A display name, 1 to 100 characters. */
    public record NewLabel(
            @DisplayName
            @Schema(minLength = 1, maxLength = MAX_LABEL_LENGTH, pattern = NAME_PATTERN, examples = "shop in Kyoto")
            String label) {}

    /** An entry of the address book to be written. */
    public record NewContact(
            @RequiredAddress @Nullable String address,

            @Size(max = Contact.MAX_NOTE_LENGTH) @Schema(examples = "pays on Fridays") @Nullable
            String note) {
        public NewContact {
            note = note == null ? null : note.strip();
        }
    }
}
