package dev.rensa.explorer.web;

import io.quarkus.qute.i18n.Message;
import io.quarkus.qute.i18n.MessageBundle;

/** The texts about what became of a transaction; Japanese in {@code messages/fate_ja.properties}. */
@MessageBundle("fate")
public interface TransactionTexts {

    @Message("This payment was undone")
    String undone();

    @Message("undone")
    String undoneChip();

    @Message("Its block was abandoned for a branch with more work. The recipient does not have the coins.")
    String undoneHelp();

    @Message("This payment was dropped")
    String dropped();

    @Message("dropped")
    String droppedChip();

    @Message("It left the mempools before a block included it.")
    String droppedHelp();

    @Message("Replaced by")
    String replacedBy();

    @Message("It is in a block.")
    String inBlock();

    @Message("It is waiting for a block.")
    String waits();

    @Message("Position in the queue: {position}. Expected wait in blocks: {blocks}.")
    String position(int position, long blocks);

    @Message("An earlier transaction of the sender is missing.")
    String nonceGap();

    @Message("The sender’s balance is too low.")
    String noFunds();

    @Message("Another transaction in the chain has used its nonce.")
    String nonceUsed();

    @Message("Another transaction with the same nonce replaced it.")
    String replaced();

    @Message("It has expired.")
    String expired();

    @Message("Its fee is too low.")
    String lowFee();

    @Message("The mempool has no room for it.")
    String noRoom();

    @Message("This node does not know it.")
    String unknown();

    @Message("This node rejected it.")
    String refused();
}
