package dev.rensa.bench.asset;

import dev.rensa.node.api.asset.HoldAnswers;
import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.Consensus;
import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.block.HeaderTemplate;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.quorum.finality.QuorumAudit;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.store.RocksStorage;
import dev.rensa.protocol.api.hold.HoldsPage;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.execution.AssetCalendar;
import dev.rensa.protocol.execution.OperationRules;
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
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's ledger in which every holder has three lots, opened in this process. Blocks pass the real rules, but nobody
 * checks the signatures of their transactions.
 */
final class HolderLedger implements AutoCloseable {

    static final LocalDate FIRST_DAY = LocalDate.of(2026, 1, 1);

    /** The history ends at noon of this day. It is also the last day of every holder's second lot. */
    static final LocalDate TODAY = LocalDate.of(2026, 3, 31);

    static final long UNITS_PER_LOT = 1_000;

    /** The first lots expire during the history. Redemptions take from the third. */
    private static final List<Day> LAST_DAYS =
            List.of(Day.of(LocalDate.of(2026, 2, 28)), Day.of(TODAY), Day.of(LocalDate.of(2026, 12, 31)));

    private static final int SHOPS = 1_000;
    private static final int HOLDERS_PER_TRANSACTION = AssetBody.MAX_OPERATIONS / LAST_DAYS.size();
    private static final int TRANSACTIONS_PER_BLOCK = 300;
    private static final int MAX_REORGANISATION = 10_000;

    /** No measured block is a checkpoint, whose state root a node computes in the background. */
    private static final long CHECKPOINT_INTERVAL = 100_000;

    private static final PrivateKey ISSUER = PrivateKey.of(hash("issuer", 0));
    private static final Signature NO_SIGNATURE = Signature.of(new byte[Signature.LENGTH]);

    static final AssetDefinition POINT = new AssetDefinition(ISSUER.publicKey(), "POINT", "Points", 0, 0, 0, Set.of());
    private static final AssetId POINT_ID = POINT.id();

    static final Genesis GENESIS = new Genesis(
            "bench-assets",
            "rns",
            "RNS",
            POINT.startMillis(Day.of(FIRST_DAY)),
            QuorumRules.TARGET,
            QuorumRules.TARGET,
            Retargeting.NONE,
            1_000,
            600_000,
            Amount.ZERO,
            1,
            CHECKPOINT_INTERVAL,
            4 << 20,
            Amount.ZERO,
            List.of(new Allocation(ISSUER.publicKey(), OperationRules.DEFINITION_FEE)),
            Optional.of(new QuorumRules(new Validators(List.of(ISSUER.publicKey())), 60_000, RulesVersion.ASSETS)));

    private static final int NETWORK_ID = Genesis.networkId(GENESIS.networkHash());

    private final RocksStorage storage;
    private final Consensus consensus;
    private final Chain chain;
    private final int holders;
    private int nextHolder;
    private int rules = RulesVersion.ASSETS;

    private HolderLedger(Path folder, int holders, Function<RocksStorage, Consensus> consensusOf) {
        // Not synced: the store is created again if a crash damages it.
        this.storage = RocksStorage.open(folder.resolve("node-0/chain"), false);
        this.consensus = consensusOf.apply(storage);
        this.chain = Chain.open(GENESIS, storage, MAX_REORGANISATION, BackgroundWork.AT_ONCE, consensus);
        this.holders = holders;
    }

    /** Issues all lots on the first day. On every later day, each shop accepts one redemption. */
    static void create(Path folder, int holders) {
        try (HolderLedger ledger = new HolderLedger(
                folder, holders, storage -> new VotingConsensus(GENESIS, GENESIS.networkHash(), storage))) {
            ledger.issueAll();
            for (LocalDate day :
                    FIRST_DAY.plusDays(1).datesUntil(TODAY.plusDays(1)).toList()) {
                ledger.connect(ledger.redemptions(
                        day.atTime(LocalTime.NOON).toInstant(ZoneOffset.UTC).toEpochMilli()));
            }
        }
    }

    /** Opens a ledger without its certificates, so that blocks can be undone. */
    static HolderLedger forTrials(Path folder, int holders) {
        return new HolderLedger(folder, holders, _ -> QuorumAudit.CHECKED);
    }

    /** Opens such a ledger without holders. Its blocks have the rules of holds. */
    static HolderLedger forHolds(Path folder) {
        HolderLedger ledger = forTrials(folder, 0);
        if (ledger.chain.head().height() == 0) {
            // A block raises the version by one at most.
            ledger.rules = RulesVersion.REFUNDS;
            ledger.connect(ledger.block(List.of(), GENESIS.timestampMillis()));
        }
        ledger.rules = RulesVersion.HOLDS;
        return ledger;
    }

