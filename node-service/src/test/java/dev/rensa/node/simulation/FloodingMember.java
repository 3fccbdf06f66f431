package dev.rensa.node.simulation;

import dev.rensa.node.mempool.MempoolLimits;
import dev.rensa.node.mempool.SenderView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.Transaction;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An account that keeps the mempool of one node as full as it can, with a hundred times the customers' fee. */
final class FloodingMember {

    /** Small enough to fill with few signatures, and four times a sender's fair share. */
    static final MempoolLimits LIMITS =
            new MempoolLimits(256 << 10, 20_000, 20_000, MempoolLimits.DEFAULT.expiryMillis());

    private static final long PAUSE_MILLIS = 100;
    private static final long FEE = 1_000;

    /** A transaction then has about a quarter of a block. */
    private static final int OPERATIONS = 11;

    private static final PrivateKey RICH = Money.account(Money.FUNDED - 1);
    private static final PrivateKey POOR = Money.account(Money.FUNDED + 1);

    /** All seeds of a genesis send the same transactions, so each is signed once. */
    private static final Map<List<Object>, Transaction> SIGNED = new ConcurrentHashMap<>();

    /** What it sends. */
    enum Flood {
        /** Transactions that are mined and paid for. */
        MINABLE,
        /** Transactions behind a nonce gap. */
        QUEUED,
        /** The same from an account that has only one fee. */
        QUEUED_WITHOUT_COINS
    }

    private final World world;
    private final SimulatedNode node;
    private final Flood flood;
    private final PrivateKey member;
    private final AssetDefinition junk;

    /** Begins to flood. */
    FloodingMember(World world, SimulatedNode node, Flood flood) {
        this.world = world;
        this.node = node;
        this.flood = flood;
        this.member = flood == Flood.QUEUED_WITHOUT_COINS ? POOR : RICH;
        this.junk = new AssetDefinition(member.publicKey(), "JUNK", "Junk", 0, 0, 0, Set.of());
        refill();
    }

    private void refill() {
        world.schedule().after(PAUSE_MILLIS, this::refill);
        if (!node.isUp()) {
            return;
        }
        if (!node.chain().knows(member.publicKey())) {
            world.submit(node, world.money().sign(RICH, 0, member.publicKey(), FEE, FEE, 0));
        }
        // Small ones fill the room that large ones leave.
        for (boolean isLarge : List.of(true, false)) {
            long nonce = -1;
            while (nonce != nextNonce()) {
                nonce = nextNonce();
                world.submit(node, transaction(nonce, isLarge || nonce == 0));
            }
        }
    }

    private long nextNonce() {
        if (flood == Flood.MINABLE) {
            return node.nextNonceOf(member.publicKey());
        }
        return 1L
                + node.mempool()
                        .sender(member.publicKey())
                        .map(SenderView::transactions)
                        .orElse(0);
    }

    private Transaction transaction(long nonce, boolean isLarge) {
        BlockHash network = node.chain().networkHash();
        return SIGNED.computeIfAbsent(List.of(network, member.publicKey(), nonce, isLarge), _ -> {
            AssetOperation issue =
                    new AssetOperation.Issue(junk.id(), member.publicKey(), Day.NEVER, 1, "x".repeat(256));
            List<AssetOperation> operations = nonce == 0
                    ? List.of(new AssetOperation.Define(junk, ""))
                    : Collections.nCopies(isLarge ? OPERATIONS : 0, issue);
            return AssetBody.of(Genesis.networkId(network), member.publicKey(), nonce, operations)
                    .withFee(nonce == 0 ? Amount.ofCoins(1) : Amount.ofMon(FEE))
                    .sign(member, network, new byte[32]);
        });
    }
}
