package dev.rensa.explorer.api.query;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Transaction;
import java.util.stream.Stream;

/** Names what holds change in an account, as the rows of statements and tables do. */
final class HoldChanges {

    private HoldChanges() {}

    /**
     * One change.
     *
     * @param kind {@code hold}, {@code take}, {@code release} or {@code price}, as in the wallet's statements
     * @param amount signed
     */
    record Row(String kind, HoldTerms terms, PublicKey other, Day lastDay, long amount) {}

    static Stream<HoldOperation> operationsOf(Transaction transaction) {
        return transaction instanceof AssetTransaction it
                ? it.operations().stream()
                        .filter(HoldOperation.class::isInstance)
                        .map(HoldOperation.class::cast)
                : Stream.empty();
    }

    /** @param asset {@link AssetId#ZERO} for coins */
    static Stream<Row> of(HoldOperation operation, PublicKey account, AssetId asset) {
        HoldTerms terms = operation.terms();
        PublicKey other = account.equals(terms.payer()) ? terms.payee() : terms.payer();
        return operation.changes().stream()
                .filter(it -> it.account().equals(account) && it.leg().asset().equals(asset))
                .map(it -> new Row(kind(it.cause()), terms, other, it.leg().lastDay(), it.amount()));
    }

    private static String kind(HoldOperation.Cause cause) {
        return switch (cause) {
            case HELD -> "hold";
            case TAKEN -> "take";
            case RETURNED -> "release";
            case PRICE -> "price";
        };
    }
}
