package dev.rensa.client.event;

import dev.rensa.client.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.function.Function;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Checks that a request comes from the wallet, as Standard Webhooks 1.0 specifies. Threads may share it. */
public final class WebhookVerifier {

    private static final String PREFIX = "whsec_";
    private static final String MAC = "HmacSHA256";
    private static final Duration TOLERANCE = Duration.ofMinutes(5);

    private final SecretKeySpec key;
    private final Clock clock;

    private WebhookVerifier(SecretKeySpec key, Clock clock) {
        this.key = key;
        this.clock = clock;
    }

    /**
     * A verifier for one webhook.
     *
     * @param secret as the wallet showed it when the webhook was created
     */
    public static WebhookVerifier of(String secret) {
        if (!secret.matches(PREFIX + "[A-Za-z0-9+/]{22,}={0,2}")) {
            throw new IllegalArgumentException("the secret of a webhook is " + PREFIX + " and a base64 text");
        }
        byte[] key = Base64.getDecoder().decode(secret.substring(PREFIX.length()));
        return new WebhookVerifier(new SecretKeySpec(key, MAC), Clock.systemUTC());
    }

    /** A copy that judges the age of requests by another clock. */
    public WebhookVerifier withClock(Clock other) {
        return new WebhookVerifier(key, other);
    }

    /**
     * Verifies a request. The wallet may deliver an event more than once, so process each {@link RensaEvent#id()} once.
     *
     * @param headers returns a header of the request by its name, or null
     * @param body the unchanged bytes of the request
     * @throws InvalidWebhookException if the signature is wrong, or the request's time is off by over five minutes
     */
    public RensaEvent verify(Function<String, @Nullable String> headers, byte[] body) {
        String id = header(headers, "webhook-id");
        String seconds = header(headers, "webhook-timestamp");
        byte[] expected = sign(id + "." + seconds + ".", body);
        if (Arrays.stream(header(headers, "webhook-signature").split(" ", -1))
                .noneMatch(given -> MessageDigest.isEqual(expected, given.getBytes(StandardCharsets.UTF_8)))) {
            throw new InvalidWebhookException("its signature is wrong");
        }
        if (!seconds.matches("[0-9]{1,15}")
                || Math.abs(clock.instant().getEpochSecond() - Long.parseLong(seconds)) > TOLERANCE.toSeconds()) {
            throw new InvalidWebhookException("its time differs from this machine's by more than five minutes");
        }
        try {
            JsonObject json = JsonObject.parse(new String(body, StandardCharsets.UTF_8));
            return new RensaEvent(
                    id, json.findObject("data").orElse(JsonObject.EMPTY).with("type", json.text("type")));
        } catch (IllegalArgumentException e) {
            throw new InvalidWebhookException("its body is no event");
        }
    }

    private byte[] sign(String head, byte[] body) {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(key);
            mac.update(head.getBytes(StandardCharsets.UTF_8));
            return ("v1," + Base64.getEncoder().encodeToString(mac.doFinal(body))).getBytes(StandardCharsets.UTF_8);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC-SHA-256 failed", e);
        }
    }

    private static String header(Function<String, @Nullable String> headers, String name) {
        String value = headers.apply(name);
        if (value == null) {
            throw new InvalidWebhookException("the header " + name + " is missing");
        }
        return value;
    }
}
