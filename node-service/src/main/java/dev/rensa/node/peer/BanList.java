package dev.rensa.node.peer;

import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.service.limit.BoundedMap;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.Map;

/**
 * Temporary bans of authenticated node keys that misbehaved. An unproven key is never banned, because an attacker could
 * then get another node banned. Addresses that keep sending bad handshakes are only throttled, because other nodes may
 * share them. Loopback addresses are never throttled, because all local processes share them.
 *
 * <p>Thread-safe.
 */
final class BanList {

    /** Entries of each kind; the oldest is evicted. */
    static final int MAX_ENTRIES = 4_096;

    /** One bad handshake may be a stray client that mistook the port. */
    static final int BAD_HANDSHAKES_UNTIL_SLOWED = 5;

    /** How often a throttled address may connect. */
    static final long SLOWED_MILLIS = 10_000;

    private final InstantSource clock;
    private final long banMillis;
    private final Map<NodeKey, Long> keysUntilMillis = BoundedMap.fifo(MAX_ENTRIES);
    private final Map<NodeKey, MisbehaviourScore> scores = BoundedMap.fifo(MAX_ENTRIES);
    private final Map<String, Strikes> addresses = BoundedMap.fifo(MAX_ENTRIES);

    private record Strikes(int count, long untilMillis, long nextMillis) {}

    BanList(InstantSource clock, long banMillis) {
        this.clock = clock;
        this.banMillis = banMillis;
    }

    synchronized void ban(NodeKey key) {
        keysUntilMillis.put(key, clock.millis() + banMillis);
    }

    synchronized boolean isBanned(NodeKey key) {
        Long until = keysUntilMillis.get(key);
        return until != null && clock.millis() < until;
    }

    /** The score of an authenticated key. It outlives connections, so reconnecting does not reset it. */
    synchronized MisbehaviourScore scoreOf(NodeKey key) {
        return scores.computeIfAbsent(key, _ -> new MisbehaviourScore());
    }

    /**
     * Notes a handshake that broke a rule; {@link #BAD_HANDSHAKES_UNTIL_SLOWED} within the time of a ban slow the
     * address.
     */
    synchronized void badHandshake(String address) {
        if (InetAddress.ofLiteral(address).isLoopbackAddress()) {
            return;
        }
        long now = clock.millis();
        Strikes before = addresses.get(address);
        int count = before == null || now >= before.untilMillis ? 1 : before.count + 1;
        addresses.put(address, new Strikes(count, now + banMillis, now + SLOWED_MILLIS));
    }

    /**
     * Whether a connection from this address is allowed now. For a throttled address, this starts the next waiting
     * period.
     */
    synchronized boolean mayCome(String address) {
        Strikes strikes = addresses.get(address);
        long now = clock.millis();
        if (strikes == null || strikes.count < BAD_HANDSHAKES_UNTIL_SLOWED || now >= strikes.untilMillis) {
            return true;
        }
        if (now < strikes.nextMillis) {
            return false;
        }
        addresses.put(address, new Strikes(strikes.count, strikes.untilMillis, now + SLOWED_MILLIS));
        return true;
    }
}
