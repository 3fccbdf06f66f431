package dev.rensa.node.quorum;

import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.quorum.SearchScene.Beginning;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The blocks and statements of a search, each as one object. The product's {@link VotingConsensus} completes every
 * header and checks every certificate, so ballots, epochs and the slot of a restore follow the real rules.
 */
final class SearchLedger {
    static final Signature SIGNATURE = Signature.of(new byte[Signature.LENGTH]);
    static final BlockHash NETWORK = BlockHash.fromHex("11".repeat(32));

    private static final long RESTORE_SLOT = 1_000_000;

    /** The blocks that can follow one parent in one slot. Every loss is at time 0. */
    enum Variant {
        /** The latest time that a quorum accepts before the loss: a minute ahead of clocks that are a minute ahead. */
        A(2 * AdjustedClock.WINDOW_MILLIS),
        /** Another block of a leader that lies or has lost its volume. */
        B(2 * AdjustedClock.WINDOW_MILLIS - 1),
        /** Validators vote for it only after the loss. */
        LATE(3 * AdjustedClock.WINDOW_MILLIS + 1);

        final long millis;

        Variant(long millis) {
            this.millis = millis;
        }
    }

    /** A block. Block 0 has no parent and no content. */
    static final class Link {
        final Link parent;
        final Block block;
        final BlockHash hash;
        final long height;
        final long slot;
        final Variant variant;
        private final Map<List<Object>, Link> children = new HashMap<>();
        private Head head;

        private Link(Link parent, Block block, long slot, Variant variant) {
            this.parent = parent;
            this.block = block;
            this.hash = parent == null ? NETWORK : block.hash();
            this.height = parent == null ? 0 : parent.height + 1;
            this.slot = slot;
            this.variant = variant;
        }

        /** This block or its ancestor at a height. */
        Link at(long lower) {
            return height > lower ? parent.at(lower) : this;
        }

        @Override
        public String toString() {
            return parent == null ? "block 0" : "block " + height + variant + "/" + slot + "/" + parent.slot;
        }
    }

