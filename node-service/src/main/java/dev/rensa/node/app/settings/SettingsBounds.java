package dev.rensa.node.app.settings;

import dev.rensa.protocol.transaction.CoinTransaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the ranges of the numeric settings. With a single constraint annotation in {@link NodeConfig}, Quarkus would
 * inspect its own settings too, which takes a tenth of a node's start.
 */
public final class SettingsBounds {

    private final List<String> complaints = new ArrayList<>();

    private SettingsBounds() {}

    /**
     * Checks all of them.
     *
     * @throws CannotStartException naming each setting that is out of its range
     */
    public static void check(NodeConfig config) {
        SettingsBounds bounds = new SettingsBounds();
        bounds.checkNetwork(config.peer(), config.discovery());
        bounds.checkLedger(config);
        bounds.checkApi(config.api());
        if (!bounds.complaints.isEmpty()) {
            throw new CannotStartException("A setting is invalid: " + String.join("; ", bounds.complaints) + ".");
        }
    }

    private void checkNetwork(NodeConfig.Peer peer, NodeConfig.Discovery discovery) {
        number("rensa.peer.port", peer.port(), 0, 65_535);
        number("rensa.peer.max", peer.max(), 1, 10_000);
        number("rensa.peer.max-outbound", peer.maxOutbound(), 1, 10_000);
        number("rensa.peer.max-per-address", peer.maxPerAddress(), 1, 10_000);
        duration("rensa.discovery.interval", discovery.interval());
        number("rensa.discovery.multicast.port", discovery.multicast().port(), 1, 65_535);
    }

    private void checkLedger(NodeConfig config) {
        NodeConfig.MempoolSettings mempool = config.mempool();
        if (config.maxReorgDepth() < 1) {
            complaints.add("rensa.max-reorg-depth is " + config.maxReorgDepth() + " and must be at least 1");
        }
        config.history()
                .window()
                .ifPresent(window -> checkWindow(window, config.history().allowShortWindow()));
        number("rensa.mining.max-hashes-per-second", config.mining().maxHashesPerSecond(), 1, 1_000_000_000);
        duration("rensa.mining.heartbeat", config.mining().heartbeat());
        number("rensa.mempool.max-bytes", mempool.maxBytes(), 1 << 20, 64L << 30);
        number("rensa.mempool.max-per-sender", mempool.maxPerSender(), 1, 1_000_000);
        number("rensa.mempool.max-nonce-gap", mempool.maxNonceGap(), 0, 1_000_000);
        duration("rensa.mempool.expiry", mempool.expiry());
    }

    /** A wrong unit, such as {@code 30m} for months, would delete nearly all blocks at the start. */
    private void checkWindow(Duration window, boolean mayBeShort) {
        duration("rensa.history.window", window, 36_500);
        if (!mayBeShort && window.compareTo(Duration.ofDays(1)) < 0) {
            complaints.add("rensa.history.window is only " + window.toSeconds() + " seconds, and deleted blocks do not"
                    + " return. Write days as in 30d, or set rensa.history.allow-short-window=true");
        }
    }

    private void checkApi(NodeConfig.Api api) {
        number("rensa.api.max-transaction-body", api.maxTransactionBody(), 4 * CoinTransaction.MAX_BYTES, 1 << 20);
        number("rensa.api.max-batch", api.maxBatch(), 1, 1_000_000);
        number("rensa.api.max-event-clients", api.maxEventClients(), 0, 100_000);
    }

    private void number(String setting, long value, long least, long most) {
        if (value < least || value > most) {
            complaints.add(setting + " is " + value + " and must be in the range " + least + " to " + most);
        }
    }

    private void duration(String setting, Duration value) {
        duration(setting, value, 365);
    }

    private void duration(String setting, Duration value, int mostDays) {
        if (value.compareTo(Duration.ofSeconds(1)) < 0) {
            complaints.add(setting + " must be longer than or equal to 1 second");
        } else if (value.compareTo(Duration.ofDays(mostDays)) > 0) {
            complaints.add(setting + " must be shorter than or equal to " + mostDays + " days");
        }
    }
}
