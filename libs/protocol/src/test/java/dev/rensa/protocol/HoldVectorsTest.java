package dev.rensa.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.hold.HoldView;
import dev.rensa.protocol.api.hold.LegView;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.execution.ExecutionResult;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.execution.StateTransition;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.ReceiptDocument;
import dev.rensa.protocol.receipt.ReceiptText;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.OpenHold;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The frozen vectors of holds, and the worked example of docs/internals/protocol-holds.md. */
class HoldVectorsTest {

    private static final DocumentExamples DOCUMENT = new DocumentExamples("protocol-holds.md");
    private static final HexFormat HEX = HexFormat.of();
    private static final Genesis GENESIS = HoldVectors.GENESIS;

    private final StateOverlay state = new StateOverlay(StateKey::absent);

    @Test
    void shouldGiveEachTransactionOfTheStoryItsResultAndEndWithTheDocumentsBalances() throws IOException {
        GENESIS.entries().forEach(state::put);
        Map<String, AssetId> assets = new HashMap<>();
        for (List<String> row : HoldVectors.rows("story")) {
            Transaction transaction = Transaction.decode(HEX.parseHex(row.get(3)));

            assertThat(transaction.isSignedFor(GENESIS.networkHash()))
                    .as(row.getFirst())
                    .isTrue();
            assertThat(apply(transaction, 4, Long.parseLong(row.get(1))))
                    .as(row.getFirst())
                    .isEqualTo(row.get(2));
        }

        List.of("POINT", "MILE")
                .forEach(symbol ->
                        assets.put(symbol, state.asset(symbol).orElseThrow().id()));
        Map<String, PublicKey> accounts = Map.of(
                "hotel",
                key("01"),
                "guest",
                key("02"),
                "airline",
                key("04"),
                "joint",
                HoldVectors.transaction("joint-hold").sender());
        assertThat(DOCUMENT.fields("balances")).hasSize(1 + accounts.size());
        for (Map.Entry<String, PublicKey> account : accounts.entrySet()) {
            PublicKey key = account.getValue();
            assertThat(DOCUMENT.fields("balances").get(account.getKey()).split(" +"))
                    .as(account.getKey())
                    .containsExactly(
                            Long.toString(state.account(key).balance().mon()),
                            Long.toString(state.lot(new LotKey(key, assets.get("POINT"), new Day(20_543)))
                                    .amount()),
                            Long.toString(state.lot(new LotKey(key, assets.get("MILE"), Day.NEVER))
                                    .amount()));
        }
        assertThat(state.changed()).doesNotHaveAnyElementsOfTypes(OpenHold.class);
    }

    static List<List<String>> verdicts() {
        return HoldVectors.rows("verdicts");
    }

    @ParameterizedTest
    @MethodSource("verdicts")
    void shouldGiveEachReceiptItsVerdict(List<String> row) throws InvalidReceiptException {
        String name = row.getFirst();
        if (row.get(1).equals("true")) {
            assertThat(HoldVectors.receipt(name).verify(GENESIS).version()).isEqualTo(4);
            return;
        }

        assertThatThrownBy(() -> HoldVectors.receipt(name).verify(GENESIS)).isInstanceOf(InvalidReceiptException.class);
        assertThat(refusalOf(name)).isEqualTo(row.get(2));
    }

    private String refusalOf(String name) throws InvalidReceiptException {
        ReceiptDocument document = ReceiptDocument.parse(HoldVectors.text(name));
        try {
            Transaction transaction = Transaction.decode(HEX.parseHex(document.transaction()));
            BlockHeader header =
                    BlockHeader.decode(HEX.parseHex(document.headers().getFirst()));
            state.put(new AccountState(transaction.sender(), Amount.ofCoins(1_000), transaction.nonce()));
            return header.version() == 4 ? "receipt" : apply(transaction, header.version(), header.timestampMillis());
        } catch (MalformedException e) {
            return e.rejection().reason().code();
        }
    }