    /** A chain whose newest block became final by one certificate. Its consensus is never changed. */
    record Head(Link link, VotingConsensus consensus, EpochState state) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Head head && consensus == head.consensus;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(consensus);
        }
    }

    /** What a vote or a certificate says. A statement to skip has no block. */
    static final class Statement {
        final int id;
        final long epoch;
        final Validators validators;
        final long slot;
        final VoteKind kind;
        final Link block;
        final Certificate certificate;

        /** The known statements that no honest validator signs beside this one. */
        Bits contradicting = Bits.NONE;

        private Statement(int id, EpochState state, Link block, VoteStatement real) {
            this.id = id;
            this.epoch = state.epoch();
            this.validators = state.validators();
            this.slot = real.slot();
            this.kind = real.kind();
            this.block = block;
            this.certificate = Certificate.of(
                    validators.keys().stream().map(key -> vote(real, key)).toList(), validators);
        }

        Vote voteOf(PublicKey key) {
            return vote(certificate.statement(), key);
        }

        @Override
        public String toString() {
            return kind.name().toLowerCase(Locale.ROOT) + (block == null ? "" : " " + block + " in") + " slot " + slot
                    + " of epoch " + epoch;
        }
    }

    final List<PublicKey> keys;
    final Genesis genesis;

    /** The head at which the search begins. */
    final Head base;

    private final List<Statement> statements = new ArrayList<>();
    private final Map<VoteStatement, Statement> known = new HashMap<>();
    private final Map<BlockHash, Link> links = new HashMap<>();
    private final Map<Hash, EpochState> epochs = new HashMap<>();
    private final Map<EpochState, Head> heads = new HashMap<>();
    private final Map<List<Object>, Optional<Head>> moves = new HashMap<>();
    private final PublicKey ballot;
    private Optional<TrustedBlock> restore = Optional.empty();

    /** Makes the blocks before the search. Every leader of epoch 0 votes for the change of the changed key, if any. */
    SearchLedger(SearchScene scene, int changed) {
        keys = IntStream.rangeClosed(1, scene.keys)
                .mapToObj(number -> PublicKey.fromHex("%064x".formatted(number)))
                .toList();
        ballot = changed < 0 ? PublicKey.ZERO : keys.get(changed);
        boolean isAdded = scene.beginning == Beginning.BEFORE_ADDING || scene.beginning == Beginning.AFTER_ADDING;
        Validators first = isAdded ? new Validators(keys).changedBy(ballot) : new Validators(keys);
        genesis = genesisOf(first);
        Link newest = new Link(null, null, 0, Variant.A);
        links.put(newest.hash, newest);
        newest.head = intern(newest, newConsensus());
        int blocks = switch (scene.beginning) {
            case BLOCK_0 -> 0;
            case RUNNING, RESTORE -> 1;
            case BEFORE_ADDING, BEFORE_REMOVING -> first.quorum() - 1;
            case AFTER_ADDING -> first.quorum();
        };
        for (int slot = 1; slot <= blocks; slot++) {
            newest = child(newest, slot, Variant.A);
        }
        if (scene.beginning == Beginning.RESTORE) {
            restore = Optional.of(new TrustedBlock(newest.height, newest.hash, RESTORE_SLOT));
        }
        base = headOf(newest);
    }

    private static Genesis genesisOf(Validators validators) {
        return new Genesis(
                "search",
                "s",
                "S",
                1_700_000_000_000L,
                QuorumRules.TARGET,
                QuorumRules.TARGET,
                Retargeting.NONE,
                100,
                600_000,
                Amount.ofCoins(1),
                40,
                1_000,
                16_384,
                Amount.ofMon(10),
                List.of(),
                Optional.of(new QuorumRules(validators, 60_000)));
    }

    private VotingConsensus newConsensus() {
        VotingConsensus consensus = new VotingConsensus(genesis, NETWORK, new InMemoryStorage());
        restore.ifPresent(consensus::trust);
        return consensus;
    }

    private Head intern(Link link, VotingConsensus consensus) {
        EpochState state = consensus.state();
        epochs.putIfAbsent(state.epochId(), state);
        return heads.computeIfAbsent(state, _ -> new Head(link, consensus, state));
    }

    /** The chain in which a block became final in its own slot. */
    Head headOf(Link link) {
        if (link.head == null) {
            link.head = after(headOf(link.parent), firstFinality(link)).orElseThrow();
        }
        return link.head;
    }

    private Statement firstFinality(Link link) {
        return statement(headOf(link.parent).state(), link.slot, VoteKind.FINALIZE, link);
    }

    /** Passes the headers up to a certified block to the product in one batch. Empty if the product refuses them. */
    Optional<Head> after(Head from, Statement finality) {
        List<Object> move = List.of(from, finality);
        if (!moves.containsKey(move)) {
            moves.put(move, admit(from, finality));
        }
        return moves.get(move);
    }

    private Optional<Head> admit(Head from, Statement finality) {
        List<BlockHeader> headers = new ArrayList<>();
        List<Certificate> certificates = new ArrayList<>(List.of(finality.certificate));
        for (Link link = finality.block; link.height > from.link().height; link = link.parent) {
            headers.addFirst(link.block.header());
            if (link != finality.block && headOf(link).consensus().epochs().isEnd(link.height)) {
                certificates.add(firstFinality(link).certificate);
            }
        }
        VotingConsensus consensus = newConsensus();
        byte[] saved = from.consensus().save(new ByteWriter(512)).toBytes();
        ByteReader.decodeAll(saved, reader -> {
            consensus.resume(reader);
            return consensus;
        });
        consensus.offer(certificates);
        if (headers.isEmpty() || consensus.admit(headers, new StorageBatch()).isPresent()) {
            return Optional.empty();
        }
        consensus.admitted();
        return Optional.of(intern(finality.block, consensus));
    }

    Link child(Link parent, long slot, Variant variant) {
        List<Object> place = List.of(slot, variant);
        if (!parent.children.containsKey(place)) {
            BlockHeader draft = new BlockHeader(
                    RulesVersion.ASSETS,
                    parent.height + 1,
                    parent.hash,
                    Block.transactionsRoot(List.of()),
                    Hash.ZERO,
                    variant.millis,
                    QuorumRules.TARGET,
                    keys.getFirst(),
                    0);
            Head before = headOf(parent);
            PublicKey wanted = before.state().epoch() == 0 ? ballot : PublicKey.ZERO;
            Block block = new Block(before.consensus().propose(draft, slot, wanted), List.of());
            Link link = new Link(parent, block, slot, variant);
            parent.children.put(place, link);
            links.put(link.hash, link);
        }
        return parent.children.get(place);
    }

    Link link(BlockHash hash) {
        return links.get(hash);
    }

    Statement statement(EpochState state, long slot, VoteKind kind, Link block) {
        return statement(new VoteStatement(state.epochId(), slot, kind, block.hash));
    }

    Statement statement(VoteStatement real) {
        Statement statement = known.get(real);
        if (statement == null) {
            statement = new Statement(statements.size(), epochs.get(real.epoch()), links.get(real.block()), real);
            for (Statement other : statements) {
                if (statement.voteOf(ballot).contradicts(other.voteOf(ballot))) {
                    statement.contradicting = statement.contradicting.with(other.id);
                    other.contradicting = other.contradicting.with(statement.id);
                }
            }
            statements.add(statement);
            known.put(real, statement);
        }
        return statement;
    }

    List<Statement> statements() {
        return statements;
    }

    List<Statement> statements(Bits ids) {
        return ids.stream().mapToObj(statements::get).toList();
    }

    static Vote vote(VoteStatement statement, PublicKey key) {
        return new Vote(statement, key, SIGNATURE);
    }
}
