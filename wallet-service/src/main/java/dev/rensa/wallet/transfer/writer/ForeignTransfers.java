package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.transfer.Transfer;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The stored open transfers of some accounts that other replicas serve. They are read again for each commit. */
final class ForeignTransfers {

    private final Map<PublicKey, List<Transfer>> bySender;

    ForeignTransfers(List<Transfer> open) {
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
