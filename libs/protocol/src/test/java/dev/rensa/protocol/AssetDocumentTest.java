package dev.rensa.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.execution.AssetCalendar;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.execution.ExecutionResult;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.execution.StateTransition;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.state.CalendarSum;
import dev.rensa.protocol.state.GuardianKey;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.Transaction;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Plays the worked example of docs/internals/protocol-assets.md, and checks it against the code, to the byte. */
class AssetDocumentTest {
    private static final DocumentExamples DOCUMENT = new DocumentExamples("protocol-assets.md");
    private static final Genesis GENESIS = AssetVectors.genesis("genesis");
    private static final PrivateKey CAFE = PrivateKey.of(HexFormat.of().parseHex("01".repeat(32)));
    private static final PrivateKey CUSTOMER = PrivateKey.of(HexFormat.of().parseHex("02".repeat(32)));
    private static final PrivateKey GUARDIAN = PrivateKey.of(HexFormat.of().parseHex("04".repeat(32)));
    private static final AssetDefinition POINT =
            new AssetDefinition(CAFE.publicKey(), "POINT", "Café points", 0, 540, 0, Set.of(AssetFlag.CONTROLLABLE));

    private final StateOverlay state = new StateOverlay(StateKey::absent);

    @Test
    void shouldShowTheBytesOfTheDefinitionTheRedemptionAndTheLot() throws IOException, InvalidReceiptException {
        Transaction redemption = playExample();

        assertThat(DOCUMENT.bytes("definition")).isEqualTo(POINT.toBytes());
        assertThat(DOCUMENT.bytes("asset-transaction")).isEqualTo(redemption.toBytes());
        assertThat(AssetVectors.receipt("payment").transaction()).isEqualTo(redemption);
        assertThat(DOCUMENT.bytes("lot"))
                .isEqualTo(state.lot(new LotKey(CUSTOMER.publicKey(), POINT.id(), day("2026-02-15")))
                        .toBytes());
    }

    @Test
    void shouldShowTheCalendarAndItsTotals() throws IOException {
        playExample();

        assertThat(state.changed().stream()
                        .filter(CalendarSum.class::isInstance)
                        .map(CalendarSum.class::cast)
                        .map(sum -> "%d/%d %d %d %d"
                                .formatted(
                                        sum.stateKey().level(),
                                        sum.stateKey().index(),
                                        sum.issued(),
                                        sum.redeemed(),
                                        sum.due())))
                .containsExactlyInAnyOrderElementsOf(rows("calendar"));
        assertThat(Stream.of("2026-01-31", "2026-02-28").map(this::totalsRow))
                .containsExactlyElementsOf(rows("totals"));
    }

    @Test
    void shouldShowTheReversalsOfRules3() throws IOException, InvalidReceiptException {
        Transaction reversals = playReversals(playExample());

        assertThat(DOCUMENT.bytes("reversals")).isEqualTo(reversals.toBytes());
        assertThat(AssetVectors.receipt("reversals").transaction()).isEqualTo(reversals);
        assertThat(DOCUMENT.bytes("reversal-sum"))
                .isEqualTo(state.reversed(POINT.id()).toBytes());
        assertThat(DOCUMENT.bytes("guardian"))
                .isEqualTo(state.entry(new GuardianKey(POINT.id())).toBytes());
        assertThat(Stream.of("2026-02-28", "2026-03-31").map(this::totalsRow))
                .containsExactlyElementsOf(rows("later-totals"));
    }

    private Transaction playReversals(Transaction sale) {
        return play(
                "2026-03-05",
                CAFE,
                0,
                new AssetOperation.Refund(
                        POINT.id(), CUSTOMER.publicKey(), CAFE.publicKey(), sale.id(), day("2026-03-05"), 120, ""),
                new AssetOperation.Revoke(
                        POINT.id(), CUSTOMER.publicKey(), AssetOperation.Reversal.NO_SALE, day("2026-08-31"), 50, ""),
                new AssetOperation.Appoint(POINT.id(), GUARDIAN.publicKey(), ""));
    }

    private String totalsRow(String date) {
        AssetTotals totals = AssetCalendar.atEndOf(day(date), POINT.id(), state);
        return "%s %d %d %d %d"
                .formatted(date, totals.issued(), totals.redeemed(), totals.expired(), totals.outstanding());
    }

    /** Returns the redemption. */
    private Transaction playExample() {
        GENESIS.entries().forEach(state::put);
        play("2026-01-10", CAFE, 1, new AssetOperation.Define(POINT, ""));
        play(
                "2026-01-10",
                CAFE,
                0,
                new AssetOperation.Issue(POINT.id(), CUSTOMER.publicKey(), day("2026-02-15"), 500, ""));
        Transaction redemption = play(
                "2026-02-05",
                CUSTOMER,
                0,
                new AssetOperation.Redeem(POINT.id(), CAFE.publicKey(), day("2026-02-15"), 120, "order 4711"));
        play(
                "2026-02-20",
                CAFE,
                0,
                new AssetOperation.Issue(POINT.id(), CUSTOMER.publicKey(), day("2026-08-31"), 200, ""));
        return redemption;
    }

    private Transaction play(String date, PrivateKey sender, long feeCoins, AssetOperation... operations) {
        long noonMillis = Instant.parse(date + "T03:00:00Z").toEpochMilli();
        long nonce = state.account(sender.publicKey()).nextNonce();
        Transaction transaction = AssetBody.of(
                        Genesis.networkId(GENESIS.networkHash()), sender.publicKey(), nonce, List.of(operations))
                .withFee(Amount.ofCoins(feeCoins))
                .withValidUntilMillis(noonMillis + 600_000)
                .sign(sender, GENESIS.networkHash(), new byte[32]);
        BlockContext context = new BlockContext(RulesVersion.of(transaction), noonMillis, GENESIS.coinSymbol());
        assertThat(StateTransition.apply(transaction, context, state)).isInstanceOf(ExecutionResult.Applied.class);
        return transaction;
    }

    private static List<String> rows(String name) throws IOException {
        return DOCUMENT.block(name)
                .lines()
                .skip(1)
                .map(line -> line.replaceAll(" +", " "))
                .toList();
    }

    private static Day day(String date) {
        return Day.of(LocalDate.parse(date));
    }
}
