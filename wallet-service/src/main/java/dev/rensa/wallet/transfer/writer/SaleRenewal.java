package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.transfer.Order;

/** Updates the sales that a refund names. The order stays the same unless the ledger has lost one of those sales. */
public interface SaleRenewal {

    /** The same order with the present transaction ids of its sales. */
    Order withPresentIds(BlockHash network, Order order);
}
