package dev.rensa.cli.command;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.RestoreDesk;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.RestoreReview;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/** Shows what to check after a restore or a rollback of a wallet service, and confirms it. */
final class WalletReview {

    private final WalletSession session;
    private final Terminal terminal;

    WalletReview(WalletSession session) {
        this.session = session;
        this.terminal = session.terminal();
    }

    void run(boolean confirms, @Nullable Integer searchDays) {
        RestoreDesk desk = session.rensa().restores();
        RestoreReview review = searchDays == null ? desk.review() : desk.search(searchDays);
        if (review.isOpen()) {
            show(review);
        } else {
            terminal.say("No restore or rollback waits for a confirmation.");
        }
        if (review.isSearching()) {
            terminal.say("The wallet is searching the ledger for lost wallets without a reference. `wallet list found`"
                    + " lists them.");
        }
        if (review.isOpen() && confirms) {
            terminal.confirm("Have you repeated these changes? All valid keys and cards can then spend.");
            review = desk.confirm(review);
            terminal.say("Confirmed. The wallet admits everybody again.");
        } else if (review.isOpen()) {
            terminal.say("Then confirm with: " + terminal.program() + " wallet review --confirm");
        }
        terminal.result(review.json());
    }

    private void show(RestoreReview review) {
        JsonObject counts = review.json();
        ZoneId zone = ZoneId.systemDefault();
        terminal.say("The wallet has lost its changes from "
                + Display.time(review.lostFrom().orElseThrow(), zone) + " to "
                + Display.time(review.lostUntil().orElseThrow(), zone) + " (" + Display.zone(zone) + ").");
        terminal.say("Repeat the changes of that time:");
        terminal.say(new TextTable()
                .row("WHAT", "NOW", "STEP")
                .row("valid API keys", review.keys().size(), "key revoke")
                .row("valid cards", counts.number("cards"), "card revoke, card lost")
                .row("policies", counts.number("policies"), "set them on the wallet's page")
                .row("webhooks", counts.number("webhooks"), "remove them on the wallet's page")
                .row("erasures", counts.number("erasedWallets"), "wallet erase ID --again")
                .row(
                        "unsigned payments",
                        counts.number("waitingTransfers"),
                        "history --open; cancel those of revoked keys"));
        if (!review.keys().isEmpty()) {
            TextTable keys = new TextTable().row("KEY", "ROLE", "ID");
            review.keys().forEach(key -> keys.row(key.name(), key.role(), key.id()));
            terminal.say("");
            terminal.say(keys);
        }
        terminal.say("");
        terminal.say("A newer wallet returns with its funds when you create it again with the same name.");
    }
}
