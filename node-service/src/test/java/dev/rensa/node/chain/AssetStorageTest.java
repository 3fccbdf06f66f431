package dev.rensa.node.chain;

import static dev.rensa.node.chain.CafeChain.HANAKO;
import static dev.rensa.node.chain.CafeChain.ISSUER;
import static dev.rensa.node.chain.CafeChain.POINT;
import static dev.rensa.node.chain.CafeChain.SHOP;
import static dev.rensa.node.chain.CafeChain.TARO;
import static dev.rensa.node.chain.CafeChain.YEN;
import static dev.rensa.node.chain.CafeChain.day;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.node.chain.asset.AssetIndex;
import dev.rensa.node.chain.asset.ShopFigures;
import dev.rensa.node.chain.state.CheckpointState;
import dev.rensa.node.chain.state.CommittedState;
import dev.rensa.node.chain.state.IndexRebuild;
import dev.rensa.node.chain.state.StoredEntries;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageCodec;
import dev.rensa.node.quorum.finality.QuorumAudit;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountKey;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.HoldKey;
import dev.rensa.protocol.state.KnownAccount;
import dev.rensa.protocol.state.KnownAccountKey;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.StateBucket;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateProof;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The indexes of assets follow the state through undone blocks, crashes and snapshots, and the audit checks them. */
class AssetStorageTest {

    private final InMemoryStorage storage = new InMemoryStorage();
    private final CafeChain cafe = new CafeChain(storage).story();

    @Test
    void shouldHaveTheIndexesOfItsHeadWhenBlocksAreUndoneAndAfterACrash() {
        cafe.undoSales();
        assertThat(audit(storage).lots()).isEqualTo(4);
        Map<Long, Map<String, String>> afterCrash = new TreeMap<>();
        for (int commits = 0; !afterCrash.containsKey(8L); commits++) {
            InMemoryStorage disk = new InMemoryStorage();
            FaultyStorage faulty = new FaultyStorage(disk);
            CafeChain dying = new CafeChain(faulty);
            faulty.failAfter(commits, true);
            assertThatThrownBy(() -> dying.follow(cafe)).isInstanceOf(StorageException.class);
            long head = HeaderTree.read(disk, BlockHash.of(disk.get(Column.META, Ledger.HEAD_KEY)))
                    .height();
            assertThat(afterCrash.computeIfAbsent(head, _ -> CafeChain.indexes(disk)))
                    .isEqualTo(CafeChain.indexes(disk));
        }

        for (long height = 8; height > 0; height--) {
            assertThat(CafeChain.indexes(storage))
                    .as("after block %d", height)
                    .isNotEmpty()
                    .isEqualTo(afterCrash.get(height));
            cafe.chain()
                    .invalidate(cafe.chain().head().hash(), new Rejection(RejectionReason.INVALID_SIGNATURE, "undone"));
        }
        assertThat(CafeChain.indexes(storage)).isEmpty();
    }

    @Test
    void shouldOpenAndCloseHoldsAgainWhenTheirBlocksAreUndone() {
        List<Object> atFirst = holdsAndCoins(storage, cafe.withHolds());
        List<Object> whileOpen = holdsAndCoins(storage, cafe.placeHolds());
        endHolds();
        assertThat(holdsAndCoins(storage, cafe)).isNotEqualTo(atFirst).isNotEqualTo(whileOpen);

        undoTo(9);
        assertThat(holdsAndCoins(storage, cafe)).isEqualTo(whileOpen);
        undoTo(7);
        assertThat(holdsAndCoins(storage, cafe)).isEqualTo(atFirst);
    }

    @Test
    void shouldEndHoldsThatItKnowsOnlyFromACheckpoint() {
        cafe.withHolds().placeHolds().growTo(17);
        InMemoryStorage disk = new InMemoryStorage();
        CafeChain joined = new CafeChain(disk)
                .takeHeaders(cafe)
                .download(cafe.chain().committedStates().getFirst().state());
        joined.chain().installer().install();

        joined.follow(cafe);

        assertThat(joined.chain().baseHeight()).isEqualTo(12);
        assertThat(holdsAndCoins(disk, joined)).isEqualTo(holdsAndCoins(storage, cafe));
        assertThat(audit(disk).lots()).isEqualTo(3);
        endHolds();
        assertThat(holdsAndCoins(disk, joined.follow(cafe))).isEqualTo(holdsAndCoins(storage, cafe));
    }

    @Test
    void shouldEndHoldsWhoseBlocksArePruned() {
        Chain chain = cafe.withHolds().placeHolds().growTo(150).chain();
        chain.history().giveUpBefore(Long.MAX_VALUE, Long.MAX_VALUE);
        while (chain.history().step()) {
            // Some blocks a step.
        }
        assertThat(chain.canonicalHash(9).flatMap(chain::block)).isEmpty();
        assertThat(chain.atHead(state -> state.hold(CafeChain.OFFER.id())).orElseThrow())
                .contains(CafeChain.OFFER);

        endHolds();

        assertThat(chain.account(CafeChain.HANAKO.publicKey()).balance()).isEqualTo(Amount.ofMon(300));
    }

