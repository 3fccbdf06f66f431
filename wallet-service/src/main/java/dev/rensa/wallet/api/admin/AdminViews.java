package dev.rensa.wallet.api.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.wallet.access.ApiKey;
import dev.rensa.wallet.access.AuditEntry;
import dev.rensa.wallet.access.Till;
import dev.rensa.wallet.api.common.PublicUrl;
import dev.rensa.wallet.api.common.TillAssetView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Response bodies for API keys, the audit log, the vault and backups. */
public final class AdminViews {

    private AdminViews() {}

    /**
     * A key.
     *
     * @param secret shown once, when it was made: send it in the header {@code X-Rensa-Api-Key}
     * @param tillUrl the page at which a till enters its key, if the wallet knows its public URL
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record KeyView(
            String id,
            String name,
            String role,
            @Nullable List<String> wallets,
            @Nullable String shop,
            @Nullable List<TillAssetView> assets,
            @Nullable List<String> admits,
            @Nullable String secret,
            long createdAtMillis,
            String createdBy,
            @Nullable Long revokedAtMillis,
            @Nullable String revokedBy,
            @Nullable String tillUrl) {

        public static KeyView of(ApiKey key, @Nullable String secret, PublicUrl publicUrl) {
            Till till = key.till();
            return new KeyView(
                    key.id(),
                    key.name(),
                    key.role().code(),
                    key.scope().isLimited() ? key.scope().sorted() : null,
                    till == null ? null : till.shopWallet(),
                    till == null
                            ? null
                            : till.assets().stream().map(TillAssetView::of).toList(),
                    key.admits().isEmpty()
                            ? null
                            : key.admits().stream().map(AssetId::toHex).toList(),
                    secret,
                    key.createdAtMillis(),
                    key.createdBy(),
                    key.revokedAtMillis(),
                    key.revokedBy(),
                    till == null ? null : publicUrl.of("till"));
        }

        @Override
        public String toString() {
            return "KeyView[" + id + "]";
        }
    }

    /** All keys. */
    public record KeyList(List<KeyView> keys) {}

    /** An entry of the audit log. */
    public record AuditView(String id, long atMillis, String actor, String action, String detail) {
        public static AuditView of(AuditEntry entry) {
            return new AuditView(entry.id(), entry.atMillis(), entry.actor(), entry.action(), entry.detail());
        }
    }

    /**
     * A page of the log, newest first.
     *
     * @param next give it as {@code before} to get the next page; absent on the last page
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record AuditPage(
            List<AuditView> entries, @Nullable String next) {}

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

    /**
     * The result of a request to follow another ledger.
     *
     * @param adopted false if a node has the wallet's own ledger, which it then keeps
     */
    public record AdoptionView(boolean adopted) {}
}
