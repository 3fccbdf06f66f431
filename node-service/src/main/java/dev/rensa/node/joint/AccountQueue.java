package dev.rensa.node.joint;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.joint.SignerKey;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The proposals of one account. The lock of {@link ProposalQueue} guards it. */
final class AccountQueue {

    static final Comparator<AccountQueue> BY_LOAD =
            Comparator.<AccountQueue>comparingDouble(it -> it.load(0)).thenComparing(it -> it.account);

    final PublicKey account;

    private final NavigableSet<Queued> entries = new TreeSet<>(Queued.BY_NONCE);
    private long bytes;
    private long balanceMon;
    private int ownRoomBytes;

    AccountQueue(PublicKey account) {
        this.account = account;
    }

    /** Its bytes beyond its own room for each mon of its balance, if it had some more bytes. */
    double load(int moreBytes) {
        return Math.max(0, bytes + moreBytes - ownRoomBytes) / (balanceMon + 1.0);
    }

    /** The same without its own room, which any client of the node can give to an account. */
    double bytesPerMon() {
        return bytes / (balanceMon + 1.0);
    }

    long balanceMon() {
        return balanceMon;
    }

    void setBalance(long mon) {
        balanceMon = mon;
    }

    void setOwnRoom(int roomBytes) {
        ownRoomBytes = roomBytes;
    }

    int bytesSponsoredBy(SignerKey signer) {
        return entries.stream()
                .filter(entry -> entry.sponsor.equals(signer))
                .mapToInt(Queued::bytes)
                .sum();
    }

    /** By nonce, and then the oldest first. */
    List<Queued> entries() {
        return List.copyOf(entries);
    }

    /** The newest one of the highest nonce. */
    Queued last() {
        return entries.last();
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    void add(Queued entry) {
        entries.add(entry);
        bytes += entry.bytes();
    }

    void remove(Queued entry) {
        entries.remove(entry);
        bytes -= entry.bytes();
    }
}
