import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.event.EventSelection;
import dev.rensa.client.event.EventSubscription;
import dev.rensa.client.receipt.ReceiptVerifier;
import dev.rensa.client.request.PayoutEntry;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.OperationDetails;
import dev.rensa.client.view.Payment;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Serves a new customer of the released shop with the released library, and prints what it saw. It takes the wallet's
 * URL, the keys of the administrator and of the till, and the id of the café's wallet. With a fifth argument it only
 * lists the payments of that wallet id.
 */
public final class ReleasedProgram {

    private static final Duration BOUND = Duration.ofMinutes(2);

    public static void main(String[] arguments) {
        try (Rensa admin = Rensa.builder(arguments[0])
                        .apiKey(arguments[1])
                        .retryTime(BOUND)
                        .build();
                Rensa till = Rensa.builder(arguments[0])
                        .apiKey(arguments[2])
                        .retryTime(BOUND)
                        .build()) {
            if (arguments.length > 4) {
                list(admin, admin.wallets().get(arguments[4]));
                return;
            }
            RensaWallet customer = admin.wallets().createCustomer("new customer", "2001");
            pay(admin, admin.wallets().get(arguments[3]), customer);
            sell(till, admin.cards().create(customer.id()).code().orElseThrow());
            System.out.println("points " + customer.balance("POINT").value());
        }
    }

    private static void pay(Rensa admin, RensaWallet cafe, RensaWallet customer) {
        try (EventSubscription events =
                admin.events(EventSelection.receivedFinal().wallet(customer.id()))) {
            Payment paid = cafe.pay(Coins.of(2), customer.address()).sendAndWait(BOUND);
            System.out.println(events.next(BOUND).orElseThrow().type());
            String receipt = admin.payments().receipt(paid.id());
            System.out.println("proven "
                    + ReceiptVerifier.of(admin.genesis())
                            .verify(receipt)
                            .coins()
                            .mon());
        }
        PayoutEntry line = PayoutEntry.of(Coins.of(1), customer.address());
        cafe.payout(List.of(line, line)).sendAndWait(BOUND, _ -> {});

        Where coins = Where.coins().pageSize(2);
        System.out.println("sent "
                + cafe.sent(coins.counterparty(customer.address())).all().count());
        System.out.println("received " + customer.received(coins).all().count());
    }

    private static void list(Rensa admin, RensaWallet wallet) {
        wallet.received(Where.any()).all().forEach(each -> show("received", each.coins(), each.operations()));
        wallet.sent(Where.any()).all().forEach(each -> show("sent", each.coins(), each.operations()));
        try (EventSubscription events = admin.events(EventSelection.receivedFinal().wallet(wallet.id()), "0")) {
            for (int count = 0; count < 2; count++) {
                System.out.println(events.next(BOUND).orElseThrow().type());
            }
        }
        Instant now = Instant.now();
        wallet.statement(Where.coins().from(now.minus(Duration.ofDays(1))).before(now.plus(Duration.ofDays(90))))
                .rows()
                .all()
                .forEach(row -> System.out.println(row.kind() + " " + row.change().value().intValueExact()));
        System.out.println("coins " + wallet.coins().mon());
    }

    private static void show(String direction, Coins coins, List<OperationDetails> operations) {
        List<String> kinds = operations.stream()
                .map(each -> each.kind() + each.quantity().map(quantity -> " " + quantity).orElse(""))
                .toList();
        System.out.println(direction + " " + coins.mon() + " " + kinds);
    }

    private static void sell(Rensa rensa, String card) {
        rensa.till().sale("welcome", card).earn(Quantity.of(50, "POINT")).sendAndWait(BOUND);
        rensa.till().sale("returned", card).spend(Quantity.of(20, "POINT")).sendAndWait(BOUND);
        rensa.till().refund("returned").sendAndWait(BOUND);
        System.out.println(
                "undone " + rensa.till().find("returned").orElseThrow().isUndone());
    }
}
