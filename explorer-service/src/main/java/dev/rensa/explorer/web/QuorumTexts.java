package dev.rensa.explorer.web;

import io.quarkus.qute.i18n.Message;
import io.quarkus.qute.i18n.MessageBundle;

/** The words of networks with validators; Japanese in {@code messages/quorum_ja.properties}. */
@MessageBundle("quorum")
public interface QuorumTexts {

    @Message("{#if count == 1}The node answers; blocks are final{#else}{count} nodes agree; blocks are final{/if}")
    String agreement(int count);

    @Message("No block becomes final")
    String standstill();

    @Message("The nodes have {count} different ledgers")
    String contradiction(int count);

    @Message("Final blocks contradict each other. This happens only if too many validators are malicious. Stop"
            + " accepting payments, and see who signed contradicting votes:")
    String contradictionHelp();

    @Message("Newest final block on every node:")
    String lastCommon();

    @Message("{#if depth == 1}The newest block is{#else}The newest {depth} blocks are{/if} not on every node yet.")
    String depth(long depth);

    @Message("final")
    String isFinal();

    @Message("Final after")
    String latency();

    @Message("Each box is a final block. Flags mark each node’s newest block.")
    String treeHelp();

    @Message("No transaction is in a block yet.")
    String noTransactionsYet();

    @Message("Role")
    String role();

    @Message("validator")
    String validator();

    @Message("follower")
    String follower();

    @Message("waiting for a block")
    String pending();

    @Message("Rewards for blocks")
    String rewards();

    @Message("Reward for")
    String rewardFor();

    @Message("In a block")
    String within();

    @Message("First in line")
    String firstInLine();

    @Message("Proposed by")
    String proposer();

    @Message("Votes")
    String votes();

    @Message("It became final together with a later block.")
    String votesUnknown();

    @Message("Skipped before it")
    String missedBefore();

    @Message("nobody")
    String nobody();

    @Message("Slot")
    String slot();

    @Message("final in slot {slot}")
    String finalInSlot(long slot);

    @Message("Proposer wants to add or remove")
    String wish();

    @Message("Proof")
    String proof();

    @Message("Download the receipt")
    String receipt();

    @Message("It proves offline that this payment is final.")
    String receiptHelp();

    @Message("Validators")
    String validators();

    @Message("They take turns in proposing blocks, and make them final by their votes.")
    String validatorsHelp();

    @Message("Must agree")
    String mustAgree();

    @Message("May be offline")
    String mayBeOffline();

    @Message("May be malicious")
    String mayBeMalicious();

    @Message("What nodes report")
    String problems();

    @Message("Participation in the newest {#if blocks == 1}block{#else}{blocks} blocks{/if}")
    String participation(int blocks);

    @Message("Validator")
    String name();

    @Message("Connection")
    String connection();

    @Message("connected")
    String connected();

    @Message("connected to {some} of {all} nodes")
    String connectedToSome(int some, int all);

    @Message("not connected")
    String notConnected();

    @Message("Proposed")
    String proposed();

    @Message("Missed")
    String missed();

    @Message("Voted")
    String voted();

    @Message("Wants to change")
    String ballot();

    @Message("add")
    String add();

    @Message("remove")
    String remove();

    @Message("Missed counts skipped turns. Voted counts blocks for which the vote was among the first that sufficed, so"
            + " a distant validator has fewer. A change takes effect when {quorum} validators want it.")
    String participationHelp(int quorum);

    @Message("Contradicting votes")
    String evidence();

    @Message("No validator has signed votes that contradict each other.")
    String noEvidence();

    @Message("This validator signed two votes that exclude each other. An honest one never does: its machine is"
            + " compromised, or two processes use the same node key.")
    String evidenceMeaning();

    @Message("{#if tolerated == 0}This network tolerates no malicious validator: compare balances with the other"
            + " operators.{#else}Payments stay safe while at most {tolerated} of the validators do this.{/if}")
    String evidenceRisk(int tolerated);

    @Message("Stop this node and look for a copy of its key, such as a restored backup or a cloned volume. Let the"
            + " other validators remove it by this call to each of them. It may return with a new key.")
    String evidenceDeed();

    @Message("Vote")
    String vote();

    @Message("for a block")
    String voteNotarize();

    @Message("to skip the slot")
    String voteSkip();

    @Message("to make a block final")
    String voteFinalize();

    @Message("Reported by")
    String reportedBy();

    @Message("Receipts")
    String receipts();

    @Message("Verify a receipt")
    String verify();

    @Message("A receipt proves that a payment is final. This page checks it in your browser and sends it to nobody.")
    String verifyHelp();

    @Message("Enable JavaScript to check a receipt.")
    String verifyNeedsScript();

    @Message("Receipt")
    String chooseReceipt();

    @Message("Choose the file, or drop it here.")
    String chooseReceiptHelp();

    @Message("Genesis document (optional)")
    String chooseGenesis();

    @Message("Without one, the receipt is checked against the network of this explorer.")
    String chooseGenesisHelp();

    @Message("Trusted epoch id or block hash (optional)")
    String anchor();

    @Message("Take it from a node that you trust. Without it, the keys of former validators are trusted, too.")
    String anchorHelp();

    @Message("Signed in epoch")
    String signedInEpoch();

    @Message("It is not signed in the trusted epoch or a later one. For an older payment, enter the hash of its block.")
    String invalidAnchor();

    @Message("The receipt is valid")
    String valid();

    @Message("The validators below have signed that this payment is final.")
    String validHelp();

    @Message("The receipt is invalid")
    String invalid();

    @Message("This is not a receipt as nodes write it. Its content was changed, or it is another file.")
    String invalidForm();

    @Message("The receipt and the genesis document belong to different networks.")
    String invalidNetwork();

    @Message("Blocks of this network are mined and never final, so it has no receipts.")
    String invalidMined();

    @Message("The sender did not sign this payment.")
    String invalidSignature();

    @Message("The block does not hold this payment.")
    String invalidPath();

    @Message("Its blocks do not follow each other.")
    String invalidHeaders();

    @Message("One of its blocks cannot have changed the validators.")
    String invalidChange();

    @Message("Too few validators signed that the block is final.")
    String invalidVotes();

    @Message("The receipt could not be checked")
    String undecided();

    @Message("The genesis document cannot be read. Choose the file that the nodes of the network were started with.")
    String undecidedGenesis();

    @Message("Could not load the genesis document from this explorer. Try again, or choose a genesis document.")
    String undecidedUnreachable();
}
