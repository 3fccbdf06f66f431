package dev.rensa.wallet.access;

import dev.rensa.protocol.asset.AssetId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A key of a client, without its secret.
 *
 * @param name for people and for the logs of who did what, 1 to 100 characters
 * @param till present exactly if the role is {@link Role#TILL}
 * @param admits the assets for members to which an enroller admits its customers
 * @param hash see {@link KeySecret}
 * @param createdBy who made it
 * @param revokedAtMillis when it was revoked
 */
public record ApiKey(
        String id,
        String name,
        Role role,
        WalletScope scope,
        @Nullable Till till,
        List<AssetId> admits,
        String hash,
        long createdAtMillis,
        String createdBy,
        @Nullable Long revokedAtMillis,
        @Nullable String revokedBy) {

    /** Whether the key is valid. */
    public boolean active() {
        return revokedAtMillis == null;
    }

    /** Omits the hash, which must not appear in logs. */
    @Override
    public String toString() {
        return "ApiKey[" + id + ", " + name + ", " + role.code() + "]";
    }
}
