package dev.rensa.wallet.web;

import io.quarkus.qute.i18n.Message;
import io.quarkus.qute.i18n.MessageBundle;

/**
 * Texts for the first steps and for creating a wallet.
 * Japanese is in {@code messages/setup_ja.properties}.
 */
@MessageBundle("setup")
public interface SetupTexts {

    @Message("Create your first wallet")
    String noWallets();

    @Message("A wallet holds your keys and lets you send and receive coins.")
    String noWalletsHelp();

    @Message("Type")
    String kindOfWallet();

    @Message("Create a new wallet")
    String kindFresh();

    @Message("You get a recovery phrase to write down.")
    String kindFreshHelp();

    @Message("Restore from recovery phrase")
    String kindImport();

    @Message("Enter the 12 or 24 words of an existing wallet.")
    String kindImportHelp();

    @Message("Watch-only")
    String kindWatch();

    @Message("Shows the balances of addresses and cannot pay.")
    String kindWatchHelp();

    @Message("Name")
    String walletName();

    @Message("You can change it later.")
    String walletNameHint();

    @Message("Length of the recovery phrase")
    String howManyWords();

    @Message("12 words")
    String words12();

    @Message("24 words")
    String words24();

    @Message("Recovery phrase")
    String yourWords();

    @Message("Enter the words in order, separated by spaces. The wallet stores them encrypted.")
    String yourWordsHint();

    @Message("Extra passphrase")
    String extraPassphrase();

    @Message("Passphrase")
    String passphrase();

    @Message("An optional BIP-39 passphrase. You need both the recovery phrase and this passphrase to restore the "
            + "wallet.")
    String extraPassphraseHint();

    @Message("Addresses")
    String addressesToWatch();

    @Message("One per line, up to 1,000.")
    String addressesToWatchHint();

    @Message("Create wallet")
    String makeWallet();

    @Message("Wallet created.")
    String walletMade();

    @Message("Enter a name.")
    String labelMissing();

    @Message("Enter the recovery phrase.")
    String wordsMissing();

    @Message("Enter at least one address.")
    String addressesMissing();

    @Message("Write down your recovery phrase")
    String wordsTitle();

    @Message("These words are shown only once.")
    String wordsOnce();

    @Message("Anyone who has them can spend your coins. You need them to restore this wallet. Write them on paper,"
            + " in order.")
    String wordsHelp();

    @Message("I have written them down")
    String wordsWritten();

    @Message("Enter these words to confirm your copy.")
    String wordsAsk();

    @Message("Word %1")
    String wordNumber();

    @Message("Check")
    String wordsCheck();

    @Message("Show the words again")
    String wordsAgain();

    @Message("That does not match: look at word %1 again.")
    String wordsWrong();

    @Message("Recovery phrase confirmed. Keep it safe.")
    String wordsDone();

    @Message("Leave without confirming the recovery phrase?")
    String wordsLeave();

    @Message("It will not be shown again. The wallet keeps working, but you need the phrase to restore it.")
    String wordsLeaveHelp();

    @Message("Leave")
    String leave();

    @Message("Try it with test coins")
    String trialTitle();

    @Message("Coins on this development network are free and have no value. They go to a test wallet that needs no"
            + " setup and shows no recovery phrase.")
    String trialHelp();

    @Message("Test wallet")
    String testWallet();

    @Message("Get coins")
    String tourGet();

    @Message("They arrive with the next block.")
    String tourGetHelp();

    @Message("Pay someone")
    String tourPay();

    @Message("Choose a name and an amount.")
    String tourPayHelp();

    @Message("Watch it travel")
    String tourWatch();

    @Message("Follow the payment until it is final.")
    String tourWatchHelp();
}
