package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.transfer.Transfer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Sums the uncommitted spending of accounts that other replicas serve. It is not yet in a queue or in the database, and
 * covers one commit at most. Owned by the writer thread.
 */
final class ForeignSpending {

    private final Map<PublicKey, MonSum> uncommittedMon = new HashMap<>();

    private final List<Transfer> transfers = new ArrayList<>();

    void add(PublicKey sender, long mon, List<Transfer> requested) {
        uncommittedMon.computeIfAbsent(sender, key -> new MonSum()).add(mon);
        transfers.addAll(requested);
    }

    /** The uncommitted transfers of an account. */
    List<Transfer> of(PublicKey sender) {
        return transfers.stream().filter(each -> each.sender().equals(sender)).toList();
    }

    /** Mon reserved by committed and uncommitted transfers, capped at 2⁶³ − 1. */
    long reservedMon(PublicKey sender, long written) {
        MonSum reservedMon = new MonSum();
        reservedMon.add(written);
        MonSum unwritten = uncommittedMon.get(sender);
        if (unwritten != null) {
            reservedMon.addAll(unwritten);
        }
        return reservedMon.mon();
    }

    /** Called after the spending is committed. */
    void clear() {
        uncommittedMon.clear();
        transfers.clear();
    }

    /** The committed open transfers of some of these accounts. They are read again for each commit. */
    static final class Stored {

        private final Map<PublicKey, List<Transfer>> bySender;

        Stored(List<Transfer> open) {
            this.bySender = open.stream().collect(Collectors.groupingBy(Transfer::sender));
        }

        /** Oldest first. */
        List<Transfer> of(PublicKey sender) {
            return bySender.getOrDefault(sender, List.of());
        }

        /** Mon reserved by transfers that are unpaid at {@code chainNextNonce}, capped at 2⁶³ − 1. */
        long reservedMon(PublicKey sender, long chainNextNonce) {
            MonSum reserved = new MonSum();
            for (Transfer transfer : of(sender)) {
                Long nonce = transfer.nonce();
                if (nonce == null || nonce >= chainNextNonce) {
                    reserved.add(transfer.cost());
                }
            }
            return reserved.mon();
        }
    }
}