    @Test
    void shouldFailTheAuditIfTheIndexLacksAHold() {
        cafe.withHolds().placeHolds();
        assertThat(audit(storage).lots()).isEqualTo(3);
        StorageBatch damage = new StorageBatch();
        AssetIndex.stage(List.of(new HoldKey(CafeChain.OFFER).absent()), damage);

        storage.commit(damage);

        assertThatThrownBy(() -> audit(storage)).isInstanceOf(StorageException.class);
    }

    private void endHolds() {
        cafe.send(CafeChain.HANAKO, new HoldOperation.Take(CafeChain.OFFER, 300))
                .at(CafeChain.RESERVATION.deadlineMillis() + 1)
                .send(ISSUER, new HoldOperation.Release(CafeChain.RESERVATION));
    }

    private void undoTo(long height) {
        cafe.chain()
                .invalidate(
                        cafe.chain().canonicalHash(height + 1).orElseThrow(),
                        new Rejection(RejectionReason.INVALID_SIGNATURE, "undone"));
    }

    /** The entries and the index rows that holds change. */
    private static List<Object> holdsAndCoins(ChainStorage disk, CafeChain node) {
        List<Object> all = new ArrayList<>(node.chain()
                .entries(List.of(
                        new HoldKey(CafeChain.OFFER),
                        new HoldKey(CafeChain.RESERVATION),
                        new AccountKey(ISSUER.publicKey()),
                        new AccountKey(CafeChain.HANAKO.publicKey()))));
        disk.scan(
                AssetIndex.COLUMN,
                AssetIndex.firstKey(),
                AssetIndex.endOfCopies(),
                (key, value) -> all.add(Arrays.toString(key) + Arrays.toString(value)));
        return all;
    }

    @Test
    void shouldIndexOnlyTheLastOfTwoImportedStatesAndThenFollow() {
        List<CommittedState> states = cafe.growTo(13).chain().committedStates();
        InMemoryStorage disk = new InMemoryStorage();
        CafeChain joining =
                new CafeChain(disk).takeHeaders(cafe).download(states.getLast().state());
        assertThat(joining.chain().atHead(HeadState::head)).isEmpty();

        // Taro has a lot after block 4, and none after block 8.
        assertThat(joining.download(states.getFirst().state())
                        .chain()
                        .installer()
                        .install())
                .isTrue();
        joining.follow(cafe);

        assertThat(joining.chain().baseHeight()).isEqualTo(8);
        assertThat(listed(joining)).isEqualTo(listed(cafe));
        assertThat(joining.chain().atHead(state -> state.redemptions(POINT.id(), day("2026-01-01"), day("2026-12-31"))))
                .contains(Map.of(SHOP, new ShopFigures(5, 0)));
        assertThat(audit(disk).lots()).isEqualTo(3);
    }

    @Test
    void shouldAuditTheRedemptionsOfBlocksThatCannotBeUndoneAnyMore() {
        CheckpointState state =
                cafe.growTo(8).chain().committedStates().getFirst().state();
        InMemoryStorage disk = new InMemoryStorage();
        CafeChain joined =
                new CafeChain(CafeChain.GENESIS, disk, 7).takeHeaders(cafe).download(state);
        joined.chain().installer().install();
        joined.follow(cafe.growTo(13));

        assertThat(Ledger.undoFrom(disk)).isGreaterThan(5);
        assertThat(audit(disk).lots()).isEqualTo(3);
    }

    @Test
    void shouldBeginWithTheAssetsOfAGenesisAndReturnToThemWhenAnImportIsGivenUp() {
        List<HashedEntry> entries =
                new ArrayList<>(List.of(new KnownAccount(new KnownAccountKey(ISSUER.publicKey()), true)));
        storage.scan(Column.ACCOUNTS, new byte[0], null, (key, value) -> {
            if (StoredEntries.decode(key, value) instanceof HashedEntry entry) {
                entries.add(entry);
            }
        });
        Genesis genesis = CafeChain.genesis(cafe.chain().head().header().timestampMillis(), entries);
        InMemoryStorage disk = new InMemoryStorage();
        CafeChain copy = new CafeChain(genesis, disk, 100);
        assertThat(listed(copy)).isEqualTo(listed(cafe));
        Map<String, String> atFirst = CafeChain.indexes(disk);
        CafeChain source = new CafeChain(genesis, new InMemoryStorage(), 100)
                .send(ISSUER, CafeChain.issue(YEN, TARO, Day.NEVER, 1))
                .growTo(8);
        copy.takeHeaders(source)
                .download(source.chain().committedStates().getFirst().state());
        assertThat(CafeChain.indexes(disk)).isNotEqualTo(atFirst);

        CafeChain restarted = new CafeChain(genesis, disk, 100);
        assertThat(restarted.chain().installer().undoImport()).isTrue();

        assertThat(CafeChain.indexes(disk)).isEqualTo(atFirst);
        restarted.follow(source);
    }