    /** The sender's next transactions, one for each operation. */
    List<Transaction> oneEach(PublicKey sender, Stream<AssetOperation> operations) {
        long nonce = chain.account(sender).nextNonce();
        List<Transaction> transactions = new ArrayList<>();
        for (AssetOperation operation : operations.toList()) {
            transactions.add(AssetBody.of(NETWORK_ID, sender, nonce++, List.of(operation))
                    .withSignature(NO_SIGNATURE));
        }
        return transactions;
    }

    /** The first page of a list, as the node's API builds it. */
    HoldsPage holds(@Nullable PublicKey payer, @Nullable PublicKey payee, int limit) {
        return chain.atHead(state ->
                        new HoldAnswers(state, GENESIS.addressPrefix(), 0).page(payer, payee, null, null, limit))
                .orElseThrow();
    }

    /** Each block of redemptions has one for each shop. */
    static int shops(int holders) {
        return Math.min(SHOPS, holders);
    }

    private void issueAll() {
        List<Transaction> waiting = new ArrayList<>();
        waiting.add(AssetBody.of(NETWORK_ID, ISSUER.publicKey(), 0, List.of(new AssetOperation.Define(POINT, "")))
                .withFee(OperationRules.DEFINITION_FEE)
                .withSignature(NO_SIGNATURE));
        for (int first = 0, nonce = 1; first < holders; first += HOLDERS_PER_TRANSACTION, nonce++) {
            int end = Math.min(holders, first + HOLDERS_PER_TRANSACTION);
            List<AssetOperation> issues = new ArrayList<>();
            for (int number = first; number < end; number++) {
                PublicKey holder = PublicKey.of(hash("holder", number));
                LAST_DAYS.forEach(
                        day -> issues.add(new AssetOperation.Issue(POINT_ID, holder, day, UNITS_PER_LOT, "")));
            }
            waiting.add(
                    AssetBody.of(NETWORK_ID, ISSUER.publicKey(), nonce, issues).withSignature(NO_SIGNATURE));
            if (waiting.size() == TRANSACTIONS_PER_BLOCK || end == holders) {
                connect(block(List.copyOf(waiting), GENESIS.timestampMillis()));
                waiting.clear();
            }
        }
    }

    /** A block in which the next holders redeem one unit each. */
    Block redemptions(long timeMillis) {
        List<Transaction> transactions = new ArrayList<>();
        for (int shop = 0; shop < shops(holders); shop++) {
            PublicKey holder = PublicKey.of(hash("holder", nextHolder++ % holders));
            AssetOperation redeem =
                    new AssetOperation.Redeem(POINT_ID, PublicKey.of(hash("shop", shop)), LAST_DAYS.getLast(), 1, "");
            transactions.add(
                    AssetBody.of(NETWORK_ID, holder, chain.account(holder).nextNonce(), List.of(redeem))
                            .withSignature(NO_SIGNATURE));
        }
        return block(transactions, timeMillis);
    }

    Block block(List<Transaction> transactions, long timeMillis) {
        HeaderTemplate template = chain.template(timeMillis);
        BlockHeader header = new BlockHeader(
                rules,
                template.height(),
                template.parent(),
                Block.transactionsRoot(transactions),
                template.stateRoot(),
                template.timestampMillis(),
                template.target(),
                ISSUER.publicKey(),
                new Proposal(template.height(), false).toNonce());
        if (consensus instanceof VotingConsensus votes) {
            Validators validators = votes.state().validators();
            VoteStatement statement =
                    new VoteStatement(validators.epochId(0), template.height(), VoteKind.FINALIZE, header.hash());
            votes.offer(
                    List.of(Certificate.of(List.of(Vote.sign(statement, chain.networkHash(), ISSUER)), validators)));
        }
        return new Block(header, transactions);
    }

    void connect(Block block) {
        BlockOutcome outcome = chain.acceptBlock(block, block.header().timestampMillis());
        if (!(outcome instanceof BlockOutcome.Connected)) {
            throw new IllegalStateException("could not connect a generated block: " + outcome);
        }
    }

    /** Undoes the last block. */
    void undo() {
        chain.invalidate(chain.head().hash(), new Rejection(RejectionReason.INVALID_SIGNATURE, "it was a trial"));
    }

    /** The units that have expired at the time of the last block. */
    long expired() {
        return AssetCalendar.at(
                        chain.head().header().timestampMillis(),
                        chain.asset(POINT_ID).orElseThrow(),
                        chain)
                .expired();
    }

    private static byte[] hash(String what, int number) {
        return Sha256.hash((what + " " + number).getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void close() {
        storage.close();
    }
}
