package dev.rensa.wallet.web;

import io.quarkus.qute.i18n.Message;
import io.quarkus.qute.i18n.MessageBundle;

/**
 * Texts about payments and approvals.
 * Japanese is in {@code messages/pay_ja.properties}.
 */
@MessageBundle("pay")
public interface PaymentTexts {

    @Message("Send")
    String send();

    @Message("Receive")
    String receive();

    @Message("Settings")
    String settings();

    @Message("Accounts")
    String accounts();

    @Message("Account %1")
    String accountNumber();

    @Message("Awaiting approval")
    String awaitingApproval();

    @Message("Payments")
    String history();

    @Message("No payments yet. Sent and received payments appear here.")
    String historyEmpty();

    @Message("All")
    String historyAll();

    @Message("Received")
    String historyReceived();

    @Message("Sent")
    String historySent();

    @Message("mining reward")
    String reward();

    @Message("from %1")
    String fromWhom();

    @Message("to %1")
    String toWhom();

    @Message("undone")
    String stateOrphaned();

    @Message("Received payment")
    String received();

    @Message("This payment was undone because its block was abandoned. It counts again if another block includes "
            + "it.")
    String orphanedHelp();

    @Message("The payment is final after %1 confirmations. Until then it can be undone.")
    String notFinalHelp();

    @Message("Block time")
    String blockTime();

    @Message("Searching older blocks for payments: %1 of %2.")
    String searching();

    @Message("Search for older payments")
    String searchOlder();

    @Message("Searches all blocks in the background for payments from before an account was added.")
    String searchHelp();

    @Message("Search started.")
    String searchBegun();

    @Message("Get 10 test coins")
    String faucetGet();

    @Message("10 coins are on their way.")
    String faucetComing();

    @Message("accepted")
    String stateRequested();

    @Message("nonce assigned")
    String stateReserved();

    @Message("signed")
    String stateSigned();

    @Message("pending")
    String stateSubmitted();

    @Message("mined")
    String stateMined();

    @Message("mined, %1 of %2")
    String stateMinedDepth();

    @Message("final")
    String stateFinal();

    @Message("failed")
    String stateFailed();

    @Message("replaced")
    String stateReplaced();

    @Message("expired")
    String stateExpired();

    @Message("being cancelled")
    String stateCancelling();

    @Message("needs approval")
    String stateAwaiting();

    @Message("Give this address to the sender, or let them scan the code.")
    String receiveHelp();

    @Message("To account")
    String toAccount();

    @Message("The address as a QR code")
    String qrAlt();

    @Message("Copy the address")
    String copyAddress();

    @Message("Payment")
    String transfer();

    @Message("Progress")
    String steps();

    @Message("accepted")
    String stepRequested();

    @Message("nonce assigned")
    String stepReserved();

    @Message("signed")
    String stepSigned();

    @Message("sent to nodes")
    String stepSubmitted();

    @Message("in a block")
    String stepMined();

    @Message("final")
    String stepFinal();

    @Message("History")
    String audit();

    @Message("Confirmations")
    String confirmations();

    @Message("%1 of %2")
    String confirmationsOf();

    @Message("Block")
    String inBlock();

    @Message("Transaction")
    String transactionId();

    @Message("Nonce")
    String nonce();

    @Message("Valid until block")
    String validUntil();

    @Message("no limit")
    String always();

    @Message("Requested")
    String asked();

    @Message("Raise the fee")
    String raiseFee();

    @Message("A higher fee gets the payment mined sooner. The new fee must be at least 10% higher. You pay only "
            + "one of the two fees.")
    String raiseFeeHelp();

    @Message("New fee in coins")
    String newFee();

    @Message("Fee raised.")
    String feeRaised();

    @Message("Cancel payment")
    String cancelTransfer();

    @Message("Cancel this payment?")
    String cancelAsk();

    @Message("The wallet tries to replace it with a payment to yourself, which costs a fee. The original payment "
            + "may still be mined first.")
    String cancelHelp();

    @Message("Cancellation requested.")
    String cancelled();

    @Message("Payments above a wallet's approval limit wait here for a second person.")
    String approvalsHelp();

    @Message("No payments need approval.")
    String noApprovals();

    @Message("Requested by")
    String askedBy();

    @Message("This payment is approved but could not be sent. Approve it again to retry.")
    String approvedNotMade();

    @Message("This request comes from a backup. The original wallet may have paid it since. Check the account's "
            + "payments before you approve it.")
    String approvalRestored();

    @Message("Approve")
    String approve();

    @Message("Refuse")
    String refuse();

    @Message("Approve this payment?")
    String approveAsk();

    @Message("Refuse this payment?")
    String refuseAsk();

    @Message("%1 to %2")
    String decisionHelp();

    @Message("%1 to %2. I have checked that the original wallet has not paid it.")
    String restoredDecisionHelp();

    @Message("Approved: the payment is under way.")
    String approved();

    @Message("Refused.")
    String refused();

    @Message("Former chain")
    String stateFormerChain();

    @Message("The network was reset. The current chain does not contain this payment.")
    String formerChainHelp();

    @Message("Permit payments to everybody?")
    String policyOpenAsk();

    @Message("The list of recipients is empty. Without it this wallet can pay any address.")
    String policyOpenHelp();

    @Message("Permit everybody")
    String policyOpen();

    @Message("no longer pending")
    String stateDropped();

    @Message("The payment is final after %1 confirmation. Until then it can be undone.")
    String notFinalHelpOne();

    @Message("+%1 on the way")
    String incoming();

    @Message("At least %1 on the way")
    String incomingAtLeast();

    @Message("This payment is not in a block. Do not rely on it until it is final.")
    String incomingHelp();

    @Message("fills a nonce gap")
    String gapFiller();

    @Message("Technical details")
    String technicalDetails();

    @Message("The wallet accepted the request.")
    String eventRequested();

    @Message("The payment got the account's next nonce.")
    String eventReserved();

    @Message("The wallet signed the transaction.")
    String eventSigned();

    @Message("The network received the transaction.")
    String eventSubmitted();

    @Message("A block included the transaction.")
    String eventMined();

    @Message("The payment has enough confirmations.")
    String eventFinal();

    @Message("The block was abandoned, so the payment was undone.")
    String eventUndone();

    @Message("A higher fee or a cancellation was requested.")
    String eventChanged();

    @Message("The status was updated.")
    String eventUpdated();

    @Message("The payment ended without being paid.")
    String eventUnpaid();

    @Message("You")
    String you();

    @Message("You cannot approve your own request. Another person must sign in with the approver role.")
    String ownRequest();

    @Message("Approvals need a second person, but nobody else has an API key that can approve.")
    String noApprover();

    @Message("Add an approver")
    String addApprover();

    @Message("Withdraw")
    String withdraw();

    @Message("Withdraw this request?")
    String withdrawAsk();

    @Message("Request withdrawn.")
    String withdrawn();
}
