package dev.rensa.wallet.api;

import dev.rensa.service.description.OperationNames;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.util.Map;
import org.eclipse.microprofile.openapi.OASFilter;

/** Names of the operations of the wallet's API. Quarkus finds only filters that name the interface themselves. */
@OpenApiFilter(OpenApiFilter.RunStage.BUILD)
public final class WalletOperations extends OperationNames implements OASFilter {

    private static final Map<String, String> NAMES = Map.ofEntries(
            Map.entry("GET /accounts/{address}/qr.svg", "getAddressCode"),
            Map.entry("GET /approvals", "listApprovals"),
            Map.entry("GET /approvals/{approvalId}", "getApproval"),
            Map.entry("POST /approvals/{approvalId}/approve", "approveTransfer"),
            Map.entry("POST /approvals/{approvalId}/refuse", "refuseTransfer"),
            Map.entry("POST /approvals/{approvalId}/withdraw", "withdrawTransfer"),
            Map.entry("GET /audit", "listAuditRecords"),
            Map.entry("POST /backup", "createBackup"),
            Map.entry("GET /contacts", "listContacts"),
            Map.entry("DELETE /contacts/{name}", "deleteContact"),
            Map.entry("PUT /contacts/{name}", "putContact"),
            Map.entry("GET /events", "streamEvents"),
            Map.entry("POST /faucet", "requestCoins"),
            Map.entry("GET /fees", "getFees"),
            Map.entry("GET /keys", "listKeys"),
            Map.entry("POST /keys", "createKey"),
            Map.entry("DELETE /keys/{keyId}", "revokeKey"),
            Map.entry("POST /received/search", "startSearch"),
            Map.entry("GET /received/search", "getSearch"),
            Map.entry("POST /restore", "restoreBackup"),
            Map.entry("POST /restore/release", "releaseTransfers"),
            Map.entry("GET /status", "getStatus"),
            Map.entry("GET /transfers/{transferId}", "getTransfer"),
            Map.entry("GET /vault", "getVault"),
            Map.entry("POST /vault/lock", "lockVault"),
            Map.entry("POST /vault/passphrase", "changePassphrase"),
            Map.entry("POST /vault/unlock", "unlockVault"),
            Map.entry("GET /wallets", "listWallets"),
            Map.entry("POST /wallets", "createWallet"),
            Map.entry("PATCH /wallets/{id}", "renameWallet"),
            Map.entry("GET /wallets/{id}", "getWallet"),
            Map.entry("POST /wallets/{id}/accounts", "createAccount"),
            Map.entry("PATCH /wallets/{id}/accounts/{index}", "renameAccount"),
            Map.entry("GET /wallets/{id}/incoming", "listIncoming"),
            Map.entry("GET /wallets/{id}/payouts", "listPayouts"),
            Map.entry("POST /wallets/{id}/payouts", "createPayout"),
            Map.entry("GET /wallets/{id}/payouts/{payoutId}", "getPayout"),
            Map.entry("PUT /wallets/{id}/policy", "putPolicy"),
            Map.entry("GET /wallets/{id}/policy", "getPolicy"),
            Map.entry("GET /wallets/{id}/received", "listReceived"),
            Map.entry("GET /wallets/{id}/received/{paymentId}", "getReceived"),
            Map.entry("GET /wallets/{id}/transfers", "listTransfers"),
            Map.entry("POST /wallets/{id}/transfers", "createTransfer"),
            Map.entry("GET /wallets/{id}/transfers/{transferId}", "getWalletTransfer"),
            Map.entry("POST /wallets/{id}/transfers/{transferId}/cancel", "cancelTransfer"),
            Map.entry("POST /wallets/{id}/transfers/{transferId}/fee", "raiseFee"),
            Map.entry("GET /webhooks", "listWebhooks"),
            Map.entry("POST /webhooks", "createWebhook"),
            Map.entry("DELETE /webhooks/{webhookId}", "deleteWebhook"),
            Map.entry("GET /webhooks/{webhookId}/deliveries", "listDeliveries"),
            Map.entry("POST /webhooks/{webhookId}/retry", "retryDeliveries"),
            Map.entry("POST /webhooks/{webhookId}/test", "testWebhook"));

    public WalletOperations() {
        super(NAMES);
    }
}