    @Test
    void shouldKeepAnAccountWhosePartEndsBeforeALotWithTheSameKeyPrefix() {
        CheckpointState state =
                cafe.growTo(8).chain().committedStates().getFirst().state();
        Lot lot = new Lot(new LotKey(SHOP, POINT.id(), Day.NEVER), 1);
        AccountState account = new AccountState(PublicKey.of(lot.toBytes(), 0), Amount.ofMon(1), 0);
        int bucket = lot.stateKey().bucket();
        InMemoryStorage disk = new InMemoryStorage();
        StateImport imports = new CafeChain(disk).takeHeaders(cafe).chain().stateImport();
        imports.begin(state.block(), state.roots());

        imports.storePart(bucket, null, new StateBucket(List.of(account)), false);
        imports.storePart(bucket, account.stateKey(), new StateBucket(List.of(lot)), true);

        assertThat(StoredEntries.bucket(disk, bucket).entries()).containsExactly(account, lot);
    }

    @Test
    void shouldSendEveryKindOfEntryInAChunk() {
        cafe.withHolds().placeHolds();
        Set<Class<?>> kinds = new HashSet<>();
        storage.scan(Column.ACCOUNTS, new byte[0], null, (key, value) -> {
            StateEntry entry = StoredEntries.decode(key, value);
            int bucket = entry.stateKey().bucket();
            Message chunk =
                    new Message.StateChunk(BlockHash.ZERO, bucket, List.of(StoredEntries.bucket(storage, bucket)));

            assertThat(MessageCodec.decode(MessageCodec.encode(chunk))).isEqualTo(chunk);
            kinds.add(entry.getClass());
        });
        assertThat(kinds).hasSize(8);
    }

    @Test
    void shouldIndexMoreEntriesThanOneStepReads() {
        List<Lot> lots = IntStream.range(0, 10_001)
                .mapToObj(number -> new Lot(new LotKey(SHOP, POINT.id(), new Day(number)), 1))
                .toList();
        InMemoryStorage disk = new InMemoryStorage();
        StorageBatch batch = new StorageBatch();
        StoredEntries.stage(lots, batch);
        disk.commit(batch);
        IndexRebuild rebuild = new IndexRebuild(disk);
        StorageBatch rows = new StorageBatch();

        assertThat(rebuild.stageNext(rows)).isFalse();
        assertThat(rebuild.stageNext(rows)).isTrue();

        disk.commit(rows);
        assertThat(AssetIndex.holdings(disk, SHOP, null, new byte[0], 20_000)).isEqualTo(lots);
    }

    @Test
    void shouldHaveEarlierLotsAgainAfterARestart() {
        cafe.growTo(9);
        LotKey spent = new LotKey(TARO.publicKey(), POINT.id(), day("2026-06-30"));

        CommittedState committed =
                new CafeChain(storage).chain().committedStates().getFirst();

        StateProof proof = committed.state().prove(spent).orElseThrow().proof().orElseThrow();
        assertThat(proof.verify(spent, committed.header())).contains(new Lot(spent, 70));
    }

    @Test
    void shouldCountAccountsApartFromOtherEntriesAndFindAWrongIndex() {
        StateCensus census = audit(storage);
        assertThat(List.of(census.accounts(), census.assets(), census.lots())).containsExactly(3L, 2L, 3L);

        StorageBatch stray = new StorageBatch();
        AssetIndex.stage(List.of(new Lot(new LotKey(SHOP, YEN.id(), Day.NEVER), 1)), stray);
        storage.commit(stray);

        assertThatThrownBy(() -> audit(storage)).hasMessageContainingAll("the index of assets", "is unexpected");
    }

    @Test
    void shouldFindLotsThatTheTotalsLack() {
        StorageBatch stray = new StorageBatch();
        StoredEntries.stage(List.of(new Lot(new LotKey(SHOP, POINT.id(), Day.NEVER), 1)), stray);
        storage.commit(stray);

        assertThatThrownBy(() -> StateCensus.of(cafe.chain().head(), storage))
                .hasMessage("275 POINT are outstanding, but the unexpired lots hold 276 POINT");
    }

    private static List<Object> listed(CafeChain node) {
        return node.chain()
                .atHead(state -> List.<Object>of(
                        state.assets("", 10),
                        state.holdings(HANAKO.publicKey(), null, new byte[0], 10),
                        state.holdings(TARO.publicKey(), null, new byte[0], 10)))
                .orElseThrow();
    }

    private static StateCensus audit(ChainStorage audited) {
        Genesis genesis = CafeChain.GENESIS;
        ChainAudit audit =
                new ChainAudit(genesis, audited, new InMemoryStorage(), (_, _, _) -> {}, QuorumAudit.CHECKED);
        audit.checkHeaders();
        assertThat(audit.begin()).isPresent();
        for (long height = audit.baseHeight() + 1; height <= audit.headHeight(); height++) {
            audit.replay(audit.block(height));
        }
        return audit.compare();
    }
}
