package dev.rensa.client.event;

import dev.rensa.client.error.RensaException;

/** A request does not come from the wallet, or is too old. Answer it with status 400 and do nothing else. */
public final class InvalidWebhookException extends RensaException {
    private static final long serialVersionUID = 1;

    InvalidWebhookException(String reason) {
        super("the webhook request is not valid: " + reason, null);
    }
}
