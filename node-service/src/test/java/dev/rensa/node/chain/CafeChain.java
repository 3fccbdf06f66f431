package dev.rensa.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.asset.AssetIndex;
import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.block.HeaderTemplate;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.chain.state.CheckpointState;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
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
import dev.rensa.protocol.state.BucketRoots;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.transaction.Transaction;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A network with assets and one validator, whose blocks get the times that a test names. Checkpoints: every fourth. */
public final class CafeChain {
    public static final PrivateKey ISSUER = TestNetwork.key(0);
    public static final PrivateKey HANAKO = TestNetwork.key(1);
    public static final PrivateKey TARO = TestNetwork.key(2);
    public static final PublicKey SHOP = TestNetwork.account(3);
    public static final PublicKey KIOSK = TestNetwork.account(4);

    /** Its days are those of Japan. */
    public static final AssetDefinition POINT = definition("POINT", 0, 540);

    public static final AssetDefinition YEN = definition("YEN", 2, 0);

    public static final Genesis GENESIS =
            genesis(Instant.parse("2026-01-01T00:00:00Z").toEpochMilli(), List.of());

    private static final long DEADLINE = Instant.parse("2026-02-10T00:00:00Z").toEpochMilli();

    /** Hanako reserves points for the shop. */
    static final HoldTerms RESERVATION = new HoldTerms(
            HANAKO.publicKey(), SHOP, new Leg(POINT.id(), day("2026-06-30"), 100), Leg.NONE, DEADLINE, 0, "");

    /** The issuer offers coins for Hanako's yen. */
    static final HoldTerms OFFER = new HoldTerms(
            ISSUER.publicKey(),
            HANAKO.publicKey(),
            Leg.ofCoins(300),
            new Leg(YEN.id(), Day.NEVER, 50),
            DEADLINE,
            0,
            "");

    private final Chain chain;
    private final VotingConsensus consensus;
    private final Map<BlockHash, Certificate> certificates = new HashMap<>();
    private long nowMillis;
    private int rules = RulesVersion.ASSETS;

    public CafeChain(ChainStorage storage) {
        this(GENESIS, storage, 100);
    }

    public CafeChain(Genesis genesis, ChainStorage storage, int maxReorganisationDepth) {
        consensus = new VotingConsensus(genesis, genesis.networkHash(), storage);
        chain = Chain.open(genesis, storage, maxReorganisationDepth, BackgroundWork.AT_ONCE, consensus);
    }

    public static Genesis genesis(long timeMillis, List<HashedEntry> assetEntries) {
        return new Genesis(
                "cafe",
                "rns",
                "RNS",
                timeMillis,
                QuorumRules.TARGET,
                QuorumRules.TARGET,
                Retargeting.NONE,
                1_000,
                600_000,
                Amount.ZERO,
                1,
                4,
                1_048_576,
                Amount.ZERO,
                List.of(new Allocation(ISSUER.publicKey(), Amount.ofCoins(10))),
                Optional.of(new QuorumRules(new Validators(List.of(ISSUER.publicKey())), 60_000, RulesVersion.ASSETS)),
                assetEntries);
    }

    private static AssetDefinition definition(String symbol, int decimals, int offsetMinutes) {
        return new AssetDefinition(
                ISSUER.publicKey(),
                symbol,
                symbol,
                decimals,
                offsetMinutes,
                0,
                Set.of(AssetFlag.TRANSFERABLE, AssetFlag.CONTROLLABLE));
    }

    public static Day day(String date) {
        return Day.of(LocalDate.parse(date));
    }

    public static AssetOperation issue(AssetDefinition asset, PrivateKey to, Day lastDay, long amount) {
        return new AssetOperation.Issue(asset.id(), to.publicKey(), lastDay, amount, "");
    }

    public static AssetOperation redeem(PublicKey shop, Day lastDay, long amount) {
        return new AssetOperation.Redeem(POINT.id(), shop, lastDay, amount, "");
    }

    /** Blocks 1 to 6. At their end Hanako has three lots, one of them expired, and Taro is frozen without any. */
    public CafeChain story() {
        Day january = day("2026-01-31");
        Day june = day("2026-06-30");
        at("2026-01-10T03:00:00Z")
                .send(ISSUER, new AssetOperation.Define(POINT, ""), new AssetOperation.Define(YEN, ""));
        send(
                ISSUER,
                issue(POINT, HANAKO, january, 500),
                issue(POINT, HANAKO, june, 300),
                issue(POINT, TARO, june, 70),
                issue(YEN, HANAKO, Day.NEVER, 1_050));
        at("2026-01-31T14:59:59Z")
                .send(HANAKO, redeem(SHOP, january, 120), redeem(KIOSK, january, 130), redeem(SHOP, june, 20));
        // February has begun in Japan.
        at("2026-01-31T15:00:00Z").send(HANAKO, redeem(SHOP, june, 5));
        at("2026-02-02T00:00:00Z").send(TARO, redeem(KIOSK, june, 70));
        return send(ISSUER, new AssetOperation.SetStanding(OperationKind.FREEZE, POINT.id(), TARO.publicKey(), ""));
    }

    /** Switches to rules 3, and adds two blocks in March. They undo parts of blocks 2 and 3 of the story. */
    public CafeChain undoSales() {
        rules = RulesVersion.REFUNDS;
        Day june = day("2026-06-30");
        at("2026-03-05T03:00:00Z")
                .send(
                        ISSUER,
                        refund(SHOP, day("2026-03-05"), 100),
                        refund(SHOP, june, 20),
                        new AssetOperation.Revoke(POINT.id(), HANAKO.publicKey(), transactionIn(2), june, 30, ""));
        return at("2026-03-06T03:00:00Z")
                .send(ISSUER, refund(KIOSK, june, 7), new AssetOperation.Appoint(POINT.id(), KIOSK, ""));
    }

