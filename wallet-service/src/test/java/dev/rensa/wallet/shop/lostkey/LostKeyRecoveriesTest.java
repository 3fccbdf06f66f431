package dev.rensa.wallet.shop.lostkey;

import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import java.util.Map;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.ShopBench;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.TransferState;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whoever has the lost key passes one point on before each block. */
class LostKeyRecoveriesTest {

    private static final PublicKey NEW_ACCOUNT = PublicKey.fromHex("11".repeat(32));
    private static final PublicKey ACCOMPLICE = PublicKey.fromHex("22".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final PrivateKey finder = PrivateKey.of(HexFormat.of().parseHex("08".repeat(32)));
    private final PublicKey lost = finder.publicKey();
    private ShopBench shop;
    private Account issuer;
    private AssetDefinition points;

    @BeforeEach
    void open() {
        shop = new ShopBench(TestDatabase.sqlite(directory), directory, chain);
        issuer = shop.wallet.faucet();
        points = OutsideIssuer.definition(issuer.key(), "POINT");
        shop.wallet.round();
        shop.carryOut(issuer, new Define(points, ""), new Issue(points.id(), lost, Day.NEVER, 100_000, ""));
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void shouldFreezeAndMoveMoreLotsThanOneTransactionHoldsAcrossARestart() {
        int today = points.dayAt(chain.timeMillis()).number();
        shop.carryOut(
                issuer,
                IntStream.rangeClosed(1, 100)
                        .mapToObj(days -> new Issue(points.id(), lost, new Day(today + days), 1, ""))
                        .toArray(AssetOperation[]::new));
        String id = shop.recoveries
                .start(points, lost, NEW_ACCOUNT, "local")
                .recovery()
                .id();
        assertThat(shop.recoveries
                        .start(points, lost, NEW_ACCOUNT, "local")
                        .recovery()
                        .id())
                .isEqualTo(id);
        assertThatThrownBy(() -> shop.recoveries.start(points, lost, ACCOMPLICE, "local"))
                .hasMessageContaining("another recipient");
        shop.close();
        shop = new ShopBench(TestDatabase.sqlite(directory), directory, chain);

        shop.runUntil(() -> {
            passOnePoint();
            return !shop.recoveries.find(id).orElseThrow().recovery().isOpen();
        });

        LostKeyRecoveries.Progress done = shop.recoveries.find(id).orElseThrow();
        assertThat(done.state()).isEqualTo("final");
        assertThat(done.moved()).isEqualTo(100_100 - chain.nextNonce(lost));
        assertThat(shop.lots(lost, points.id())).isEmpty();
        assertThat(shop.lots(NEW_ACCOUNT, points.id())).hasSize(101);
    }

    @Test
    void shouldEndAReclaimThatTheHolderOutrunsSoThatTheIssuerCanGoOn() {
        AssetClient client = new AssetClient(shop.wallet, issuer);
        TransferRequest stale = client.prepare(
                "lost",
                0,
                new SetStanding(OperationKind.FREEZE, points.id(), lost, ""),
                new Reclaim(points.id(), lost, NEW_ACCOUNT, Placeholders.NO_LOT, Placeholders.EVERYTHING, ""));
        passOnePoint();
        chain.mine();
        Transfer outrun = client.accept(stale);
        Transfer behind = client.request("next", new Issue(points.id(), NEW_ACCOUNT, Day.NEVER, 5, ""));

        shop.wallet.runUntil(() -> {
            synchronized (chain) {
                if (!shop.wallet.current(outrun).isBeingCancelled()) {
                    chain.loseMempool();
                }
                passOnePoint();
                chain.mine();
            }
            return shop.wallet.isIn(behind, TransferState.FINAL);
        });

        assertThat(shop.wallet.current(outrun).state()).isEqualTo(TransferState.FAILED);
        assertThat(shop.wallet.current(outrun).reason()).contains("keeps moving");
    }

    @Test
    void shouldRecoverWhatTheFinderHasHeldForAnAccomplice() {
        long deadline = chain.timeMillis() + HoldTerms.MAX_AHEAD_MILLIS;
        List<AssetOperation> holds = IntStream.range(0, 100)
                .<AssetOperation>mapToObj(salt -> new HoldOperation.Place(
                        new HoldTerms(lost, ACCOMPLICE, new Leg(points.id(), Day.NEVER, 1_000), Leg.NONE, deadline, salt, "")))
                .toList();
        chain.mineExactly(List.of(AssetBody.of(Genesis.networkId(chain.network()), lost, 0, holds).sign(finder, chain.network(), new byte[32])));

        String id = shop.recoveries.start(points, lost, NEW_ACCOUNT, "local").recovery().id();
        shop.runUntil(() -> !shop.recoveries.find(id).orElseThrow().recovery().isOpen());

        assertThat(shop.recoveries.find(id).orElseThrow().state()).isEqualTo("final");
        assertThat(shop.lots(NEW_ACCOUNT, points.id())).containsExactly(Map.entry(Day.NEVER, 100_000L));
    }

    private void passOnePoint() {
        List<AssetOperation> send = List.of(new Send(points.id(), ACCOMPLICE, Day.NEVER, 1, ""));
        chain.submit(List.of(AssetBody.of(Genesis.networkId(chain.network()), lost, chain.nextNonce(lost), send)
                .sign(finder, chain.network(), new byte[32])));
    }
}
