package dev.rensa.cli.command;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.view.HoldAmount;
import dev.rensa.client.view.HoldDetails;
import dev.rensa.client.view.OperationDetails;
import java.time.ZoneId;

/** Puts holds into words. */
record HoldText(WalletSession session) {

    /** Such as {@code guest reserves 3 RNS for hotel}. */
    String sentence(OperationDetails operation) {
        HoldDetails hold = operation.hold().orElseThrow();
        String payer = session.names().nameOf(hold.payer());
        String payee = session.names().nameOf(hold.payee());
        String held = amount(hold.held());
        if (operation.kind().equals("release")) {
            return "the hold of " + held + " returns to " + payer;
        }
        if (operation.taken().isEmpty()) {
            return hold.price()
                    .map(price -> payer + " offers " + held + " to " + payee + " for " + amount(price))
                    .orElse(payer + " reserves " + held + " for " + payee);
        }
        HoldAmount taken = operation.taken().get();
        Quantity rest = quantity(hold.held()).minus(quantity(taken));
        return hold.price()
                .map(price -> payee + " pays " + amount(price) + " to " + payer + ", and gets " + held)
                .orElse(payee + " takes " + amount(taken) + " from " + payer
                        + (rest.value().signum() == 0 ? "" : ", and the other " + Display.amount(rest) + " return"));
    }

    /** All terms. Addresses are complete, because a name or a beginning could be imitated. */
    TextTable terms(HoldDetails hold) {
        TextTable table = new TextTable().row("held", amount(hold.held()));
        hold.price().ifPresent(price -> table.row("price", amount(price)));
        table.row("payer", party(hold.payer())).row("payee", party(hold.payee()));
        return withMemo(table.row("deadline", deadline(hold)), hold);
    }

    /** An offer from the side of its payee. */
    TextTable offer(HoldDetails hold, HoldAmount price) {
        TextTable table = new TextTable()
                .row("you pay", amount(price))
                .row("you get", amount(hold.held()))
                .row("with", party(hold.payer()));
        return withMemo(table, hold);
    }

    private static TextTable withMemo(TextTable table, HoldDetails hold) {
        return hold.memo().isEmpty() ? table : table.row("memo", hold.memo());
    }

    private String party(String address) {
        String name = session.names().nameOf(address);
        return name.endsWith("…") ? address : address + " (" + name + ")";
    }

    static String deadline(HoldDetails hold) {
        ZoneId zone = ZoneId.systemDefault();
        return hold.deadline()
                .map(time -> Display.time(time, zone) + " (" + Display.zone(zone) + ")")
                .orElseGet(() -> Display.count(hold.json().number("seconds"), "second") + " after it is placed");
    }

    /** Such as {@code 500 POINT (valid until 2027-03-31)}. */
    String amount(HoldAmount amount) {
        return Display.amount(quantity(amount))
                + amount.lastDay().map(day -> " (valid until " + day + ")").orElse("");
    }

    Quantity quantity(HoldAmount amount) {
        return amount.quantity().orElseGet(() -> session.quantity(amount.coins()));
    }
}
