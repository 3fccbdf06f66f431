package dev.rensa.client.view;

import dev.rensa.client.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of the wallet service and its network.
 *
 * @param json the wallet's whole answer
 */
public record ServiceStatus(JsonObject json) {

    /** Whether it could accept a transfer now. That needs its database, a node and an unlocked vault. */
    public boolean isReady() {
        return json.flag("ready");
    }

    /** Whether it accepts payments, and they become final. During a standstill it is ready, but cannot pay. */
    public boolean canPay() {
        return obstacles().isEmpty();
    }

    /** The codes of the reasons why it cannot pay, such as {@code vault-locked}. */
    public List<String> obstacles() {
        return json.list("obstacles", each -> each.text("code"));
    }

    /** Whether it has a usable node. */
    public boolean hasNode() {
        return !obstacles().contains("no-node");
    }

    /** The name of the network; empty until a node has answered. */
    public Optional<String> networkName() {
        return json.findObject("network").map(network -> network.text("name"));
    }

    /** The symbol of the network's coin; empty until a node has answered. */
    public Optional<String> coinSymbol() {
        return json.findObject("network").map(network -> network.text("coinSymbol"));
    }

    /** Whether the network has a faucet. */
    public boolean hasFaucet() {
        return json.has("faucetAddress");
    }

    /** Whether the network's rules include assets. It is false while the wallet has no node to ask. */
    public boolean hasAssets() {
        return json.findNumber("rules").orElse(1) >= 2;
    }

    /** Whether the network's rules include refunds. It is false while the wallet has no node to ask. */
    public boolean hasRefunds() {
        return json.findNumber("rules").orElse(1) >= 3;
    }

    /** Whether the network's rules include holds. It is false while the wallet has no node to ask. */
    public boolean hasHolds() {
        return json.findNumber("rules").orElse(1) >= 4;
    }

    /** The time by which points expire. On a test network it can be ahead of the machine's clock. */
    public Optional<Instant> ledgerTime() {
        return json.find("ledgerTimeMillis").map(millis -> json.instant("ledgerTimeMillis"));
    }

    /** How far the wallet has read the chain. */
    public OptionalLong followedHeight() {
        return json.findNumber("followedHeight");
    }

    /** The number of payments that have not ended. */
    public long openPayments() {
        return json.number("openTransfers");
    }
}
