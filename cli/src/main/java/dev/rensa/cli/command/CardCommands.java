package dev.rensa.cli.command;

import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.NewWallet;
import dev.rensa.client.view.CardHolding;
import dev.rensa.client.view.CustomerCard;
import dev.rensa.client.view.RecoveryReport;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The cards that customers show at a till. */
@Command(name = "card", description = "Create, replace and revoke the cards that customers show at a till.")
public final class CardCommands {

    private static final String WALLET = "the customer's wallet";
    private static final String LINK = "write the link to the card's page instead, which shows the code";
    private static final Duration RECOVERY_WAIT = Duration.ofMinutes(3);

    private CardCommands() {}

    @Command(
            name = "create",
            description = {
                "Create a card, and write only its code to standard output.",
                "With an enroller's key, a name is a new customer, and gets a wallet too. --json has code, link and QR code."
            },
            footer = {"card create hanako", "card create taro --link"})
    static void create(
            @Parameters(paramLabel = "WALLET", description = WALLET) String name,
            @Option(names = "--link", description = LINK) boolean link,
            @Mixin WalletSession session) {
        String wallet = walletId(name, session, () -> enrol(name, session));
        show(session.rensa().cards().create(wallet), "Created a card for " + name + ".", link, session);
    }

    /** A known name may be that of another customer. A wallet without cards is left from an interrupted command. */
    private static String enrol(String name, WalletSession session) {
        RensaWallet wallet = session.rensa()
                .wallets()
                .createDistinct(NewWallet.labelled(name).reference(name));
        String id = wallet.id();
        if (wallet.json().has("returned") || !session.rensa().cards().list(id).isEmpty()) {
            throw new CommandFailure(
                    ExitStatus.REFUSED,
                    "name-taken",
                    "A customer called " + name + " has had a card already. Give a new customer another name, such as"
                            + " a member number. For the same customer, run "
                            + session.terminal().command("card create " + id) + ", or "
                            + session.terminal().command("card lost " + id) + " to replace the cards.");
        }
        return id;
    }

    @Command(
            name = "lost",
            description = {
                "Revoke all cards of a wallet, and write the code of a new one to standard output.",
                "With --to and --asset it helps a holder who has lost the key of an account instead: it freezes the"
                        + " account, and moves its points."
            },
            footer = {"card lost hanako", "card lost old-phone --to hanako --asset POINT"})
    static void lost(
            @Parameters(paramLabel = "NAME", description = WALLET + "; with --to also a contact or an address")
                    String name,
            @Option(names = "--link", description = LINK) boolean link,
            @ArgGroup(exclusive = false) @Nullable NewAccount newAccount,
            @Mixin WalletSession session) {
        if (newAccount != null) {
            recover(name, newAccount, session);
            return;
        }
        CustomerCard card = session.rensa().cards().replaceLost(walletId(name, session));
        show(card, "The old cards of " + name + " no longer work. The new one has the same points.", link, session);
    }

    @Command(
            name = "list",
            description = "List the cards of a wallet, without their codes.",
            footer = "card list hanako")
    static void list(
            @Parameters(paramLabel = "WALLET", description = WALLET) String name,
            @Mixin Listing listing,
            @Mixin WalletSession session) {
        List<CustomerCard> cards = listing.take(session.rensa().cards().list(walletId(name, session)).stream());
        TextTable table = new TextTable().row("CREATED", "ID", "");
        for (CustomerCard card : cards) {
            table.row(
                    Display.time(card.createdAt(), ZoneId.systemDefault()),
                    card.id(),
                    card.isRevoked() ? "revoked" : "");
        }
        listing.show("cards", cards.stream().map(CustomerCard::json).toList(), table, session.terminal());
    }

    @Command(name = "revoke", description = "Revoke one card and its link.", footer = "card revoke hanako ID")
    static void revoke(
            @Parameters(index = "0", paramLabel = "WALLET", description = WALLET) String name,
            @Parameters(index = "1", paramLabel = "ID", description = "from card list") String id,
            @Mixin WalletSession session) {
        session.rensa().cards().revoke(walletId(name, session), id);
        session.terminal().result(JsonObject.EMPTY.with("revoked", id));
        session.terminal().say("Revoked the card.");
    }

