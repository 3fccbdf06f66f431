package dev.rensa.cli.command.shop;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.view.AssetReport;
import java.util.Map;
import java.util.Objects;

/** Shows the points that shops have given and taken back. */
public final class GivenByShops {

    private static final String INCOMPLETE = "The node does not know all points that shops gave in this period."
            + " Ask an upgraded node that has all blocks, or try again later.";

    private GivenByShops() {}

    public static void showAll(AssetReport report, WalletSession session) {
        if (show(report, session) || isAny(report.issued()) || isAny(report.revoked())) {
            noteIfIncomplete(report, session);
        }
    }

    /** Takes a page with the sums of one shop, which has the same fields for them as a statement. */
    static void showOne(AssetReport page, WalletSession session) {
        show(page, session);
        noteIfIncomplete(page, session);
    }

    /** False if no shop has given or taken back anything. */
    private static boolean show(AssetReport report, WalletSession session) {
        TextTable table = new TextTable(1, 2, 3).row("SHOP", "GIVEN", "TAKEN BACK", "NET");
        Map<String, Quantity> revoked = report.revokedByShop();
        boolean hasRows = false;
        for (Map.Entry<String, Quantity> shop : report.issuedByShop().entrySet()) {
            Quantity takenBack = Objects.requireNonNull(revoked.get(shop.getKey()));
            if (isAny(shop.getValue()) || isAny(takenBack)) {
                hasRows = true;
                table.row(
                        session.names().nameOf(shop.getKey()),
                        Display.number(shop.getValue().plus(takenBack).value()),
                        Display.number(takenBack.value()),
                        Display.number(shop.getValue().value()));
            }
        }
        if (hasRows) {
            session.terminal().say("Given to customers");
            session.terminal().say(table);
        }
        return hasRows;
    }

    private static void noteIfIncomplete(AssetReport report, WalletSession session) {
        if (!report.hasAllIssues()) {
            session.terminal().say(INCOMPLETE);
        }
    }

    private static boolean isAny(Quantity quantity) {
        return quantity.value().signum() != 0;
    }
}
