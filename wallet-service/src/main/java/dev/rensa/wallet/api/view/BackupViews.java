package dev.rensa.wallet.api.view;

import dev.rensa.wallet.key.Vault;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Request and response bodies for backups. */
public final class BackupViews {

    private BackupViews() {}

    /**
     * A backup to be made.
     *
     * @param passphrase encrypts the file, 8 to 1,024 characters; anyone who has both can spend the funds
     */
    public record NewBackup(
            @NotNull
            @Size(min = Vault.MIN_PASSPHRASE_LENGTH, max = Vault.MAX_PASSPHRASE_LENGTH)
            @Schema(examples = "correct horse battery staple")
            String passphrase) {
        @Override
        public String toString() {
            return "NewBackup[hidden]";
        }
    }

    /**
     * A summary of the restored data.
     *
     * @param heldTransfers transfers that were not signed in the backup: they wait to be found on the chain, released
     *     or cancelled
     * @param openTransfers transfers that were signed and not final: they are looked up on the chain and go on
     * @param warning what the operator must do next
     */
    public record RestoredView(int wallets, int transfers, int heldTransfers, int openTransfers, String warning) {}

    /**
     * The result of releasing held transfers.
     *
     * @param held those that stay held: nodes have transactions of their accounts that this wallet does not know
     */
    public record ReleasedView(int released, int held) {}
}
