package dev.rensa.wallet.web;

import io.quarkus.qute.i18n.Message;
import io.quarkus.qute.i18n.MessageBundle;

/**
 * General texts of the page. The script replaces %1 and %2 with values.
 * Japanese is in {@code messages/msg_ja.properties}.
 */
@MessageBundle
public interface Texts {

    @Message("Rensa wallet")
    String title();

    @Message("Theme")
    String theme();

    @Message("System")
    String themeSystem();

    @Message("Light")
    String themeLight();

    @Message("Dark")
    String themeDark();

    @Message("Pages")
    String navigation();

    @Message("Skip to content")
    String skip();

    @Message("Wallets")
    String wallets();

    @Message("Approvals")
    String approvals();

    @Message("Address book")
    String contacts();

    @Message("Vault")
    String vault();

    @Message("This page needs JavaScript. The wallet's API is described at /q/openapi.")
    String noScript();

    @Message("The wallet does not respond, so this page may be out of date. It reconnects automatically.")
    String noticeSilent();

    @Message("No node is available. You can see balances and send again as soon as a node responds.")
    String noticeNodes();

    @Message("The vault is locked: you cannot send payments or create wallets.")
    String noticeLocked();

    @Message("Unlock")
    String unlock();

    @Message("This tab uses an API key.")
    String keyInUse();

    @Message("Sign out")
    String forgetKey();

    @Message("API reference:")
    String apiAt();

    @Message("Loading …")
    String loading();

    @Message("Something went wrong")
    String problemTitle();

    @Message("Back to wallets")
    String toWallets();

    @Message("Show more")
    String more();

    @Message("Show older")
    String older();

    @Message("Back")
    String back();

    @Message("Save")
    String save();

    @Message("Remove")
    String remove();

    @Message("Name")
    String name();

    @Message("Note")
    String note();

    @Message("(optional)")
    String optional();

    @Message("Address")
    String address();

    @Message("Balance")
    String balance();

    @Message("Amount")
    String amount();

    @Message("Fee")
    String fee();

    @Message("Memo")
    String memo();

    @Message("To")
    String to();

    @Message("From")
    String from();

    @Message("Time")
    String time();

    @Message("State")
    String state();

    @Message("Description")
    String cause();

    @Message("Copied.")
    String copied();

    @Message("Saved.")
    String saved();

    @Message("The browser did not allow copying: select the address and copy it by hand.")
    String notCopied();

    @Message("Enter your API key")
    String keyTitle();

    @Message("This wallet requires an API key. Ask an administrator for one.")
    String keyHelp();

    @Message("API key")
    String apiKey();

    @Message("The key stays in this tab until you close it. It never appears in a URL.")
    String keyHint();

    @Message("Open the wallet")
    String openWallet();

    @Message("Enter a key first.")
    String keyMissing();

    @Message("The key was removed from this tab.")
    String keyForgotten();

    @Message("New wallet")
    String newWallet();

    @Message("Watch-only")
    String watchOnly();

    @Message("Balance unavailable")
    String unknownBalance();

    @Message("%1 available after pending payments")
    String pendingBalance();

    @Message("Nodes")
    String nodes();

    @Message("(%1 of %2 available)")
    String nodesUsable();

    @Message("in use")
    String nodeUsable();

    @Message("block %1")
    String nodeHeight();

    @Message("%1 · block %2")
    String networkIs();

    @Message("Not connected to a network")
    String networkUnknown();

    @Message("Add an account")
    String addAccount();

    @Message("Account added.")
    String accountAdded();

    @Message("Limits")
    String policy();

    @Message("Limits are in coins and include fees. An empty field means no limit.")
    String policyHelp();

    @Message("Limit per payment")
    String policyTransfer();

    @Message("Limit per 24 hours")
    String policyDay();

    @Message("Require approval above")
    String policyApproval();

    @Message("Allowed recipients")
    String policyRecipients();

    @Message("One address or name per line. Leave empty to allow all recipients.")
    String policyRecipientsHint();

    @Message("no limit")
    String noLimit();

    @Message("No contacts yet. Save an address to pay it by name.")
    String noContacts();

    @Message("Add a contact")
    String addContact();

    @Message("Remove %1 from the address book?")
    String removeAsk();

    @Message("Enter a name.")
    String nameMissing();

    @Message("unlocked")
    String vaultOpen();

    @Message("locked")
    String vaultLocked();

    @Message("Keys can be used. Lock the vault when nobody needs to send.")
    String vaultOpenHelp();

    @Message("The keys were removed from memory. Unlock the vault to send and to create wallets. Unsigned payments"
            + " wait until then.")
    String vaultLockedHelp();

    @Message("It locks automatically at %1.")
    String vaultUntil();

    @Message("Unlock for")
    String unlockFor();

    @Message("10 minutes")
    String minutes10();

    @Message("1 hour")
    String hour1();

    @Message("8 hours")
    String hours8();

    @Message("until it is locked")
    String untilLocked();

    @Message("Lock now")
    String lockNow();

    @Message("Enter the passphrase.")
    String passphraseMissing();

    @Message("Details:")
    String originalWords();

    @Message("This page does not exist.")
    String problemPage();

    @Message("Explorer")
    String explorer();

    @Message("View in explorer")
    String viewInExplorer();

    @Message("Faucet")
    String faucet();

    @Message("lagging")
    String nodeLagging();

    @Message("on another branch")
    String nodeOtherBranch();

    @Message("on another network")
    String nodeOtherNetwork();

    @Message("duplicate")
    String nodeDuplicate();

    @Message("not responding")
    String nodeUnreachable();
}
