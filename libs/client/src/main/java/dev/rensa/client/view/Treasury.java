package dev.rensa.client.view;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.json.JsonObject;
import java.util.List;

/**
 * A joint account that a wallet has added.
 *
 * @param json the wallet's whole answer
 */
public record Treasury(JsonObject json) {

    /** The wallet that has added it. */
    public String walletId() {
        return json.text("walletId");
    }

    /** This member's name for it. */
    public String name() {
        return json.text("name");
    }

    /** Its address, which stays when the signers change. */
    public String address() {
        return json.text("address");
    }

    /** Its coins, as a node has last reported them. */
    public Coins coins() {
        return Coins.ofMon(json.number("balance"));
    }

    /** How many of the signers must sign. */
    public int required() {
        return json.integer("required");
    }

    /** The present signers. */
    public List<TreasurySigner> signers() {
        return json.list("signers", TreasurySigner::new);
    }

    /** How often the signers have changed. */
    public long revision() {
        return json.number("revision");
    }
}
