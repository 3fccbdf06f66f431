package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.crypto.PublicKey;
import java.util.List;

/** What a client has asked for under one idempotency key. Each line has that key as its memo. */
final class Payment {

    enum Kind {
        COINS,
        SENT_POINTS,
        ISSUED_POINTS
    }

    record Line(PublicKey recipient, long amount) {

        @Override
        public String toString() {
            return amount + " to " + recipient.toHex().substring(0, 4);
        }
    }

    final String key;
    final PublicKey payer;
    final Kind kind;

    /** Several lines are a payout. */
    final List<Line> lines;

    /** Whether the wallet has reported all lines as final. */
    boolean wasFinal;

    /** Whether a fault allows it to end unpaid. */
    boolean mayFail;

    Payment(String key, PublicKey payer, Kind kind, List<Line> lines) {
        this.key = key;
        this.payer = payer;
        this.kind = kind;
        this.lines = lines;
    }

    boolean isPayout() {
        return lines.size() > 1;
    }

    @Override
    public String toString() {
        return key + " (" + kind + " of " + payer.toHex().substring(0, 4) + " " + lines + ")";
    }
}
