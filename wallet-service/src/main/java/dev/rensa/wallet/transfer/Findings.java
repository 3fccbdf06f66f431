package dev.rensa.wallet.transfer;

import dev.rensa.protocol.transaction.Transaction;
import java.util.List;

/**
 * What new blocks show that the database has lost or never knew. It is stored in the same commit as these blocks.
 *
 * @param unknown transactions of paying accounts that belong to no transfer
 * @param refunds transactions with refunds, whoever sent them
 */
public record Findings(List<Transaction> unknown, List<Transaction> refunds, List<Divergence> divergences) {

    public static final Findings NONE = new Findings(List.of(), List.of(), List.of());
}
