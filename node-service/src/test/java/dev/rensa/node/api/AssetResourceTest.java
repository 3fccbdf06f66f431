package dev.rensa.node.api;

import static dev.rensa.node.chain.CafeChain.HANAKO;
import static dev.rensa.node.chain.CafeChain.ISSUER;
import static dev.rensa.node.chain.CafeChain.KIOSK;
import static dev.rensa.node.chain.CafeChain.POINT;
import static dev.rensa.node.chain.CafeChain.SHOP;
import static dev.rensa.node.chain.CafeChain.TARO;
import static dev.rensa.node.chain.CafeChain.YEN;
import static dev.rensa.node.chain.CafeChain.day;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.rensa.node.chain.CafeChain;
import dev.rensa.node.chain.Seed;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountProofView;
import dev.rensa.protocol.api.asset.AssetDaysView;
import dev.rensa.protocol.api.asset.AssetDaysView.DayFigures;
import dev.rensa.protocol.api.asset.AssetsPage;
import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.api.asset.LotsView.LotView;
import dev.rensa.protocol.api.asset.LotsView.StandingView;
import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.api.asset.StatementView.ShopView;
import dev.rensa.protocol.api.asset.TotalsView;
import dev.rensa.protocol.api.proof.LotProofView;
import dev.rensa.protocol.api.route.AssetApi;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.state.AccountKey;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.service.books.StatementCsv;
import dev.rensa.service.http.ProblemException;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The answers about the assets of {@link CafeChain#story}. */
class AssetResourceTest {

    private final CafeChain cafe = new CafeChain(new InMemoryStorage()).story();
    private long clockMillis;
    private final AssetResource api =
            new AssetResource(cafe.chain(), () -> new BlockContext(RulesVersion.ASSETS, clockMillis, "RNS"));

    @Test
    void shouldListAssetsBySymbolAndFindThemByBothNames() {
        AssetsPage first = api.assets(null, 1);
        AssetsPage second = api.assets(first.next(), 1);

        assertThat(first.assets()).containsExactly(api.asset("POINT"));
        assertThat(second.assets()).containsExactly(api.asset(YEN.id().toHex()));
        assertThat(second.next()).isNull();
        assertThat(api.asset("POINT").totals()).isEqualTo(new TotalsView(870, 345, 250, 275));
    }

    @Test
    void shouldStateAMonthInTheOffsetOfTheAsset() {
        StatementView january = api.assetStatement("POINT", null, "2026-01-31");

        assertThat(january.from()).isEqualTo("2026-01-01");
        assertThat(january.closed()).isTrue();
        assertThat(january.opening()).isEqualTo(new TotalsView(0, 0, 0, 0));
        assertThat(january.closing()).isEqualTo(new TotalsView(870, 270, 250, 350));
        assertThat(january.shops())
                .containsExactly(new ShopView(address(SHOP), 140, 0), new ShopView(address(KIOSK), 130, 0));
        assertThat(january.unlisted()).isZero();
    }

    @Test
    void shouldLetLotsExpireByTheClockButCloseAPeriodOnlyByABlock() {
        clockMillis = POINT.endMillis(day("2026-06-30")) - 1;
        assertThat(api.assetStatement("POINT", "2026-02-01", "2026-12-31").expired())
                .isZero();
        assertThat(api.assetStatement("POINT", "2027-01-01", null).opening().outstanding())
                .isEqualTo(275);

        clockMillis++;
        StatementView half = api.assetStatement("POINT", "2026-02-01", "2026-06-30");

        assertThat(List.of(half.issued(), half.redeemed(), half.expired())).containsExactly(0L, 75L, 275L);
        assertThat(half.closed()).isFalse();
        assertThat(api.asset("POINT").totals().outstanding()).isZero();
        assertThat(api.lots(address(HANAKO.publicKey()), "POINT", null, 10).lots())
                .hasSize(2)
                .allMatch(LotView::expired);
    }

    @Test
    void shouldSumShopsOverAnyPeriod() {
        Random random = new Random(Seed.print("AssetResourceTest"));
        cafe.send(ISSUER, CafeChain.issue(POINT, HANAKO, Day.NEVER, 1L << 50));
        TreeMap<Integer, Long> redeemed = new TreeMap<>();
        int first = day("2026-03-01").number();
        for (int number = first, bit = 0; bit < 40; bit++, number += 1 + random.nextInt(150)) {
            cafe.at(POINT.startMillis(new Day(number))).send(HANAKO, CafeChain.redeem(KIOSK, Day.NEVER, 1L << bit));
            redeemed.put(number, 1L << bit);
        }

        for (int from : redeemed.keySet()) {
            for (int to : redeemed.tailMap(from, false).keySet()) {
                int begin = from + random.nextInt(2);
                int end = Math.max(begin, to - random.nextInt(2));
                long expected = redeemed.subMap(begin, end + 1).values().stream()
                        .mapToLong(it -> it)
                        .sum();

                StatementView statement =
                        api.assetStatement("POINT", new Day(begin).toString(), new Day(end).toString());

                assertThat(List.of(statement.redeemed(), statement.unlisted())).containsExactly(expected, 0L);
                assertThat(api.assetShops("POINT", statement.from(), statement.to(), address(KIOSK), null, 1)
                                .shops())
                        .containsExactly(new ShopView(address(KIOSK), expected, 0));
            }
        }
    }

    @Test
    void shouldPageShopsWhoseRedemptionsLieInSeveralRunsOfDays() {
        Random random = new Random(Seed.print("AssetResourceTest"));
        cafe.send(ISSUER, CafeChain.issue(POINT, HANAKO, Day.NEVER, 1L << 50));
        List<PublicKey> shops = IntStream.range(100, 112)
                .mapToObj(AssetResourceTest::madeUpShop)
                .toList();
        TreeMap<PublicKey, Long> sums = new TreeMap<>();
        for (int number = day("2026-03-01").number(), bit = 0; bit < 40; bit++, number += random.nextInt(9)) {
            PublicKey shop = shops.get(random.nextInt(shops.size()));
            cafe.at(POINT.startMillis(new Day(number)) + bit * 1_000L)
                    .send(HANAKO, CafeChain.redeem(shop, Day.NEVER, 1L << bit));
            sums.merge(shop, 1L << bit, Long::sum);
        }
        List<ShopView> expected = new ArrayList<>();
        sums.forEach((shop, sum) -> expected.add(new ShopView(address(shop), sum, 0)));

        for (int limit = 1; limit <= expected.size(); limit++) {
            List<ShopView> listed = new ArrayList<>();
            String after = null;
            do {
                ShopsPage page = api.assetShops("POINT", "2026-03-01", "9999-12-31", null, after, limit);
                assertThat(page.shops())
                        .hasSize(Math.min(limit, expected.size() - listed.size()))
                        .isNotEmpty();
                listed.addAll(page.shops());
                after = page.next();
            } while (after != null);

            assertThat(listed).as("pages of %d", limit).isEqualTo(expected);
        }
    }

    @Test
    @Tag("slow")
    void shouldFindARealShopAmongAHundredThousandMadeUpOnes() {
        cafe.send(ISSUER, CafeChain.issue(POINT, HANAKO, Day.NEVER, 100_000));
        for (int block = 0; block < 1_000; block++) {
            cafe.send(
                    HANAKO,
                    IntStream.range(100 * block, 100 * block + 100)
                            .mapToObj(AssetResourceTest::madeUpShop)
                            .map(shop -> CafeChain.redeem(shop, Day.NEVER, 1))
                            .toArray(AssetOperation[]::new));
        }

        ShopsPage one = api.assetShops("POINT", null, null, address(SHOP), null, 1);
        List<ShopView> listed = new ArrayList<>();
        String after = null;
        do {
            ShopsPage page = api.assetShops("POINT", null, null, null, after, 1_000);
            listed.addAll(page.shops());
            after = page.next();
        } while (after != null);

        assertThat(api.assetStatement("POINT", null, null).shops()).isEmpty();
        assertThat(one.shops()).containsExactly(new ShopView(address(SHOP), 5, 0));
        assertThat(one.complete()).isTrue();
        assertThat(listed).hasSize(100_002).contains(one.shops().getFirst());
    }

    private static PublicKey madeUpShop(int number) {
        return PublicKey.of(Sha256.hash(Integer.toString(number).getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void shouldSayWhichSumsANodeLacksAfterASnapshot() {
        CafeChain joined = new CafeChain(new InMemoryStorage())
                .takeHeaders(cafe.growTo(13))
                .download(cafe.chain().committedStates().getFirst().state());
        assertThat(joined.chain().installer().install()).isTrue();
        joined.follow(cafe);
        AssetResource late = new AssetResource(joined.chain(), () -> new BlockContext(RulesVersion.ASSETS, 0, "RNS"));
        Set<Boolean> seen = new HashSet<>();

        for (DayFigures day : api.assetDays("POINT", null, null).days()) {
            for (String to : List.of(day.day(), "2026-12-31")) {
                ShopsPage page = late.assetShops("POINT", day.day(), to, null, null, 10);
                ShopsPage whole = api.assetShops("POINT", day.day(), to, null, null, 10);

                assertThat(page.complete())
                        .as("%s to %s", day.day(), to)
                        .isEqualTo(page.shops().equals(whole.shops()));
                seen.add(page.complete());
            }
        }

        assertThat(seen).hasSize(2);
    }

    @Test
    void shouldListTheDaysThatHaveFigures() {
        assertThat(api.assetDays("POINT", null, null).days())
                .containsExactly(
                        new DayFigures("2026-01-10", 870, 0, 0, 0, 0),
                        new DayFigures("2026-01-31", 0, 270, 250, 0, 0),
                        new DayFigures("2026-02-01", 0, 5, 0, 0, 0),
                        new DayFigures("2026-02-02", 0, 70, 0, 0, 0),
                        new DayFigures("2026-06-30", 0, 0, 275, 0, 0));
        AssetDaysView one = api.assetDays("POINT", "2026-02-01", "2026-02-01");
        assertThat(one.days()).containsExactly(new DayFigures("2026-02-01", 0, 5, 0, 0, 0));
        assertThat(one.opening().outstanding()).isEqualTo(350);
    }

    @Test
    void shouldWriteAStatementForSpreadsheets() {
        try (Response csv = api.assetStatementCsv("YEN", "2026-01-01", "2026-01-31")) {
            assertThat(csv.getHeaderString("Content-Disposition")).contains("YEN-2026-01-01-2026-01-31.csv");
            assertThat(new String((byte[]) csv.getEntity(), StandardCharsets.UTF_8))
                    .contains("\"YEN\",\"2026-01-01\",\"2026-01-31\",\"closed\",\"closing\",,10.5\r\n");
        }
        assertThat(new String(StatementCsv.toBytes(api.assetStatement("POINT", null, null)), StandardCharsets.UTF_8))
                .contains("\"open\",\"opening\",,350\r\n", "\"shop\",\"" + address(KIOSK) + "\",70\r\n");
    }

    @Test
    void shouldPageLotsAndStandingsTogether() {
        cafe.send(ISSUER, new AssetOperation.SetStanding(OperationKind.ADMIT, POINT.id(), HANAKO.publicKey(), ""));
        String hanako = address(HANAKO.publicKey());
        String point = POINT.id().toHex();
        List<Object> paged = new ArrayList<>();
        String after = null;
        do {
            LotsView page = api.lots(hanako, "POINT", after, 1);
            paged.addAll(page.standings());
            paged.addAll(page.lots());
            after = page.next();
        } while (after != null && paged.size() < 10);

        assertThat(paged)
                .containsExactly(
                        new StandingView(point, true, false),
                        new LotView(point, "2026-01-31", 250, true),
                        new LotView(point, "2026-06-30", 275, false));
        for (String asset : Arrays.asList("POINT", null)) {
            assertThat(api.lotsOfAccounts(hanako, asset).accounts())
                    .containsExactly(api.lots(hanako, asset, null, AssetApi.LOTS_PER_ACCOUNT));
        }
        assertThat(api.lots(hanako, null, null, 4).lots())
                .hasSize(3)
                .contains(new LotView(YEN.id().toHex(), null, 1_050, false));
        assertThat(api.lots(hanako, "POINT", "f".repeat(72), 4).lots()).isEmpty();
        assertThat(List.of(api.lots(hanako, null, null, 4), api.lots(address(SHOP), null, null, 4)))
                .extracting(LotsView::known, LotsView::nextNonce, LotsView::next)
                .containsExactly(tuple(true, 2L, null), tuple(false, 0L, null));
    }

    @Test
    void shouldProveALotAndItsAbsenceWithAHeader() {
        BlockHeader header = cafe.growTo(8).chain().head().header();
        LotKey held = new LotKey(TARO.publicKey(), POINT.id(), day("2026-06-30"));
        LotKey none = new LotKey(TARO.publicKey(), POINT.id(), Day.NEVER);

        LotProofView present = api.lotProof(address(TARO.publicKey()), "POINT", "2026-06-30");
        LotProofView absent = api.lotProof(address(TARO.publicKey()), "POINT", "never");

        assertThat(present.verify(held, header, CafeChain.GENESIS)).contains(new Lot(held, 70));
        assertThat(absent.verify(none, header, CafeChain.GENESIS)).contains(none.absent());
        assertThat(present.verify(none, header, CafeChain.GENESIS)).isEmpty();
        assertThat(List.of(claiming(present, 71, present), claiming(present, 0, present), claiming(present, 0, absent)))
                .allMatch(
                        forged -> forged.verify(held, header, CafeChain.GENESIS).isEmpty());
        assertThat(claiming(absent, 1, absent).verify(none, header, CafeChain.GENESIS))
                .isEmpty();
    }

    @Test
    void shouldProveTheAbsenceOfAnAccountWhoseKeyBeginsTheKeyOfALot() {
        BlockHeader header = cafe.growTo(8).chain().head().header();
        Lot lot = new Lot(new LotKey(TARO.publicKey(), POINT.id(), day("2026-06-30")), 70);
        Address nobody = new Address("rns", PublicKey.of(lot.toBytes(), 0));
        CheckpointProof found = CheckpointProof.of(new AccountKey(nobody.key()), cafe.chain());

        AccountProofView view = AccountProofView.of(nobody, found.height(), found.header(), found.proof());

        assertThat(view.bucket()).containsExactly(HexFormat.of().formatHex(lot.toBytes()));
        assertThat(view.verify(nobody, header, 4)).contains(AccountState.absent(nobody.key()));
    }

    @Test
    void shouldNameWhatIsWrongWithARequest() {
        assertRefused(() -> api.asset("MILE"), 404, "there is no asset MILE");
        assertRefused(() -> api.lots(address(SHOP), "point", null, 1), 404, "in capitals");
        assertRefused(() -> api.assetStatement("POINT", "2026-02-02", "2026-02-01"), 400, "ends before it begins");
        assertRefused(() -> api.assetStatement("POINT", null, "2026-02-30"), 400, "`to` must be a day that exists");
        assertRefused(() -> api.assetDays("POINT", "1969-12-31", null), 400, "`from`");
        assertRefused(() -> api.lotProof(address(SHOP), "POINT", "soon"), 400, "`lastDay`");
    }

    private static LotProofView claiming(LotProofView view, long amount, LotProofView proofOf) {
        return new LotProofView(
                view.address(), view.asset(), view.lastDay(), amount, view.height(), view.header(), proofOf.proof());
    }

    private static void assertRefused(ThrowingCallable request, int status, String detail) {
        assertThatThrownBy(request)
                .hasMessageContaining(detail)
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        e -> assertThat(e.problem().status()).isEqualTo(status));
    }

    private static String address(PublicKey key) {
        return new Address("rns", key).toString();
    }
}
