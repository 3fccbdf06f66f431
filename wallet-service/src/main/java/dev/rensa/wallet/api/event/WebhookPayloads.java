package dev.rensa.wallet.api.event;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.wallet.transfer.Notice;
import java.time.Instant;
import java.util.Map;

/** The JSON that the wallet sends to a webhook. */
public final class WebhookPayloads {

    private static final String TEST = "webhook.test";
    private static final String GAP = "gap";

    private final EventPresenter presenter;
    private final ObjectMapper json;

    public WebhookPayloads(EventPresenter presenter, ObjectMapper json) {
        this.presenter = presenter;
        this.json = json;
    }

    /** The body of a step. */
    public byte[] of(Notice notice) {
        EventViews.WalletEvent step = presenter.step(notice);
        return write(
                new Message(step.type(), Instant.ofEpochMilli(step.atMillis()).toString(), step));
    }

    public byte[] test(long nowMillis) {
        return write(new Message(TEST, Instant.ofEpochMilli(nowMillis).toString(), Map.of()));
    }

    /** Says that the receiver may have missed events, or may have some that the wallet has forgotten. */
    public byte[] gap(long nowMillis) {
        return write(new Message(GAP, Instant.ofEpochMilli(nowMillis).toString(), Map.of()));
    }

    private byte[] write(Message message) {
        try {
            return json.writeValueAsBytes(message);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("could not serialise a webhook message", e);
        }
    }

    private record Message(String type, String timestamp, Object data) {}
}
