package dev.rensa.wallet.web;

import io.quarkus.qute.i18n.Message;
import io.quarkus.qute.i18n.MessageBundle;

/**
 * Texts about API keys, webhooks and backups.
 * Japanese is in {@code messages/adm_ja.properties}.
 */
@MessageBundle("adm")
public interface AdminTexts {

    @Message("Administration")
    String administration();

    @Message("These pages require an administrator's key once API keys exist.")
    String administrationHelp();

    @Message("API keys")
    String keys();

    @Message("Control who can use this wallet and what they can do.")
    String keysHelp();

    @Message("Webhooks")
    String webhooks();

    @Message("Notify your systems of incoming and outgoing payments with signed requests.")
    String webhooksHelp();

    @Message("Backup")
    String backups();

    @Message("Save all data to one encrypted file, or restore it.")
    String backupsHelp();

    @Message("There are no keys, so only this machine has access. Create your own administrator key first. From "
            + "then on every request needs a key, and you can add keys for others, such as an approver.")
    String keysNone();

    @Message("Create key")
    String addKey();

    @Message("Key name")
    String keyName();

    @Message("The audit log shows this name for everything done with the key.")
    String keyNameHint();

    @Message("Role")
    String role();

    @Message("reader: sees wallets, balances and payments")
    String roleReader();

    @Message("spender: reads, and pays within the limits")
    String roleSpender();

    @Message("approver: reads, and approves requests of others")
    String roleApprover();

    @Message("administrator: may do everything")
    String roleAdmin();

    @Message("reader")
    String roleReaderShort();

    @Message("spender")
    String roleSpenderShort();

    @Message("approver")
    String roleApproverShort();

    @Message("administrator")
    String roleAdminShort();

    @Message("Created %1 by %2")
    String keyMade();

    @Message("Revoked %1 by %2")
    String keyRevoked();

    @Message("Revoke")
    String revoke();

    @Message("Revoke the key “%1”?")
    String revokeAsk();

    @Message("The key stops working immediately. You cannot undo this.")
    String revokeHelp();

    @Message("Save this secret now")
    String secretTitle();

    @Message("The key is shown only once. Send it in the header X-Rensa-Api-Key of each request.")
    String secretKeyHelp();

    @Message("This tab uses it from now on.")
    String secretKeyKept();

    @Message("The secret is shown only once. Use it to verify that a request comes from this wallet.")
    String secretHookHelp();

    @Message("Copy")
    String copySecret();

    @Message("I have saved it")
    String secretDone();

    @Message("Add a webhook")
    String addWebhook();

    @Message("No webhooks yet.")
    String noWebhooks();

    @Message("Name")
    String webhookName();

    @Message("URL")
    String webhookUrl();

    @Message("The host must be listed in rensa.wallet.webhooks.allowed-hosts.")
    String webhookUrlHint();

    @Message("Wallet")
    String webhookWallet();

    @Message("All wallets")
    String everyWallet();

    @Message("Events")
    String webhookTypes();

    @Message("received, and final")
    String typeReceivedFinal();

    @Message("received in a block, not yet final")
    String typeReceivedMined();

    @Message("received, then undone")
    String typeReceivedOrphaned();

    @Message("paid, and final")
    String typeSentFinal();

    @Message("not paid: failed, replaced or expired")
    String typeSentUnpaid();

    @Message("every other step of a payment")
    String typeSentSteps();

    @Message("Choose at least one event.")
    String typesMissing();

    @Message("Enter a URL.")
    String urlMissing();

    @Message("everything")
    String everything();

    @Message("Send a test")
    String testWebhook();

    @Message("The test was delivered.")
    String testTaken();

    @Message("The test failed: %1")
    String testFailed();

    @Message("Retry failed deliveries")
    String retryDead();

    @Message("Deliveries to retry: %1")
    String retried();

    @Message("Remove the webhook “%1”?")
    String removeWebhookAsk();

    @Message("Its undelivered events are discarded.")
    String removeWebhookHelp();

    @Message("Waiting: %1")
    String webhookWaiting();

    @Message("Last: %1")
    String webhookLast();

    @Message("delivered")
    String delivered();

    @Message("Create a backup")
    String makeBackup();

    @Message("The file holds keys, payments, settings and logs. Anyone who has the file and its passphrase can "
            + "spend your coins. Store them separately.")
    String makeBackupHelp();

    @Message("Passphrase for the file")
    String backupPassphrase();

    @Message("At least 8 characters. Nobody can open the file without it.")
    String backupPassphraseHint();

    @Message("Repeat the passphrase")
    String backupAgain();

    @Message("The two passphrases differ.")
    String backupDiffers();

    @Message("The passphrase needs at least 8 characters.")
    String backupShort();

    @Message("Download the backup")
    String download();

    @Message("Backup created. Store the file and its passphrase separately.")
    String downloaded();

    @Message("Restore")
    String restoreTitle();

    @Message("You can restore only while there are no wallets here. Stop the original service first: two services "
            + "with the same keys use conflicting nonces.")
    String restoreHelp();

    @Message("Backup file")
    String restoreFile();

    @Message("Choose the file and enter its passphrase.")
    String restoreMissing();

    @Message("Restore backup")
    String restore();

    @Message("Restore this backup?")
    String restoreAsk();

    @Message("All data in the file is imported. Make sure that the original service is stopped.")
    String restoreAskHelp();

    @Message("Backup restored.")
    String restoredTitle();

    @Message("Wallets: %1, payments: %2")
    String restoredCounts();

    @Message("Unsigned payments on hold: %1. They continue when they are found on the chain, or when you release "
            + "them.")
    String restoredHeld();

    @Message("Release them")
    String release();

    @Message("Release the held payments?")
    String releaseAsk();

    @Message("Release them only if the original service is permanently stopped and has not paid them. Otherwise "
            + "they are paid twice.")
    String releaseHelp();

    @Message("Released: %1, still held: %2")
    String released();
}
