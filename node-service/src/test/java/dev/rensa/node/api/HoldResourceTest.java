package dev.rensa.node.api;

import static dev.rensa.node.chain.CafeChain.HANAKO;
import static dev.rensa.node.chain.CafeChain.ISSUER;
import static dev.rensa.node.chain.CafeChain.POINT;
import static dev.rensa.node.chain.CafeChain.SHOP;
import static dev.rensa.node.chain.CafeChain.YEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.node.chain.CafeChain;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.hold.HeldList;
import dev.rensa.protocol.api.hold.HoldQuery;
import dev.rensa.protocol.api.hold.HoldView;
import dev.rensa.protocol.api.hold.HoldsPage;
import dev.rensa.protocol.api.hold.LegView;
import dev.rensa.protocol.api.route.HoldApi;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.service.http.ProblemException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node says about open holds. The tests name each hold by its memo. */
class HoldResourceTest {

    private static final long NOW = Instant.parse("2026-06-30T00:00:00Z").toEpochMilli();
    private static final Day JUNE = CafeChain.day("2026-06-30");
    private static final String CAFE = address(ISSUER.publicKey());
    private static final String CUSTOMER = address(HANAKO.publicKey());

    private final InMemoryStorage storage = new InMemoryStorage();
    private final CafeChain cafe = new CafeChain(storage).story().withHolds().at(NOW);
    private final Map<String, HoldTerms> holds = new HashMap<>();
    private long clockMillis = NOW;
    private final HoldResource api =
            new HoldResource(cafe.chain(), () -> new BlockContext(RulesVersion.HOLDS, clockMillis, "RNS"));

    @BeforeEach
    void placeHolds() {
        place("a", HANAKO, SHOP, new Leg(POINT.id(), JUNE, 70), 1);
        place("b", ISSUER, SHOP, Leg.ofCoins(1), 2);
        place("c", ISSUER, HANAKO.publicKey(), Leg.ofCoins(20), 3);
        place("d", HANAKO, SHOP, new Leg(POINT.id(), JUNE, 80), 4);
        place("e", ISSUER, SHOP, Leg.ofCoins(300), 5);
        place("f", HANAKO, ISSUER.publicKey(), new Leg(YEN.id(), Day.NEVER, 9), 6);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 6, 100})
    void shouldListEachSelectionInItsOrderWithPagesOfAnySize(int limit) {
        assertThat(list(null, null, null, limit)).isEqualTo("abcdef");
        assertThat(list(CAFE, null, null, limit)).isEqualTo("bce");
        assertThat(list(CUSTOMER, null, null, limit)).isEqualTo(POINT.id().compareTo(YEN.id()) < 0 ? "adf" : "fad");
        assertThat(list(null, address(SHOP), null, limit)).isEqualTo("ebda");
        assertThat(list(CAFE, address(SHOP), null, limit)).isEqualTo("be");
        assertThat(list(null, address(SHOP), "coins", limit)).isEqualTo("eb");
        assertThat(list(null, address(SHOP), "POINT", limit)).isEqualTo("da");
        assertThat(list(CUSTOMER, null, YEN.id().toHex(), limit)).isEqualTo("f");
        assertThat(list(address(SHOP), null, null, limit)).isEmpty();
    }

    @Test
    void shouldContinueAfterAHoldThatHasEndedAndAtADeadline() {
        String afterB = api.holds(null, null, null, null, 2).next();

        cafe.at(NOW + 2_001).send(ISSUER, new HoldOperation.Release(holds.get("b")));

        assertThat(memos(api.holds(null, null, null, afterB, 2))).isEqualTo("cd");
        assertThat(memos(api.holds(null, null, null, HoldQuery.fromDeadline(NOW + 5_000), 9)))
                .isEqualTo("ef");
    }

    @Test
    void shouldStayWithinTheSelectionWhateverTheCursorIs() {
        assertThat(memos(api.holds(null, address(SHOP), "POINT", "00".repeat(72), 9)))
                .isEqualTo("da");
        assertThat(memos(api.holds(null, address(SHOP), "coins", "ff".repeat(72), 9)))
                .isEmpty();
        assertThat(memos(api.holds(null, null, null, "ff".repeat(8), 9))).isEmpty();
    }

    @Test
    void shouldForgetAHoldWhenItEnds() {
        Map<String, String> before = CafeChain.indexes(storage);
        HoldTerms terms = place("g", ISSUER, HANAKO.publicKey(), Leg.ofCoins(5), 7);
        assertThat(api.hold(terms.id().toHex()).toTerms("rns")).contains(terms);

        cafe.send(HANAKO, new HoldOperation.Take(terms, 2));

        assertThat(CafeChain.indexes(storage)).isEqualTo(before);
        assertThatThrownBy(() -> api.hold(terms.id().toHex()))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("no open hold");
    }

    @Test
    void shouldAddUpWhatEachPayerHasReservedWithoutExpiredPoints() {
        LegView yen = new LegView(YEN.id().toHex(), null, 9);

        List<HeldList.HeldView> sums =
                api.held(String.join(",", CAFE, address(SHOP), CUSTOMER)).accounts();
        clockMillis = POINT.endMillis(JUNE);

        assertThat(sums.subList(0, 2))
                .containsExactly(
                        new HeldList.HeldView(CAFE, List.of(new LegView(null, null, 321)), true),
                        new HeldList.HeldView(address(SHOP), List.of(), true));
        assertThat(sums.getLast().sums())
                .containsExactlyInAnyOrder(new LegView(POINT.id().toHex(), null, 150), yen);
        assertThat(api.held(CUSTOMER).accounts().getFirst().sums()).containsExactly(yen);
    }

    @Test
    void shouldRefuseAnAssetWithoutAnAccountAndAnUnknownOne() {
        assertThatThrownBy(() -> api.holds(null, null, "POINT", null, 1))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("needs `payer` or `payee`");
        assertThatThrownBy(() -> api.holds(CAFE, null, "MILE", null, 1)).isInstanceOf(ProblemException.class);
    }

    private HoldTerms place(String memo, PrivateKey payer, PublicKey payee, Leg held, int seconds) {
        HoldTerms terms = new HoldTerms(payer.publicKey(), payee, held, Leg.NONE, NOW + 1_000L * seconds, 0, memo);
        cafe.send(payer, new HoldOperation.Place(terms));
        holds.put(memo, terms);
        return terms;
    }

    private String list(String payer, String payee, String asset, int limit) {
        HoldsPage page = api.holds(payer, payee, asset, null, limit);
        StringBuilder memos = new StringBuilder(memos(page));
        while (page.next() != null) {
            assertThat(page.holds()).hasSize(limit);
            assertThat(page.next()).matches(HoldApi.CURSOR);
            page = api.holds(payer, payee, asset, page.next(), limit);
            assertThat(page.holds()).isNotEmpty();
            memos.append(memos(page));
        }
        return memos.toString();
    }

    private static String memos(HoldsPage page) {
        return page.holds().stream().map(HoldView::memo).collect(Collectors.joining());
    }

    private static String address(PublicKey key) {
        return new Address("rns", key).toString();
    }
}
