package dev.rensa.wallet.api.payment;

import dev.rensa.service.books.BookPeriod;
import org.jspecify.annotations.Nullable;

/** The parameters that all lists of payments have, as the client wrote them. */
public record ListQuery(
        @Nullable String asset,
        @Nullable String memo,
        @Nullable String state,
        @Nullable String counterparty,
        BookPeriod period,
        @Nullable String before,
        int limit) {}
