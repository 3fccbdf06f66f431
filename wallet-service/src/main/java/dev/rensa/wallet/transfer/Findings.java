package dev.rensa.wallet.transfer;

import dev.rensa.protocol.transaction.Transaction;
import java.util.List;

/**
 * What newly followed blocks reveal about the database. It is written together with them.
 *
 * @param unknown transactions of paying accounts that belong to no transfer
 */
public record Findings(List<Transaction> unknown, List<Divergence> divergences) {

    public static final Findings NONE = new Findings(List.of(), List.of());
}
