package dev.rensa.protocol.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.HoldVectors;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.genesis.InvalidGenesisException;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.OpenHold;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Clear;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.HoldOperation.Place;
import dev.rensa.protocol.transaction.HoldOperation.Release;
import dev.rensa.protocol.transaction.HoldOperation.Take;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.verdict.Rejection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds together with the other rules. The story of the vectors has the ordinary cases. */
class HoldRulesTest {

    private static final String OK = "ok";
    private static final PublicKey ISSUER = key(1);
    private static final PublicKey PAYER = key(2);
    private static final PublicKey PAYEE = key(3);
    private static final PublicKey STRANGER = key(4);
    private static final Day LAST_DAY = new Day(20_002);
    private static final AssetDefinition POINT =
            new AssetDefinition(ISSUER, "POINT", "Points", 0, 540, 1_000, Set.of(AssetFlag.values()));
    private static final long LAST_MILLIS = POINT.endMillis(LAST_DAY) - 1;
    private static final Leg POINTS = new Leg(POINT.id(), LAST_DAY, 100);
    private static final Leg COINS = Leg.ofCoins(100);
    private static final PrivateKey SIGNER = PrivateKey.of(key(9).toBytes());
    private static final JointPolicy POLICY = JointPolicy.of(1, List.of(Ecdsa.keyOf(SIGNER)));

    private final StateOverlay state = new StateOverlay(StateKey::absent);
    private long nowMillis = POINT.startMillis(new Day(20_000));
    private int rules = RulesVersion.HOLDS;

    /** Payer and payee are members with 500 points and 1,000 mon each. That uses up the cap. */
    @BeforeEach
    void issue() {
        state.put(new AccountState(ISSUER, Amount.ofCoins(2), 0));
        Stream.of(PAYER, PAYEE, STRANGER, POLICY.account())
                .forEach(account -> state.put(new AccountState(account, Amount.ofMon(1_000), 0)));
        assertThat(send(ISSUER, Amount.ofCoins(1).mon(), new Define(POINT, ""))).isEqualTo(OK);
        for (PublicKey holder : List.of(PAYER, PAYEE)) {
            accept(ISSUER, standing(OperationKind.ADMIT, holder), new Issue(POINT.id(), holder, LAST_DAY, 500, ""));
        }
    }

    @Test
    void shouldExchangeInTheLastMillisecondOfThePoints() {
        HoldTerms offer = place(POINTS, Leg.ofCoins(7));
        nowMillis = LAST_MILLIS;

        accept(PAYEE, new Take(offer, 100));

        assertThat(wealth()).containsExactly(1_007L, 400L, 993L, 600L);
    }

