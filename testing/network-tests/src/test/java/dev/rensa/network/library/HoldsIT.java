package dev.rensa.network.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import dev.rensa.client.PaymentOrder;
import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.ApprovalPendingException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.event.EventSelection;
import dev.rensa.client.event.EventSubscription;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.NewHold;
import dev.rensa.client.request.Operation;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.HoldDetails;
import dev.rensa.client.view.OperationDetails;
import dev.rensa.client.view.Page;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PaymentApproval;
import dev.rensa.client.view.WalletReport;
import dev.rensa.fixture.Patience;
import dev.rensa.junit.RensaNetwork;
import dev.rensa.junit.RensaTest;
import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Holds through the library and the command line, against a real wallet. */
@ExtendWith(LibraryIT.ThisCheckout.class)
@RensaTest
@Tag("long")
class HoldsIT {

    private static final Duration HOUR = Duration.ofHours(1);

    private final RensaNetwork network = RensaNetwork.shared();
    private final Rensa rensa = network.client();
    private final String mile = network.newSymbol("MILE");
    private final LocalDate lastDay =
            LocalDate.ofInstant(network.now(), ZoneOffset.UTC).plusYears(1);

    @TempDir
    Path folder;

    @Test
    void shouldReserveAndChargeLessOnce(RensaWallet guest) {
        RensaWallet hotel = network.newWallet("hotel");
        String id;
        try (EventSubscription events =
                rensa.events(EventSelection.receivedFinal().wallet(hotel.id()), "0")) {
            id = place(guest, NewHold.of(Coins.of(3), hotel.address()));

            OperationDetails arrived = events.iterator().next().operations().getFirst();
            assertThat(arrived.hold().orElseThrow().id()).isEqualTo(id);
            assertThat(arrived.quantity()).isEmpty();
        }
        assertThat(guest.coins()).isEqualTo(Coins.of(997));
        assertThat(guest.coinsOnHold()).contains(Coins.of(3));
        assertThat(refusalOf(guest.holds().release(id))).isEqualTo(RefusalReason.HOLD_NOT_LATE);
        assertThat(refusalOf(guest.holds().accept(id))).isEqualTo(RefusalReason.NOT_PAYEE);
        assertThat(refusalOf(hotel.holds().take(id, Coins.of(4)))).isEqualTo(RefusalReason.MORE_THAN_HELD);

        PaymentOrder charge = hotel.holds().take(id, Coins.of("2.4"));
        Payment take = charge.sendAndWait();

        assertThat(take.operations().getFirst().taken().orElseThrow().coins()).isEqualTo(Coins.of("2.4"));
        assertThat(charge.sendAndWait().isRepeated()).isTrue();
        assertThat(refusalOf(hotel.holds().accept(id))).isEqualTo(RefusalReason.UNKNOWN_HOLD);
        assertThat(hotel.holds().find(id)).isEmpty();
        assertThat(hotel.coins()).isEqualTo(Coins.of("2.4"));
        assertThat(guest.coins()).isEqualTo(Coins.of("997.6"));
    }