    /** Adds a block of rules 3, so that the next one can switch to rules 4. */
    public CafeChain withHolds() {
        rules = RulesVersion.REFUNDS;
        send(ISSUER);
        rules = RulesVersion.HOLDS;
        return this;
    }

    /** Adds two blocks after {@link #withHolds}, with {@link #RESERVATION} and {@link #OFFER}. */
    public CafeChain placeHolds() {
        return send(HANAKO, new HoldOperation.Place(RESERVATION)).send(ISSUER, new HoldOperation.Place(OFFER));
    }

    private AssetOperation refund(PublicKey shop, Day lastDay, long amount) {
        return new AssetOperation.Refund(POINT.id(), HANAKO.publicKey(), shop, transactionIn(3), lastDay, amount, "");
    }

    public TransactionId transactionIn(long height) {
        return chain.canonicalHash(height)
                .flatMap(chain::block)
                .orElseThrow()
                .transactions()
                .getFirst()
                .id();
    }

    public CafeChain at(String time) {
        return at(Instant.parse(time).toEpochMilli());
    }

    public CafeChain at(long timeMillis) {
        nowMillis = timeMillis;
        return this;
    }

    /** Adds blocks in which Hanako redeems one point. */
    public CafeChain growTo(long height) {
        while (chain.head().height() < height) {
            send(HANAKO, redeem(SHOP, day("2026-06-30"), 1));
        }
        return this;
    }

    /** Adds a block with one transaction. */
    public CafeChain send(PrivateKey sender, AssetOperation... operations) {
        BlockHash network = chain.networkHash();
        long nonce = chain.account(sender.publicKey()).nextNonce();
        long definitions = Stream.of(operations)
                .filter(it -> it.kind() == OperationKind.DEFINE)
                .count();
        return add(AssetBody.of(Genesis.networkId(network), sender.publicKey(), nonce, List.of(operations))
                .withFee(Amount.ofCoins(definitions))
                .sign(sender, network, new byte[32]));
    }

    /** The same for a signed transaction. The block switches to the next rules if the transaction needs them. */
    public CafeChain add(Transaction transaction) {
        BlockHash network = chain.networkHash();
        List<Transaction> body = List.of(transaction);
        rules = transaction.joint().isPresent() ? Math.max(rules, RulesVersion.of(transaction)) : rules;
        HeaderTemplate template = chain.template(nowMillis);
        BlockHeader draft = new BlockHeader(
                rules,
                template.height(),
                template.parent(),
                Block.transactionsRoot(body),
                template.stateRoot(),
                template.timestampMillis(),
                template.target(),
                ISSUER.publicKey(),
                0);
        BlockHeader header = consensus.propose(draft, template.height(), PublicKey.ZERO);
        Validators validators = consensus.state().validators();
        VoteStatement statement =
                new VoteStatement(validators.epochId(0), template.height(), VoteKind.FINALIZE, header.hash());
        certificates.put(header.hash(), Certificate.of(List.of(Vote.sign(statement, network, ISSUER)), validators));
        consensus.offer(List.of(certificates.get(header.hash())));
        assertThat(chain.acceptBlock(new Block(header, body), nowMillis)).isInstanceOf(BlockOutcome.Connected.class);
        return this;
    }

    /** Takes the headers of another node that this one lacks. */
    public CafeChain takeHeaders(CafeChain source) {
        List<BlockHeader> headers =
                source.chain.headersAfter(List.of(chain.bestHeader().hash()), 1_000);
        if (!headers.isEmpty()) {
            consensus.offer(headers.stream()
                    .map(header -> source.certificates.get(header.hash()))
                    .toList());
            assertThat(chain.acceptHeaders(headers, source.nowMillis)).isInstanceOf(HeaderOutcome.Accepted.class);
        }
        return this;
    }

    /** Offers the newest header of another node, with its certificate. */
    HeaderOutcome offerHead(CafeChain source) {
        consensus.offer(source.certificates.values());
        return chain.acceptHeaders(List.of(source.chain.head().header()), source.nowMillis);
    }

    /** Takes the blocks of another node above this one's head. */
    public CafeChain follow(CafeChain source) {
        takeHeaders(source);
        for (long height = chain.head().height() + 1;
                height <= source.chain.head().height();
                height++) {
            chain.acceptBlock(
                    source.chain
                            .canonicalHash(height)
                            .flatMap(source.chain::block)
                            .orElseThrow(),
                    source.nowMillis);
        }
        assertThat(chain.head()).isEqualTo(source.chain.head());
        return this;
    }

    /** Stores a state like a joining node, up to the step that would make it the head's. */
    public CafeChain download(CheckpointState state) {
        StateImport imports = chain.stateImport();
        imports.begin(state.block(), state.roots());
        imports.store(0, state.buckets(0, BucketRoots.BUCKETS, Long.MAX_VALUE).orElseThrow());
        while (!imports.prepare()) {
            // A few thousand rows a step.
        }
        return this;
    }

    public Chain chain() {
        return chain;
    }

    public VotingConsensus consensus() {
        return consensus;
    }

    /** The rows of the indexes of assets, in hexadecimal. */
    public static Map<String, String> indexes(StorageReader storage) {
        Map<String, String> rows = new TreeMap<>();
        HexFormat hex = HexFormat.of();
        storage.scan(
                AssetIndex.COLUMN,
                AssetIndex.firstKey(),
                AssetIndex.endKey(),
                (key, value) -> rows.put(hex.formatHex(key), hex.formatHex(value)));
        return rows;
    }
}
