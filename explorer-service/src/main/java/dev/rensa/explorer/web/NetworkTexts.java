package dev.rensa.explorer.web;

import io.quarkus.qute.i18n.Message;
import io.quarkus.qute.i18n.MessageBundle;

/** The words of the network map, the tree and the passport; Japanese in {@code messages/net_ja.properties}. */
@MessageBundle("net")
public interface NetworkTexts {

    @Message("Block interval")
    String interval();

    @Message("Payments per second")
    String perSecond();

    @Message("Propagation (median)")
    String propagation();

    @Message("Abandoned blocks")
    String abandoned();

    @Message("Nodes answering")
    String nodesAnswering();

    @Message("The explorer cannot read the status of this node. Details:")
    String nodeTrouble();

    @Message("Nodes and links")
    String mapTitle();

    @Message("Map of the nodes and their links")
    String mapLabel();

    @Message("Large dots are blocks, small dots are payments.")
    String mapHelp();

    @Message("The map needs JavaScript.")
    String mapNeedsScript();

    @Message("Replay")
    String wholeTree();

    @Message("Clock offset")
    String clock();

    @Message("Replay")
    String replay();

    @Message("Play")
    String play();

    @Message("Pause")
    String pause();

    @Message("Moment")
    String moment();

    @Message("Speed")
    String speed();

    @Message("Live")
    String live();

    @Message("The history is too long to replay completely. The replay starts at")
    String replayLimited();

    @Message("Each box is a block, with the nodes whose tip it is. Each branch has a colour. Abandoned blocks are "
            + "grey.")
    String treeHelp();

    @Message("%name switched to another branch. Abandoned blocks: %depth.")
    String changeText();

    @Message("Reorganisations")
    String reorganisations();

    @Message("No node has switched to another branch yet.")
    String noReorganisations();

    @Message("Depth")
    String depth();

    @Message("Old tip")
    String left();

    @Message("New tip")
    String joined();

    @Message("Last common")
    String fork();

    @Message("Returned tx")
    String returned();

    @Message("History on each node")
    String passport();

    @Message("Timeline of this transaction on each node. The list below has the same data.")
    String passportLabel();

    @Message("The explorer has no history of this transaction. It keeps only recent events.")
    String noPassport();

    @Message("Received after")
    String heardAfter();

    @Message("Current state on each node")
    String explanations();

    @Message("Bytes and signature")
    String details();

    @Message("accepted")
    String stampPending();

    @Message("queued")
    String stampQueued();

    @Message("mined")
    String stampMined();

    @Message("block abandoned")
    String stampReturned();

    @Message("replaced")
    String stampReplaced();

    @Message("expired")
    String stampExpired();

    @Message("evicted")
    String stampEvicted();

    @Message("Whole history as CSV")
    String csv();

    @Message("out")
    String outgoing();

    @Message("in")
    String incoming();

    @Message("Balance")
    String balanceTitle();

    @Message("Balance as a table")
    String balanceTable();

    @Message("History")
    String history();

    @Message("reward")
    String rewarded();

    @Message("to itself")
    String toItself();

    @Message("Lab")
    String lab();

    @Message("{#if count == 0}empty{#else if count == 1}1 payment{#else if count < 1000}{count} "
            + "payments{#else}{count.grouped} tx{/if}")
    String payments(int count);

    @Message("{count.grouped} waiting")
    String waitingCount(int count);

    @Message("Next block")
    String nextBlock();

    @Message("Genesis")
    String genesis();

    @Message("abandoned")
    String abandonedBlock();

    @Message("Generate traffic")
    String generate();

    @Message("Stop traffic")
    String stopTraffic();

    @Message("Break the network")
    String breakIt();
}
