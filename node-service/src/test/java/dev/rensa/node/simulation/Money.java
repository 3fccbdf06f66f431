package dev.rensa.node.simulation;

import dev.rensa.node.fuzz.JointSamples;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.protocol.work.CompactTarget;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** The accounts of a simulated network, its rules, and signing. Nobody else ever has a coin. */
final class Money {

    static final long START_MILLIS = 1_700_000_000_000L;

    /** Accounts that have coins from the beginning: the first ones. */
    static final int FUNDED = 8;

    private static final int EMPTY = 4;
    private static final int MAX_MINERS = 64;
    private static final Amount ALLOCATION = Amount.ofCoins(1_000);
    private static final List<PrivateKey> KEYS = keys(1, FUNDED + EMPTY);
    private static final List<PublicKey> MINERS =
            keys(1_000, MAX_MINERS).stream().map(PrivateKey::publicKey).toList();

    private final Genesis genesis;
    private final int networkId;

    /** By height. */
    private final List<Amount> supplies = new ArrayList<>();

    /** Rules under which one hash in two meets the target: work is real and free. */
    Money(int maxBlockBytes) {
        this(maxBlockBytes, CompactTarget.fromHex("207fffff"), 5_000, Optional.empty());
    }

    /** Rules under which validators make a block a second. */
    Money(int maxBlockBytes, QuorumRules quorum) {
        this(maxBlockBytes, quorum, 1_000);
    }

    Money(int maxBlockBytes, QuorumRules quorum, long spacingMillis) {
        this(maxBlockBytes, QuorumRules.TARGET, spacingMillis, Optional.of(quorum));
    }

    /** Halvings and checkpoints come often. */
    private Money(int maxBlockBytes, CompactTarget easy, long spacingMillis, Optional<QuorumRules> quorum) {
        genesis = new Genesis(
                "simulation",
                "sim",
                "SIM",
                START_MILLIS - 60_000,
                easy,
                easy,
                Retargeting.NONE,
                spacingMillis,
                600_000,
                Amount.ofCoins(1),
                40,
                8,
                maxBlockBytes,
                Amount.ofMon(10),
                KEYS.subList(0, FUNDED).stream()
                        .map(key -> new Allocation(key.publicKey(), ALLOCATION))
                        .toList(),
                quorum);
        networkId = Genesis.networkId(genesis.networkHash());
        supplies.add(genesis.allocations().stream().map(Allocation::amount).reduce(Amount.ZERO, Amount::plus));
    }

    Genesis genesis() {
        return genesis;
    }

    static PrivateKey account(int index) {
        return KEYS.get(index);
    }

    static int accounts() {
        return KEYS.size();
    }

    static PublicKey miner(int node) {
        return MINERS.get(node);
    }

    /** All who can ever have a coin in a network of so many nodes. */
    static List<PublicKey> everyone(int nodes) {
        List<PublicKey> everyone = new ArrayList<>(MINERS.subList(0, nodes));
        KEYS.forEach(key -> everyone.add(key.publicKey()));
        everyone.add(JointSamples.ACCOUNT);
        return everyone;
    }

    /** What must exist at a height, whoever has it. */
    Amount supplyAt(long height) {
        while (supplies.size() <= height) {
            supplies.add(supplies.getLast().plus(genesis.subsidyAt(supplies.size())));
        }
        return supplies.get((int) height);
    }

    Transaction sign(PrivateKey from, long nonce, PublicKey to, long amount, long fee, long validUntil) {
        TransferBody body = TransferBody.of(networkId, from.publicKey(), nonce, to, Amount.ofMon(amount))
                .withFee(Amount.ofMon(fee))
                .withValidUntil(validUntil);
        return body.sign(from, genesis.networkHash(), new byte[32]);
    }

    /** Payments of the first account, with consecutive nonces. */
    List<Transaction> payments(long firstNonce, int count) {
        PublicKey payee = account(1).publicKey();
        return LongStream.range(firstNonce, firstNonce + count)
                .mapToObj(nonce -> sign(account(0), nonce, payee, 1, 10, 0))
                .toList();
    }

    static PrivateKey key(long number) {
        return PrivateKey.of(ByteBuffer.allocate(32).putLong(24, number).array());
    }

    private static List<PrivateKey> keys(long first, int count) {
        List<PrivateKey> keys = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            keys.add(key(first + i));
        }
        return List.copyOf(keys);
    }
}
