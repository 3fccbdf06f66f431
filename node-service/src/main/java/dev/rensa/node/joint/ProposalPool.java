package dev.rensa.node.joint;

import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Shares the queue's memory among accounts and signers. The lock of {@link ProposalQueue} guards it.
 *
 * <p>Anybody can create joint accounts, but nobody can create coins. So a full pool removes proposals of the account that
 * has the most bytes for each of its coins. For example, a treasury has 10 coins and 8 KiB of proposals:
 *
 * <ol>
 *   <li>A stranger fills the pool from accounts with one mon each. The treasury's next proposal displaces one of them.
 *   <li>The treasury loses a proposal only if each other account has more coins for its bytes. That takes 10 coins for
 *       each 8 KiB of at least 7 MiB, which is about 900 times the treasury's balance.
 * </ol>
 *
 * <p>A treasury may have no coins at all. So the accounts that this node's clients follow also have some room of their
 * own, which nobody can take from them.
 */
final class ProposalPool {

    static final int MAX_BYTES = 8 << 20;

    /** About 90 payments, or two of the largest transactions. One signer thus cannot crowd out the others. */
    static final int MAX_BYTES_PER_SIGNER = 128 << 10;

    /** About a dozen payments. */
    static final int OWN_ROOM_BYTES = 16 << 10;

    /** Their own rooms are an eighth of the pool. */
    static final int MAX_FOLLOWED = 64;

    /** Wallet services ask every second, and this outlasts their restart. */
    static final long FOLLOWED_MILLIS = 600_000;

    private static final Rejection FULL = new Rejection(
            RejectionReason.QUEUE_FULL,
            "the queue of proposals is full, and the other accounts have more coins for their proposals than this one");

    private static final Rejection SHARE_USED = new Rejection(
            RejectionReason.SENDER_LIMIT,
            "the open proposals of one signer may have " + MAX_BYTES_PER_SIGNER
                    + " bytes. Carry out or cancel earlier ones");

    private final StateReader state;
    private final Consumer<Queued> whenRemoved;

    /** The oldest first. */
    private final Map<Hash, Queued> byDigest = new LinkedHashMap<>();

    private final Map<PublicKey, AccountQueue> accounts = new HashMap<>();
    private final NavigableSet<AccountQueue> byLoad = new TreeSet<>(AccountQueue.BY_LOAD);

    /** When a client has last asked for each account. */
    private final Map<PublicKey, Long> followed = new HashMap<>();

    private long bytes;
    private long nextSequence;

    ProposalPool(StateReader state, Consumer<Queued> whenRemoved) {
        this.state = state;
        this.whenRemoved = whenRemoved;
    }

    Optional<Queued> find(Hash digest) {
        return Optional.ofNullable(byDigest.get(digest));
    }

    /** A view, the oldest first. */
    Collection<Queued> all() {
        return byDigest.values();
    }

    /** By nonce, and then the oldest first. */
    List<Queued> of(PublicKey account) {
        AccountQueue queue = accounts.get(account);
        return queue == null ? List.of() : queue.entries();
    }

    List<PublicKey> accounts() {
        return List.copyOf(accounts.keySet());
    }

    boolean has(PublicKey account) {
        return accounts.containsKey(account);
    }

    /** A further account gets no room while others use all of it, so no client can displace another's account. */
    void follow(PublicKey account, long nowMillis) {
        if (followed.containsKey(account) || followed.size() < MAX_FOLLOWED) {
            followed.put(account, nowMillis);
            rankAgain(account);
        }
    }

    void forgetFollowers(long nowMillis) {
        for (var entry : Map.copyOf(followed).entrySet()) {
            if (nowMillis - entry.getValue() >= FOLLOWED_MILLIS) {
                followed.remove(entry.getKey());
                rankAgain(entry.getKey());
            }
        }
    }

    /** Adds a new proposal that a present signer has signed, or says why there is no room. */
    Optional<Rejection> add(JointProposal proposal, Hash digest, long nowMillis) {
        PublicKey account = proposal.draft().sender();
        AccountQueue queue = Objects.requireNonNullElseGet(accounts.get(account), () -> new AccountQueue(account));
        int needed = Queued.bytesOf(proposal.draft());
        Optional<SignerKey> sponsor = proposal
                .signersOf(proposal.draft().policy().policy())
                .stream()
                .filter(signer -> queue.bytesSponsoredBy(signer) + needed <= MAX_BYTES_PER_SIGNER)
                .findFirst();
        if (sponsor.isEmpty()) {
            return Optional.of(SHARE_USED);
        }
        rankAgain(queue);
        if (!makeRoom(needed, queue.load(needed))) {
            return Optional.of(FULL);
        }
        Queued entry = new Queued(proposal, digest, sponsor.get(), queue, nextSequence++, nowMillis);
        byDigest.put(digest, entry);
        bytes += needed;
        change(queue, () -> queue.add(entry));
        return Optional.empty();
    }

    /** Displaces only accounts with a higher load than the offering one would have. */
    private boolean makeRoom(int needed, double load) {
        while (bytes + needed > MAX_BYTES) {
            AccountQueue heaviest = byLoad.last();
            // It may have received coins since its balance was read.
            if (!rankAgain(heaviest)) {
                if (heaviest.load(0) <= load) {
                    return false;
                }
                remove(heaviest.last());
            }
        }
        return true;
    }

    /** Call it when an account may have spent coins. The same coins could otherwise protect many accounts. */
    void rankAgain(PublicKey account) {
        Optional.ofNullable(accounts.get(account)).ifPresent(this::rankAgain);
    }

    /** Returns whether the balance has changed. */
    private boolean rankAgain(AccountQueue queue) {
        long mon = state.account(queue.account).balance().mon();
        boolean hasChanged = mon != queue.balanceMon();
        change(queue, () -> {
            queue.setBalance(mon);
            queue.setOwnRoom(followed.containsKey(queue.account) ? OWN_ROOM_BYTES : 0);
        });
        return hasChanged;
    }

    void remove(Queued entry) {
        AccountQueue queue = entry.account;
        byDigest.remove(entry.digest);
        bytes -= entry.bytes();
        change(queue, () -> queue.remove(entry));
        whenRemoved.accept(entry);
    }

    /** An account must not be in the sorted set while its load changes. */
    private void change(AccountQueue queue, Runnable change) {
        byLoad.remove(queue);
        change.run();
        if (queue.isEmpty()) {
            accounts.remove(queue.account);
        } else {
            accounts.put(queue.account, queue);
            byLoad.add(queue);
        }
    }
}
