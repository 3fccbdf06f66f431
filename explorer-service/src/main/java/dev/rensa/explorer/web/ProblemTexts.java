package dev.rensa.explorer.web;

import io.quarkus.qute.i18n.Message;
import io.quarkus.qute.i18n.MessageBundle;

/** The headlines of error pages; Japanese in {@code messages/fault_ja.properties}. */
@MessageBundle("fault")
public interface ProblemTexts {

    @Message("Transaction not found")
    String unknownTransaction();

    @Message("Block not found")
    String unknownBlock();

    @Message("This address is invalid")
    String invalidAddress();

    @Message("Its checksum does not match, so a character is wrong or missing. Copy the address again.")
    String checksum();

    @Message("This network has no validators")
    String noValidators();

    @Message("Page not found")
    String notFound();

    @Message("The request is invalid")
    String invalid();

    @Message("The data is not available yet. This page retries automatically.")
    String unavailable();
}
