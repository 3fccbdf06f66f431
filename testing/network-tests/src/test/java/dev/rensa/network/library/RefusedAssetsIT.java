package dev.rensa.network.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.PayoutIncompleteException;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.Operation;
import dev.rensa.client.request.PayoutEntry;
import dev.rensa.client.view.PayoutSummary;
import dev.rensa.junit.RensaNetwork;
import dev.rensa.junit.RensaTest;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a wallet does when a real node refuses its transactions. */
@ExtendWith(LibraryIT.ThisCheckout.class)
@RensaTest
class RefusedAssetsIT {

    private final RensaNetwork network = RensaNetwork.shared();

    @Test
    void shouldPayTheValidLinesOfAHolderWithoutCoins(RensaWallet cafe) {
        String points = network.newSymbol("POINT");
        RensaWallet hanako = network.newWallet("hanako");
        RensaWallet friend = network.newWallet("friend");
        String frozen = network.newWallet("lost card").address();
        cafe.define(NewAsset.of(points, "Points").controllable()).sendAndWait();
        LocalDate today = network.client().assets().get(points).today();
        cafe.perform(
                        Operation.freeze(points, frozen),
                        Operation.issue(Quantity.of(5, points), hanako.address(), today.plusDays(1)),
                        Operation.issue(Quantity.of(30, points), hanako.address(), today.plusDays(9)),
                        Operation.issueForever(Quantity.of(170, points), hanako.address()))
                .sendAndWait();
        network.moveClock(Duration.ofDays(3));

        // The first transaction loses a line, the second all of them, and the third none.
        List<PayoutEntry> lines = IntStream.range(0, 150)
                .mapToObj(line ->
                        PayoutEntry.of(Quantity.of(1, points), line == 7 || line / 50 == 1 ? frozen : friend.address()))
                .toList();
        PayoutSummary payout = catchThrowableOfType(PayoutIncompleteException.class, hanako.payout(lines)::sendAndWait)
                .payout();

        assertThat(payout.finalLines()).isEqualTo(99);
        assertThat(hanako.payoutPayments(payout.id()).all().filter(line -> !line.isFinal()))
                .hasSize(51)
                .allMatch(line -> line.reasonCode().equals(Optional.of("account-frozen")));
        assertThat(friend.balance(points)).isEqualTo(Quantity.of(99, points));
        cafe.perform(Operation.unfreeze(points, frozen)).sendAndWait();
        hanako.redeem(Quantity.of(101, points), cafe.address()).sendAndWait();
        assertThat(network.client().assets().get(points).json().toString()).contains("\"outstanding\":99");
    }
}