    @Test
    void shouldPayAPriceOnlyOnPurpose(RensaWallet airline, RensaWallet cafe) {
        defineMiles(airline);
        String offer = place(airline, NewHold.of(miles(500), cafe.address()).price(Coins.of(2)));
        String ofCoins = place(airline, NewHold.of(Coins.of(1), cafe.address()));

        Page<HoldDetails> first = cafe.holds().incoming(Where.any().pageSize(1));
        assertThat(first.all().map(HoldDetails::id)).containsExactly(ofCoins, offer);
        assertThat(cafe.holds()
                        .incoming(Where.any().cursor(first.cursor().orElseThrow()))
                        .items())
                .extracting(hold -> hold.held().quantity(), hold -> hold.held().lastDay())
                .containsExactly(tuple(Optional.of(miles(500)), Optional.of(lastDay)));
        assertThat(airline.holds().outgoing(Where.coins()).items())
                .extracting(HoldDetails::id)
                .containsExactly(ofCoins);
        assertThat(airline.holdings(mile).getFirst().onHold()).isEqualTo(miles(500));
        assertThat(refusalOf(cafe.holds().take(offer, miles(500)))).isEqualTo(RefusalReason.HOLD_HAS_PRICE);
        assertThat(refusalOf(cafe.holds().take(ofCoins, miles(1)))).isEqualTo(RefusalReason.OTHER_ASSET);

        cafe.holds().accept(offer).sendAndWait();

        assertThat(cafe.balance(mile)).isEqualTo(miles(500));
        Patience.await()
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(
                                cafe.statement(Where.coins().from(network.now().minus(HOUR)))
                                        .rows()
                                        .items())
                        .extracting(
                                WalletReport.Row::kind,
                                row -> row.change().value().intValueExact())
                        .contains(tuple("price", -2)));
    }

    @Test
    void shouldGetALateHoldBack(RensaWallet guest) {
        place(guest, NewHold.of(Coins.of(3), network.newWallet("hotel").address()));

        network.moveClock(HOUR.plusMinutes(1));

        Patience.await().until(() -> guest.coins().equals(Coins.of(1_000)));
        assertThat(guest.coinsOnHold()).contains(Coins.ZERO);
    }

    @Test
    void shouldShowAnApproverBothLegs(RensaWallet airline, RensaWallet cafe) {
        defineMiles(airline);
        rensa.connection()
                .json(HttpCall.of("PUT", "wallets", cafe.id(), "policy")
                        .body(JsonObject.EMPTY.with("approvalAbove", 1)));
        PaymentOrder order = cafe.holds()
                .place(NewHold.of(Coins.of(2), airline.address())
                        .price(miles(500), lastDay)
                        .lasting(HOUR));

        PaymentApproval approval = catchThrowableOfType(ApprovalPendingException.class, order::send)
                .approval();

        assertThat(approval.operations().getFirst().hold().orElseThrow().hasId())
                .isFalse();
        assertThat(run(0, "approval list"))
                .contains("hold 2 RNS", "asks 500 " + mile, "3,600 seconds after", "price valid until " + lastDay);
        rensa.approvals().withdraw(approval.id());
    }

    @Test
    void shouldExchangeOnTheCommandLine(RensaWallet airline, RensaWallet cafe) throws IOException {
        defineMiles(airline);
        String offered = run(
                0,
                "hold offer 2 --from %s --to %s --price 500 %s --price-last-day %s --for 1hour --memo deal"
                        .formatted(cafe.id(), airline.address(), mile, lastDay));
        String id = cafe.holds().outgoing(Where.any()).items().getFirst().id();
        String target = id + " --wallet " + airline.id();
        String price = "500 " + mile + " (valid until " + lastDay + ")";
        assertThat(offered).contains("offers 2 RNS", "hold " + id);
        assertThat(run(0, "hold show " + target)).contains("not paid yet", "price " + price);
        assertThat(run(1, "hold take " + target + " --yes")).contains("This hold has a price");
        assertThat(run(1, "hold accept " + target)).contains("you pay " + price, "you get 2 RNS", "Nothing was done");

        String accept = "hold accept " + target + " --yes --idempotency-key deal";
        assertThat(run(0, accept)).contains("Final:", "pays " + price, "and gets 2 RNS");

        assertThat(run(0, accept)).contains("Nothing was paid again");
        assertThat(run(1, "hold accept " + target + " --yes")).contains("no open hold");
        Payment take = airline.sent(Where.any().idempotencyKey("deal")).items().getFirst();
        assertThat(run(0, "payment show " + take.id())).contains("take 2 RNS", "price 500 " + mile, "hold id " + id);
        assertThat(run(0, "history " + airline.id() + " --with " + cafe.address()))
                .contains("take +2 RNS", "price -500 " + mile);
        Path genesis = Files.writeString(folder.resolve("genesis.json"), rensa.genesis());
        Path receipt = Files.writeString(
                folder.resolve("receipt.json"), rensa.payments().receipt(take.id()));
        assertThat(run(0, "verify " + receipt + " --genesis " + genesis))
                .contains(
                        "take 2 RNS from " + cafe.address() + " to " + airline.address(),
                        "price 500 %s (last day %s) from ".formatted(mile, lastDay) + airline.address() + " to "
                                + cafe.address());
    }

    private void defineMiles(RensaWallet airline) {
        airline.perform(
                        Operation.define(NewAsset.of(mile, "Miles")),
                        Operation.issue(miles(500), airline.address(), lastDay))
                .sendAndWait();
    }

    private Quantity miles(long amount) {
        return Quantity.of(amount, mile);
    }

    private static String place(RensaWallet payer, NewHold hold) {
        return payer.holds()
                .place(hold.lasting(HOUR))
                .sendAndWait()
                .hold()
                .orElseThrow()
                .id();
    }

    /** The output of a command, without the padding of its columns. */
    private String run(int status, String line) {
        RensaScript.Outcome outcome = RensaScript.at(
                        Path.of(System.getProperty("rensa.root"), "cli/target/rensa-cli/rensa"))
                .with("RENSA_WALLET_URL", network.walletUrl())
                .without("RENSA_API_KEY")
                .run(line.split(" "));
        System.out.println(outcome.output());
        assertThat(outcome.exitCode()).as(outcome.output()).isEqualTo(status);
        return outcome.output().replaceAll(" +", " ");
    }

    private static RefusalReason refusalOf(PaymentOrder order) {
        return catchThrowableOfType(RefusalException.class, order::send).reason();
    }
}
