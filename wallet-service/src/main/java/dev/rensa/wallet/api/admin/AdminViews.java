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

    /** A key. */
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

    /** A page of the log, newest first. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record AuditPage(
            List<AuditView> entries, @Nullable String next) {}

    /** The vault's state. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record VaultView(
            boolean locked,
            boolean wantsPassphrase,
            @Nullable Long lockAtMillis) {}

    /** A summary of the restored data. */
    public record RestoredView(int wallets, int transfers, int heldTransfers, int openTransfers, String warning) {}

    /** What to check after a restore or a rollback. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ReviewView(
            boolean open,
            @Nullable String cause,
            @Nullable Long lostFromMillis,
            @Nullable Long lostUntilMillis,
            @Nullable Long confirmedAtMillis,
            List<KeyView> keys,
            long cards,
            long policies,
            long webhooks,
            long erasedWallets,
            long waitingTransfers,
            boolean searching) {}

    /** The result of releasing held transfers. */
    public record ReleasedView(int released, int held) {}

    /** The result of a request to follow another ledger. */
    public record AdoptionView(boolean adopted) {}
}
