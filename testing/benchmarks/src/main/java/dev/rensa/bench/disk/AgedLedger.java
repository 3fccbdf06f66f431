package dev.rensa.bench.disk;

import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.ValidatorKeys;
import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.block.HeaderTemplate;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.store.RocksStorage;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import dev.rensa.protocol.transaction.Transaction;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The store of a validator in this process, which grows by certified blocks as on a busy network of four. */
final class AgedLedger implements AutoCloseable {

    private static final int VALIDATORS = 4;
    private static final long SPACING_MILLIS = 100;

    /** Those that pay each other in the generated blocks. */
    private static final int ACCOUNTS = 1_000;

    private static final Genesis GENESIS = new Genesis(
            "bench-age",
            "rns",
            "RNS",
            1_767_225_600_000L,
            QuorumRules.TARGET,
            QuorumRules.TARGET,
            Retargeting.NONE,
            SPACING_MILLIS,
            600_000,
            Amount.ZERO,
            1,
            1_000,
            4 << 20,
            Amount.ZERO,
            IntStream.range(0, ACCOUNTS)
                    .mapToObj(number -> new Allocation(new FundedAccount(number).publicKey(), Amount.ofCoins(1_000)))
                    .toList(),
            Optional.of(new QuorumRules(ValidatorKeys.first(VALIDATORS), 60_000, RulesVersion.NEWEST)));

    private static final BlockHash NETWORK = GENESIS.networkHash();

    private static final List<PrivateKey> SIGNERS = IntStream.range(0, VALIDATORS - 1)
            .mapToObj(ValidatorKeys::privateKey)
            .toList();

    private final List<FundedAccount> accounts =
            IntStream.range(0, ACCOUNTS).mapToObj(FundedAccount::new).toList();
    private final RocksStorage storage;
    private final VotingConsensus consensus;
    private final Chain chain;
    private final int paymentsPerBlock;
    private long payments;

    /** Opens the store in the folder {@code chain} of a directory. It must have no payments yet. */
    AgedLedger(Path directory, int paymentsPerBlock) {
        // Not synced: the store is created again if a crash damages it.
        this.storage = RocksStorage.open(directory.resolve("chain"), false);
        this.consensus = new VotingConsensus(GENESIS, NETWORK, storage);
        this.chain = Chain.open(GENESIS, storage, 10_000, BackgroundWork.AT_ONCE, consensus);
        this.paymentsPerBlock = paymentsPerBlock;
    }

    /** Adds blocks, and treats the old ones as a node does every two seconds. */
    void growTo(long height) {
        while (chain.head().height() < height) {
            addBlock();
            if (chain.head().height() % 20 == 0) {
                thinOldBlocks();
            }
        }
    }

    private void addBlock() {
        long slot = chain.head().height() + 1;
        HeaderTemplate template = chain.template(GENESIS.timestampMillis() + slot * SPACING_MILLIS);
        List<Transaction> transactions =
                Stream.generate(this::payment).limit(paymentsPerBlock).toList();
        Validators validators = consensus.state().validators();
        BlockHeader draft = new BlockHeader(
                template.rules(),
                template.height(),
                template.parent(),
                Block.transactionsRoot(transactions),
                template.stateRoot(),
                template.timestampMillis(),
                template.target(),
                validators.leader(slot),
                0);
        Block block = new Block(consensus.propose(draft, slot, PublicKey.ZERO), transactions);
        consensus.offer(List.of(certify(block.header())));
        BlockOutcome outcome = chain.acceptBlock(block, template.timestampMillis());
        if (!(outcome instanceof BlockOutcome.Connected)) {
            throw new IllegalStateException("could not connect a generated block: " + outcome);
        }
    }

    /** Three validators sign in the slot of the block's height. */
    private static Certificate certify(BlockHeader header) {
        Validators validators = GENESIS.quorum().orElseThrow().validators();
        VoteStatement statement =
                new VoteStatement(validators.epochId(0), header.height(), VoteKind.FINALIZE, header.hash());
        return Certificate.of(
                SIGNERS.stream().map(key -> Vote.sign(statement, NETWORK, key)).toList(), validators);
    }

    private Transaction payment() {
        FundedAccount sender = accounts.get((int) (payments++ % ACCOUNTS));
        PublicKey recipient = accounts.get((int) (payments * 7 % ACCOUNTS)).publicKey();
        return sender.transfer(chain.networkHash(), recipient, Amount.ofMon(1), Amount.ZERO);
    }

    private void thinOldBlocks() {
        for (boolean hasMore = true; hasMore; ) {
            hasMore = chain.history().indexIssues() || chain.history().step();
        }
    }

    @Override
    public void close() {
        storage.close();
    }
}
