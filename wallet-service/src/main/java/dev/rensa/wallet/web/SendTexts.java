package dev.rensa.wallet.web;

import io.quarkus.qute.i18n.Message;
import io.quarkus.qute.i18n.MessageBundle;

/**
 * Texts of the form that sends a payment.
 * Japanese is in {@code messages/snd_ja.properties}.
 */
@MessageBundle("snd")
public interface SendTexts {

    @Message("The result of a payment is unknown.")
    String unfinishedTitle();

    @Message("The wallet did not respond. It is safe to retry: nothing is paid twice.")
    String unfinishedHelp();

    @Message("Retry")
    String askAgain();

    @Message("From account")
    String fromAccount();

    @Message("Available: %1")
    String available();

    @Message("Recipient")
    String recipient();

    @Message("An address, a contact, or one of your wallets.")
    String recipientHint();

    @Message("Enter an address.")
    String recipientMissing();

    @Message("Enter an amount.")
    String amountMissing();

    @Message("This is not an amount: write it as 1234.5, with at most 8 decimals.")
    String amountWrong();

    @Message("This can mean thousands or decimals. Write it like 1000 or like 1.0.")
    String amountEither();

    @Message("The amount must be above zero.")
    String amountNone();

    @Message("The total with fees is more than the account has: %1.")
    String amountTooMuch();

    @Message("Fast")
    String urgencyNext();

    @Message("Standard")
    String urgencySoon();

    @Message("Economy")
    String urgencyRelaxed();

    @Message("Custom")
    String urgencyOwn();

    @Message("Fee in coins")
    String ownFee();

    @Message("The memo is public and permanent. Up to 256 bytes.")
    String memoHint();

    @Message("The memo has %1 bytes. The limit is 256.")
    String memoLong();

    @Message("Review")
    String review();

    @Message("Send this payment?")
    String confirmTitle();

    @Message("Check the whole address. You cannot reverse a payment.")
    String confirmHelp();

    @Message("Send now")
    String sendNow();

    @Message("Payment accepted.")
    String accepted();

    @Message("The payment needs approval by another person.")
    String nowWaits();

    @Message("The wallet did not respond. Check that it is running, then try again.")
    String noAnswer();

    @Message("A watch-only wallet has no keys and cannot send.")
    String watchCannotSend();

    @Message("The address is not valid on this network. Check it for typos.")
    String recipientInvalid();

    @Message("No contact or wallet has this name.")
    String recipientUnknown();

    @Message("Several addresses have this name. Use the address instead.")
    String recipientAmbiguous();

    @Message("Send all")
    String sendAll();

    @Message("Speed")
    String speed();

    @Message("Total")
    String total();

    @Message("Estimated time")
    String estimatedTime();

    @Message("about %1")
    String timeAbout();

    @Message("more than %1")
    String timeOver();

    @Message("after another person approves")
    String afterApproval();
}
