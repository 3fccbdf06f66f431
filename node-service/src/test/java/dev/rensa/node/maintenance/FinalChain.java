package dev.rensa.node.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.block.HeaderTemplate;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.node.quorum.finality.VotingConsensus;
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
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The chain of a quorum network that begins with one validator. Each block has a payment. */
public final class FinalChain {
    public static final long START_MILLIS = 1_767_225_600_000L;
    public static final PrivateKey FOUNDER = PrivateKey.of(HexFormat.of().parseHex("03".repeat(32)));
    public static final PrivateKey SECOND = PrivateKey.of(HexFormat.of().parseHex("04".repeat(32)));

    private final Chain chain;
    private final VotingConsensus consensus;
    private long skipped;

    public FinalChain(String name) {
        this(name, RulesVersion.COIN);
    }

    public FinalChain(String name, int rules) {
        this(name, rules, new InMemoryStorage());
    }

    /** Continues the chain that the storage has. */
    public FinalChain(String name, int rules, ChainStorage storage) {
        Genesis genesis = new Genesis(
                name,
                "rns",
                "RNS",
                START_MILLIS,
                QuorumRules.TARGET,
                QuorumRules.TARGET,
                Retargeting.NONE,
                1_000,
                600_000,
                Amount.ZERO,
                1,
                5,
                1_048_576,
                Amount.ZERO,
                List.of(new Allocation(FOUNDER.publicKey(), Amount.ofCoins(1))),
                Optional.of(new QuorumRules(new Validators(List.of(FOUNDER.publicKey())), 60_000, rules)));
        consensus = new VotingConsensus(genesis, genesis.networkHash(), storage);
        chain = Chain.open(genesis, storage, 100, BackgroundWork.AT_ONCE, consensus);
    }

    public Chain chain() {
        return chain;
    }

    public VotingConsensus consensus() {
        return consensus;
    }

    public BackupSource source() {
        return BackupSource.of(chain, consensus);
    }

    public FinalChain grow(int blocks) {
        for (int i = 0; i < blocks; i++) {
            pay(1);
        }
        return this;
    }

    public FinalChain pay(long mon) {
        return add(draft(mon, false));
    }

    /** So many slots pass before the next block. */
    public FinalChain skip(long slots) {
        skipped = slots;
        return this;
    }

    public FinalChain addValidator() {
        return vote(SECOND.publicKey());
    }

    /** Adds a block with its leader's ballot for a key. */
    public FinalChain vote(PublicKey key) {
        return add(draft(1, key));
    }

    /** Deletes all blocks that may be deleted before a height, and returns the number of steps that this took. */
    public int pruneBelow(long height) {
        chain.history().giveUpBefore(START_MILLIS + 1_000 * height, Long.MAX_VALUE);
        int steps = 1;
        while (chain.history().step()) {
            steps++;
        }
        return steps;
    }

    private FinalChain add(Block block) {
        consensus.offer(List.of(certify(block.header())));
        assertThat(chain.acceptBlock(block, START_MILLIS)).isInstanceOf(BlockOutcome.Connected.class);
        skipped = 0;
        return this;
    }

    /** The next block, which is invalid if the founder does not have so much. */
    public Block draft(long mon, boolean endsEpoch) {
        return draft(mon, endsEpoch ? SECOND.publicKey() : PublicKey.ZERO);
    }

    private Block draft(long mon, PublicKey ballot) {
        BlockHash network = chain.networkHash();
        long nonce = chain.account(FOUNDER.publicKey()).nextNonce();
        List<Transaction> payment = List.of(TransferBody.of(
                        Genesis.networkId(network), FOUNDER.publicKey(), nonce, SECOND.publicKey(), Amount.ofMon(mon))
                .sign(FOUNDER, network, new byte[32]));
        HeaderTemplate template = chain.template(START_MILLIS + 1_000 * (nonce + 1));
        BlockHeader header = new BlockHeader(
                template.rules(),
                template.height(),
                template.parent(),
                Block.transactionsRoot(payment),
                template.stateRoot(),
                template.timestampMillis(),
                template.target(),
                FOUNDER.publicKey(),
                0);
        return new Block(consensus.propose(header, consensus.state().tipSlot() + skipped + 1, ballot), payment);
    }

    public Certificate certify(BlockHeader header) {
        EpochState state = consensus.state();
        VoteStatement statement = new VoteStatement(
                state.validators().epochId(state.epoch()),
                Proposal.of(header).slot(),
                VoteKind.FINALIZE,
                header.hash());
        List<Vote> votes = new ArrayList<>();
        Stream.of(FOUNDER, SECOND)
                .filter(key -> state.validators().contains(key.publicKey()))
                .forEach(key -> votes.add(Vote.sign(statement, chain.networkHash(), key)));
        return Certificate.of(votes, state.validators());
    }
}
