package dev.rensa.explorer.web;

import io.quarkus.qute.i18n.Message;
import io.quarkus.qute.i18n.MessageBundle;

/** Every word on the pages, in English here and in Japanese in {@code messages/msg_ja.properties}. */
@MessageBundle
public interface Texts {

    @Message("Rensa explorer")
    String title();

    @Message("Network")
    String network();

    @Message("Tree")
    String tree();

    @Message("Mempool")
    String waiting();

    @Message("Miners")
    String miners();

    @Message("Charts")
    String charts();

    @Message("Pages")
    String navigation();

    @Message("Theme")
    String theme();

    @Message("System theme")
    String themeSystem();

    @Message("Light")
    String themeLight();

    @Message("Dark")
    String themeDark();

    @Message("The connection to the explorer is lost. This page reconnects automatically.")
    String connectionLost();

    @Message("Copy")
    String copy();

    @Message("Copied")
    String copied();

    @Message("Blocks")
    String blocks();

    @Message("Search")
    String search();

    @Message("Block, transaction, address, name")
    String searchHint();

    @Message("Skip to the content")
    String skip();

    @Message("{#if count == 1}1 node answers{#else}{count} nodes agree{/if}")
    String agreementOne(int count);

    @Message("Some nodes are catching up")
    String agreementLagging();

    @Message("The nodes are split over {count} chains")
    String agreementSplit(int count);

    @Message("No node can be reached")
    String agreementNone();

    @Message("{#if depth == 1}The last block of the best chain is{#else}The last {depth} blocks of the best chain "
            + "are{/if} not on every node.")
    String agreementDepth(long depth);

    @Message("Last common block:")
    String lastCommon();

    @Message("The last common block is older than the explorer’s records.")
    String lastCommonUnknown();

    @Message("Started")
    String since();

    @Message("Start a network with <code>./rensa up</code>, or set <code>rensa.explorer.nodes</code> to the "
            + "addresses of its nodes. This page updates when a node answers.")
    String noNodeHelp();

    @Message("Nodes")
    String nodes();

    @Message("Height")
    String height();

    @Message("Work")
    String work();

    @Message("work")
    String inWork();

    @Message("Peers")
    String peers();

    @Message("Mempool")
    String mempool();

    @Message("Mining")
    String mining();

    @Message("idle")
    String idle();

    @Message("Version")
    String version();

    @Message("Last seen")
    String lastSeen();

    @Message("Latency")
    String latency();

    @Message("events")
    String followedByEvents();

    @Message("polling")
    String followedByPolling();

    @Message("up to date")
    String stateCurrent();

    @Message("{lag} behind")
    String stateBehind(long lag);

    @Message("another branch")
    String stateStray();

    @Message("unreachable")
    String stateUnreachable();

    @Message("another network")
    String stateStranger();

    @Message("The chain")
    String treeTitle();

    @Message("Colour: the miner. Fill: the payments, on a logarithmic scale. Flags: each node’s newest block.")
    String treeHelp();

    @Message("No block has been seen yet.")
    String treeEmpty();

    @Message("Latest transactions")
    String latestTransactions();

    @Message("No transaction has been mined yet.")
    String noTransactionsYet();

    @Message("Block")
    String block();

    @Message("Transaction")
    String transaction();

    @Message("Account")
    String account();

    @Message("Node")
    String node();

    @Message("Hash")
    String hash();

    @Message("Parent")
    String parent();

    @Message("Time")
    String time();

    @Message("Miner")
    String miner();

    @Message("Reward")
    String reward();

    @Message("Fees")
    String fees();

    @Message("fees")
    String inFees();

    @Message("Fee")
    String fee();

    @Message("Size")
    String size();

    @Message("bytes")
    String bytes();

    @Message("Target")
    String target();

    @Message("Nonce")
    String nonce();

    @Message("Transactions root")
    String transactionsRoot();

    @Message("State root")
    String stateRoot();

    @Message("Confirmations")
    String confirmations();

    @Message("not on the best chain")
    String notCanonical();

    @Message("Transactions")
    String transactions();

    @Message("This block holds no transactions.")
    String noTransactionsInBlock();

    @Message("From")
    String from();

    @Message("To")
    String to();

    @Message("Amount")
    String amount();

    @Message("Memo")
    String memo();

    @Message("Valid until height")
    String validUntil();

    @Message("always")
    String always();

    @Message("Signature")
    String signature();

    @Message("State")
    String state();

    @Message("waiting to be mined")
    String statePending();

    @Message("waiting for an earlier transaction, nonce {nonce}")
    String stateQueued(long nonce);

    @Message("In block")
    String inBlock();

    @Message("Address")
    String address();

    @Message("Balance")
    String balance();

    @Message("Received")
    String received();

    @Message("Sent")
    String sent();

    @Message("Mined")
    String minedRewards();

    @Message("Genesis allocation")
    String allocated();

    @Message("Next nonce")
    String nextNonce();

    @Message("This account has no confirmed activity yet.")
    String accountUntouched();

    @Message("No transactions.")
    String noTransactions();

    @Message("Older")
    String older();

    @Message("Newer")
    String newer();

    @Message("Back")
    String back();

    @Message("Newest")
    String newest();

    @Message("More")
    String more();

    @Message("Results for")
    String resultsFor();

    @Message("Nothing was found. Enter a block height, a name, or the start of a hash or an address.")
    String nothingFound();

    @Message("This page cannot be shown")
    String errorTitle();

    @Message("To the network")
    String backToOverview();

    @Message("The index is catching up: {height} of {target}.")
    String catchingUp(long height, long target);

    @Message("The index stays at {height} of {target}:")
    String indexWaits(long height, long target);

    @Message("This is a private network. Its members decide what its coins are worth.")
    String footer();

    @Message("The API is described at")
    String apiAt();

    @Message("{seconds}s ago")
    String secondsAgo(long seconds);

    @Message("{minutes}m ago")
    String minutesAgo(long minutes);

    @Message("{hours}h ago")
    String hoursAgo(long hours);

    @Message("{days}d ago")
    String daysAgo(long days);

    @Message("just now")
    String justNow();

    @Message("Wallet")
    String wallet();

    @Message("{count} of {total} nodes {#if count == 1}answers{#else}agree{/if}")
    String agreementSome(int count, int total);

    @Message("last block")
    String lastBlock();

    @Message("{#if count == 0}no payments{#else if count == 1}1 payment{#else}{count.grouped} payments{/if} "
            + "waiting")
    String paymentsWaiting(int count);

    @Message("no node is mining")
    String nobodyMines();

    @Message("has not answered since")
    String silentSince();

    @Message("has not answered yet")
    String neverAnswered();

    @Message("{count} nodes do not answer.")
    String silentCount(int count);

    @Message("{count.grouped} {#if count == 1}confirmation{#else}confirmations{/if}")
    String confirmationCount(long count);

    @Message("{count.grouped} {#if count == 1}block{#else}blocks{/if}")
    String blockCount(long count);

    @Message("Pending")
    String pending();

    @Message("Name from your wallet, stored only in this browser")
    String ownName();

    @Message("Forget the names from my wallet")
    String forgetNames();

    @Message("Suggestions")
    String suggestions();

    @Message("Older and newer entries")
    String pagination();
}
