package dev.rensa.explorer.api.view;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The history on an account's page, newest first.
 *
 * @param next where the following page begins; null on the last one
 */
public record AccountEntries(List<Line> lines, @Nullable String next) {

    /**
     * An entry, or a transaction that names the account and moves nothing of it, such as a freeze. One of both is null.
     *
     * @param key is unique on its page, and stays the same when the page is refreshed
     * @param height null for an expiry at the end of a day
     */
    public record Line(
            String key,
            long timeMillis,
            @Nullable Long height,
            @Nullable String transactionId,
            @Nullable Change change,
            @Nullable TransactionInfo transaction) {}

    /**
     * An entry. Its amounts are signed, in mon or in units of the asset.
     *
     * @param kind as people see it
     * @param net what the account has gained or lost
     * @param held the change of what it has on hold
     */
    public record Change(
            String kind,
            long net,
            long held,
            String symbol,
            int decimals,
            @Nullable String counterparty,
            String memo,
            @Nullable String hold) {}
}
