package dev.rensa.wallet.shop.card;

import dev.rensa.protocol.crypto.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;

/** The secret in a customer's link. The card's code follows from it, and that derivation must never change. */
public record CardSecret(String text) {

    private static final int RANDOM_BYTES = 16;

    static CardSecret generate(SecureRandom random) {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        return new CardSecret(HexFormat.of().formatHex(bytes));
    }

    public CardCode code() {
        return CardCode.ofRandom(Sha256.taggedHash("rensa/card-link", text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Relative to the wallet's URL. A browser sends a fragment neither to the server nor as a referrer. */
    public String link() {
        return "card#" + text;
    }

    @Override
    public String toString() {
        return "CardSecret[hidden]";
    }
}