    @Command(
            name = "permit",
            description = "Let enrollers create and replace the cards of a customer whom none of them has created.",
            footer = {"card permit hanako", "card permit hanako --withdraw"})
    static void permit(
            @Parameters(paramLabel = "WALLET", description = WALLET) String name,
            @Option(names = "--withdraw", description = "end the permission") boolean withdraw,
            @Mixin WalletSession session) {
        String wallet = session.names().wallet(name).id();
        if (withdraw) {
            session.rensa().cards().excludeEnrollers(wallet);
        } else {
            session.rensa().cards().permitEnrollers(wallet);
        }
        session.terminal().result(JsonObject.EMPTY.with("wallet", wallet).with("permitted", !withdraw));
        session.terminal().say((withdraw ? "Withdrew the permission for " : "Enrollers may serve ") + name + ".");
    }

    @Command(
            name = "balance",
            description = "Show what a presented card has, as a till sees it.",
            footer = "card balance POINT --card \"$CARD\"")
    static void balance(
            @Parameters(paramLabel = "ASSET", description = "its symbol") String symbol,
            @Option(names = "--card", required = true, paramLabel = "CODE", description = TillCommands.CARD)
                    String card,
            @Mixin WalletSession session) {
        CardHolding holding = session.rensa().till().balance(card, symbol.toUpperCase(Locale.ROOT));
        session.terminal().result(holding.json());
        session.terminal()
                .say("The card has " + Display.amount(holding.quantity())
                        + (holding.isFrozen() ? ", which the issuer has frozen." : "."));
        holding.expiresNext()
                .ifPresent(lot -> session.terminal()
                        .say("  " + Display.number(lot.quantity().value()) + " valid until "
                                + lot.lastDay().orElseThrow()));
    }

    /** Errors often go to a log, so the note has no secret. */
    private static void show(CustomerCard card, String what, boolean link, WalletSession session) {
        Terminal terminal = session.terminal();
        terminal.note(what + (link ? " Its link" : " Its code") + " is shown only now.");
        terminal.result(card.json());
        terminal.saySecret(
                link
                        ? card.publicLink()
                                .or(() -> card.link(session.rensa().connection().url()))
                                .orElseThrow()
                                .toString()
                        : card.code().orElseThrow());
    }

    private static void recover(String holder, NewAccount to, WalletSession session) {
        RecoveryReport report = session.rensa()
                .cards()
                .recover(
                        session.asset(to.symbol).symbol(),
                        session.names().address(holder),
                        session.names().address(to.name),
                        RECOVERY_WAIT);
        String moved = Display.amount(report.moved()) + " have moved to " + to.name;
        if (!report.isFinal()) {
            throw unfinished(report, moved).with("recovery", report.json());
        }
        session.terminal().result(report.json());
        session.terminal().say("Final: " + holder + " is frozen, and " + moved + ".");
    }

    private static CommandFailure unfinished(RecoveryReport report, String moved) {
        if (!report.hasFailed()) {
            return new CommandFailure(
                    ExitStatus.OPEN, "not-final", "So far " + moved + ". Repeat the command to wait for the rest.");
        }
        return new CommandFailure(
                report.moved().value().signum() > 0 ? ExitStatus.PARTIAL : ExitStatus.REFUSED,
                report.json().findText("reasonCode").orElse("failed"),
                "The recovery has stopped: " + report.reason().orElse("it failed") + ". " + moved
                        + ". Remove the cause, and repeat the command.");
    }

    private static String walletId(String name, WalletSession session) {
        return walletId(name, session, () -> {
            throw CommandFailure.usage("This key cannot look up names. Give the wallet's id, which "
                    + session.terminal().command("card create --json") + " shows.");
        });
    }

    /** An enroller cannot search wallets, so it names one by its id, or else by the fallback. */
    private static String walletId(String name, WalletSession session, Supplier<String> fallback) {
        try {
            return session.names().wallet(name).id();
        } catch (RefusalException e) {
            if (e.reason() != RefusalReason.ROLE_MISSING) {
                throw e;
            }
            return NameBook.looksLikeId(name) ? name : fallback.get();
        }
    }

    /** Where the points of an account with a lost key go. */
    static final class NewAccount {

        @Option(names = "--to", required = true, paramLabel = "NAME", description = PayCommands.PARTY)
        String name = "";

        @Option(names = "--asset", required = true, paramLabel = "ASSET", description = "a controllable asset")
        String symbol = "";
    }
}
