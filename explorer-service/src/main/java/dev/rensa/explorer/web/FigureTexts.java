package dev.rensa.explorer.web;

import io.quarkus.qute.i18n.Message;
import io.quarkus.qute.i18n.MessageBundle;

/** The words of the mempool, the miners and the charts; Japanese in {@code messages/fig_ja.properties}. */
@MessageBundle("fig")
public interface FigureTexts {

    @Message("The next block")
    String nextBlock();

    @Message("{#if pending == 1}1 transaction is{#else}{pending} transactions are{/if} ready. The block will use "
            + "{bytes} of {capacity} ({share}).")
    String nextBlockText(int pending, String bytes, String capacity, String share);

    @Message("{queued} more {#if queued == 1}is{#else}are{/if} waiting for an earlier transaction of the same "
            + "sender.")
    String queuedText(int queued);

    @Message("Mempool of")
    String mempoolOf();

    @Message("Recommended fees")
    String whatToPay();

    @Message("To be mined")
    String minedWithin();

    @Message("{#if blocks == 1}in the next block{#else}within {blocks} blocks{/if}")
    String blocksFromNow(int blocks);

    @Message("Fee of a transfer")
    String transferFee();

    @Message("Every node’s mempool")
    String everyMempool();

    @Message("First in line")
    String firstInLine();

    @Message("No transaction is waiting. New ones appear here automatically.")
    String nothingWaits();

    @Message("in the next block")
    String inNextBlock();

    @Message("{#if count == 0}No block has been mined yet{#else if count == 1}Miner of the last block{#else}Miners"
            + " of the last {count.grouped} blocks{/if}")
    String minersTitle(int count);

    @Message("Share of the mined blocks")
    String minersCaption();

    @Message("Share")
    String share();

    @Message("Rewards")
    String rewards();

    @Message("Last block")
    String lastBlock();

    @Message("Newest blocks:")
    String howFarBack();

    @Message("Blocks {from} to {to}")
    String chartsTitle(String from, String to);

    @Message("Block interval")
    String interval();

    @Message("Payments per second")
    String transfersPerSecond();

    @Message("Hashes per block")
    String difficulty();

    @Message("Fees")
    String fees();

    @Message("Abandoned blocks")
    String forkRate();

    @Message("Propagation (median)")
    String propagation();

    @Message("Chart data")
    String asTable();
}