    @Test
    void shouldShowTheTermsTheirIdAndTheirEntry() throws IOException {
        HoldTerms terms = new HoldTerms(
                key("02"),
                key("01"),
                Leg.ofCoins(Amount.ofCoins(300).mon()),
                Leg.NONE,
                Instant.parse("2026-03-03T00:00:00Z").toEpochMilli(),
                1,
                "room 12");
        Map<String, String> facts = DOCUMENT.fields("hold-facts");

        assertThat(DOCUMENT.bytes("terms")).isEqualTo(terms.toBytes());
        assertThat(facts.get("networkHash")).isEqualTo(GENESIS.networkHash().toHex());
        assertThat(facts.get("id")).isEqualTo(terms.id().toHex());
        assertThat(HEX.formatHex(OpenHold.of(terms).toBytes()))
                .isEqualTo(facts.get("entryKey") + HEX.formatHex(terms.toBytes()) + "01");
        assertThat(HoldVectors.transaction("hold").operations()).containsExactly(new HoldOperation.Place(terms));
        assertThat(HoldVectors.transaction("partial-take").operations())
                .containsExactly(
                        new HoldOperation.Take(terms, Amount.ofCoins(240).mon()));
    }

    @Test
    void shouldShowTheExchange() throws IOException {
        AssetTransaction exchange = HoldVectors.transaction("exchange");

        assertThat(DOCUMENT.bytes("exchange"))
                .isEqualTo(exchange.body()
                        .sign(secret("04"), GENESIS.networkHash(), new byte[32])
                        .toBytes());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        hold            | hold 300 EXC reserved for HOTEL, not paid   | deadline 2026-03-03T00:00:00Z
        partial-take    | take 240 EXC from GUEST to HOTEL            | returned 60 EXC
        points-offer    | hold 300 POINT (last day 2026-03-31)        | asks 120.5 MILE
        exchange        | 500 POINT (last day 2026-03-31) from HOTEL  | price 5 EXC from AIRLINE to HOTEL
        points-exchange | 300 POINT (last day 2026-03-31) from HOTEL  | price 120.5 MILE from AIRLINE to HOTEL
        late-release    | release 200 POINT (last day 2026-03-31)     | back to HOTEL
        """)
    void shouldNameBothLegsInTheTextOfAReceipt(String name, String first, String second)
            throws InvalidReceiptException {
        String text = String.join("\n", new ReceiptText(HoldVectors.receipt(name), GENESIS).lines(false, -1))
                .replace(new Address("ex", key("01")).toString(), "HOTEL")
                .replace(new Address("ex", key("02")).toString(), "GUEST")
                .replace(new Address("ex", key("04")).toString(), "AIRLINE")
                .replaceAll(" +", " ");

        assertThat(text).contains(first, second);
    }

    @Test
    void shouldTakeFromAViewOnlyTermsThatHashToItsId() {
        HoldTerms terms = ((HoldOperation)
                        HoldVectors.transaction("points-offer").operations().getFirst())
                .terms();
        HoldView view = HoldView.of(terms, "ex");
        Function<LegView, HoldView> withPrice = price -> new HoldView(
                view.id(),
                view.payer(),
                view.payee(),
                view.held(),
                price,
                view.deadlineMillis(),
                view.salt(),
                view.memo());
        String mile = terms.price().asset().toHex();

        assertThat(view.toTerms("ex")).contains(terms);
        assertThat(Stream.of(
                        null,
                        new LegView(mile, null, 1),
                        new LegView(mile, null, -1),
                        new LegView(mile, "soon", 12_050),
                        new LegView("mile", null, 12_050)))
                .allSatisfy(price ->
                        assertThat(withPrice.apply(price).toTerms("ex")).isEmpty());
    }

    private String apply(Transaction transaction, int rules, long timeMillis) {
        return StateTransition.apply(transaction, new BlockContext(rules, timeMillis, "EXC"), state)
                        instanceof ExecutionResult.Rejected(Rejection why)
                ? why.reason().code()
                : "ok";
    }

    private static PublicKey key(String oneByte) {
        return secret(oneByte).publicKey();
    }

    private static PrivateKey secret(String oneByte) {
        return PrivateKey.of(HEX.parseHex(oneByte.repeat(32)));
    }
}
