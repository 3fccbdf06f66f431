package dev.rensa.wallet.api.wallet;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Response bodies for wallets and the address book. Amounts are integers of mon, {@code coins} the same as text. */
public final class WalletViews {

    private WalletViews() {}

    /** A wallet. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WalletView(
            String id,
            String label,
            @Nullable String reference,
            long createdAtMillis,
            boolean watchOnly,
            String address,
            @Nullable String mnemonic,
            @Nullable Boolean returned,
            @Nullable Long balance,
            @Nullable String coins,
            @Nullable Long pendingBalance,
            @Nullable String balanceProblem,
            List<WalletAccountView> accounts,
            @Nullable Long held,
            @Nullable Boolean searching) {

        public WalletView asReturned() {
            return with(true, searching);
        }

        WalletView asSearching() {
            return with(returned, true);
        }

        private WalletView with(@Nullable Boolean isReturned, @Nullable Boolean isSearching) {
            return new WalletView(
                    id,
                    label,
                    reference,
                    createdAtMillis,
                    watchOnly,
                    address,
                    mnemonic,
                    isReturned,
                    balance,
                    coins,
                    pendingBalance,
                    balanceProblem,
                    accounts,
                    held,
                    isSearching);
        }

        @Override
        public String toString() {
            return "WalletView[" + id + "]";
        }
    }

    /** An account of a wallet. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Schema(name = "AccountView")
    public record WalletAccountView(
            int index,
            @Nullable String label,
            String address,
            String publicKey,
            @Nullable String path,
            long createdAtMillis,
            @Nullable Long balance,
            @Nullable String coins,
            @Nullable Long pendingBalance,
            @Nullable Long nextNonce) {}

    /** A page of wallets. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WalletPage(
            List<WalletView> wallets, @Nullable String next) {}

    /** An entry of the address book. */
    public record ContactView(String name, String address, String note, boolean confirmed, long createdAtMillis) {}

    /** The address book. */
    public record ContactList(List<ContactView> contacts) {}
}
