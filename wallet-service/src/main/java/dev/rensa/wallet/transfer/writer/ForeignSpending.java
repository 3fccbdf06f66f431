package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.PublicKey;
import java.util.HashMap;
import java.util.Map;

/**
 * Sums the uncommitted spending of accounts that other replicas serve. It is not yet in a queue or in the database, and
 * covers one commit at most. Owned by the writer thread.
 */
final class ForeignSpending {

    private final Map<PublicKey, MonSum> asked = new HashMap<>();

    void add(PublicKey sender, long mon) {
        asked.computeIfAbsent(sender, key -> new MonSum()).add(mon);
    }

    /** Mon reserved by committed and uncommitted transfers, capped at 2⁶³ − 1. */
    long reservedMon(PublicKey sender, long written) {
        MonSum reservedMon = new MonSum();
        reservedMon.add(written);
        MonSum unwritten = asked.get(sender);
        if (unwritten != null) {
            reservedMon.addAll(unwritten);
        }
        return reservedMon.mon();
    }

    /** Called after the spending is committed. */
    void clear() {
        asked.clear();
    }
}