    @Test
    void shouldCountHeldPointsAsOutstandingUntilTheyExpire() {
        HoldTerms hold = place(POINTS, Leg.NONE);
        assertThat(send(ISSUER, 0, new Issue(POINT.id(), PAYER, LAST_DAY, 1, "")))
                .isEqualTo("cap-exceeded");
        nowMillis = LAST_MILLIS + 1;
        accept(STRANGER, new Clear(POINT.id(), PAYER, LAST_DAY, ""));

        accept(STRANGER, new Release(hold));

        assertThat(points(PAYER)).isEqualTo(100);
        assertThat(AssetCalendar.at(nowMillis, state.asset(POINT.id()).orElseThrow(), state))
                .isEqualTo(new AssetTotals(1_000, 0, 1_000, 0));
        assertThat(send(PAYER, 0, new AssetOperation.Send(POINT.id(), PAYEE, LAST_DAY, 1, "")))
                .isEqualTo("last-day-passed");
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void shouldStopAFrozenPartyOfEitherLegButNeverTheReturn(boolean arePointsHeld, boolean isPayerFrozen) {
        List<Long> before = wealth();
        HoldTerms offer = arePointsHeld ? place(POINTS, COINS) : place(COINS, POINTS);

        accept(ISSUER, standing(OperationKind.FREEZE, isPayerFrozen ? PAYER : PAYEE));

        assertThat(send(PAYEE, 0, new Take(offer, 100))).isEqualTo("account-frozen");
        accept(PAYEE, new Release(offer));
        assertThat(wealth()).isEqualTo(before);
        assertThat(send(PAYER, 0, new Place(offer))).isEqualTo("account-frozen");
    }

    @Test
    void shouldLetTheIssuerRecoverHeldPointsOnlyFromAFrozenPayer() {
        HoldTerms points = place(POINTS, Leg.NONE);
        HoldTerms coins = place(COINS, POINTS);
        assertThat(send(ISSUER, 0, new Release(points))).isEqualTo("hold-not-late");

        accept(ISSUER, standing(OperationKind.FREEZE, PAYER));

        assertThat(send(PAYER, 0, new Release(points))).isEqualTo("hold-not-late");
        assertThat(send(ISSUER, 0, new Release(coins))).isEqualTo("hold-not-late");
        accept(ISSUER, new Release(points), new Reclaim(POINT.id(), PAYER, PAYEE, LAST_DAY, 500, ""));
    }

    @Test
    void shouldNeedAMemberAsTheRecipientOfEachLeg() {
        assertThat(send(PAYER, 0, new Place(terms(PAYER, STRANGER, POINTS, COINS))))
                .isEqualTo("not-member");
        assertThat(send(STRANGER, 0, new Place(terms(STRANGER, PAYEE, COINS, POINTS))))
                .isEqualTo("not-member");
    }

    @Test
    void shouldPayFeeAndPriceFromWhatTheSenderHadBefore() {
        HoldTerms all = terms(PAYER, PAYEE, Leg.ofCoins(1_000), Leg.NONE);
        assertThat(send(PAYER, 1, new Place(all))).isEqualTo("insufficient-funds");
        HoldTerms coins = place(Leg.ofCoins(900), Leg.ofCoins(1_000));
        HoldTerms points = place(POINTS, new Leg(POINT.id(), LAST_DAY, 501));

        assertThat(send(PAYEE, 1, new Take(coins, 900))).isEqualTo("insufficient-funds");
        assertThat(send(PAYEE, 0, new Take(points, 100))).isEqualTo("insufficient-lot");
        accept(PAYEE, new Take(coins, 900));
        assertThat(wealth()).containsExactly(1_100L, 400L, 900L, 500L);
    }

    @Test
    void shouldUndoATakeIfALaterOperationFails() {
        HoldTerms offer = place(COINS, POINTS);
        List<StateEntry> before = state.changed();

        assertThat(send(PAYEE, 0, new Take(offer, 100), new Release(offer))).isEqualTo("unknown-hold");

        assertThat(state.changed()).containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    void shouldCreditNothingForAnInventedHold() {
        HoldTerms invented = terms(PAYER, PAYEE, Leg.ofCoins(Long.MAX_VALUE), Leg.NONE);

        assertThat(send(PAYEE, 0, new Release(invented), new Take(invented, Long.MAX_VALUE)))
                .isEqualTo("unknown-hold");
    }

    @Test
    void shouldRefuseAFeeThatHasNoSumWithTheHeldCoins() {
        AssetBody body = AssetBody.of(
                1, PAYER, 0, List.of(new Place(terms(PAYER, PAYEE, Leg.ofCoins(Long.MAX_VALUE), Leg.NONE))));

        assertThatThrownBy(() -> body.withFee(Amount.ofMon(1))).isInstanceOf(MalformedException.class);
    }

    @Test
    void shouldLetAJointAccountPayAndBePaid() {
        PublicKey joint = POLICY.account();
        HoldTerms outgoing = terms(joint, PAYEE, COINS, Leg.NONE);
        HoldTerms incoming = terms(PAYER, joint, Leg.ofCoins(50), Leg.ofCoins(1));

        accept(joint, new Place(outgoing));
        accept(PAYEE, new Take(outgoing, 30));
        accept(PAYER, new Place(incoming));
        accept(joint, new Take(incoming, 50));

        assertThat(state.account(joint).balance().mon()).isEqualTo(1_019);
    }

    /** Mined networks always have version 1. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldRefuseEachOperationBeforeVersion4(int earlier) {
        HoldTerms open = place(COINS, Leg.NONE);
        rules = earlier;

        assertThat(List.of(
                        send(PAYER, 0, new Place(terms(PAYER, PAYEE, POINTS, COINS))),
                        send(PAYEE, 0, new Take(open, 1)),
                        send(PAYEE, 0, new Release(open))))
                .containsOnly("unknown-version");
    }

    @Test
    void shouldRefuseAGenesisWithAHold() {
        List<HashedEntry> entries = List.of(OpenHold.of(terms(PAYER, PAYEE, COINS, Leg.NONE)));

        assertThatThrownBy(() -> HoldVectors.GENESIS.withState(List.of(), entries))
                .isInstanceOf(InvalidGenesisException.class)
                .hasMessageContaining("hold");
    }

    @Test
    void shouldCountTheAssetsOfBothLegsForTheLimitOfABlockButNotCoins() {
        CalendarLoad load = new CalendarLoad();
        for (int pair = 0; pair < CalendarLoad.MAX / 2; pair++) {
            load.add(transaction(PAYER, 0, new Place(terms(PAYER, PAYEE, ofAsset(2 * pair), ofAsset(2 * pair + 1)))));
        }

        assertThat(load.hasRoomFor(transaction(PAYER, 0, new Place(terms(PAYER, PAYEE, COINS, COINS)))))
                .isTrue();
        assertThat(load.hasRoomFor(transaction(PAYER, 0, new Place(terms(PAYER, PAYEE, COINS, POINTS)))))
                .isFalse();
    }

    private static Leg ofAsset(int number) {
        return new Leg(AssetId.fromHex("%064x".formatted(number + 1)), Day.NEVER, 1);
    }

    private HoldTerms place(Leg held, Leg price) {
        HoldTerms terms = terms(PAYER, PAYEE, held, price);
        accept(PAYER, new Place(terms));
        return terms;
    }

    private static HoldTerms terms(PublicKey payer, PublicKey payee, Leg held, Leg price) {
        return new HoldTerms(payer, payee, held, price, LAST_MILLIS, 0, "");
    }

    private static AssetOperation standing(OperationKind kind, PublicKey account) {
        return new SetStanding(kind, POINT.id(), account, "");
    }

    private void accept(PublicKey sender, AssetOperation... operations) {
        assertThat(send(sender, 0, operations)).isEqualTo(OK);
    }

    private String send(PublicKey sender, long feeMon, AssetOperation... operations) {
        BlockContext context = new BlockContext(rules, nowMillis, "RNS");
        return StateTransition.apply(transaction(sender, feeMon, operations), context, state)
                        instanceof ExecutionResult.Rejected(Rejection why)
                ? why.reason().code()
                : OK;
    }

    private AssetTransaction transaction(PublicKey sender, long feeMon, AssetOperation... operations) {
        AssetBody body = AssetBody.of(1, sender, state.account(sender).nextNonce(), List.of(operations))
                .withFee(Amount.ofMon(feeMon));
        return sender.equals(POLICY.account())
                ? body.withSignatures(JointSignatures.sign(POLICY, new byte[32], List.of(SIGNER)))
                : body.withSignature(Signature.of(new byte[Signature.LENGTH], 0));
    }

    /** The coins and points of the payer, and then those of the payee. */
    private List<Long> wealth() {
        return Stream.of(PAYER, PAYEE)
                .flatMap(account -> Stream.of(state.account(account).balance().mon(), points(account)))
                .toList();
    }

    private long points(PublicKey account) {
        return state.lot(new LotKey(account, POINT.id(), LAST_DAY)).amount();
    }

    private static PublicKey key(int number) {
        return PublicKey.fromHex(("0" + number).repeat(32));
    }
}
