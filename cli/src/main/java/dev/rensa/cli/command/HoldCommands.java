package dev.rensa.cli.command;

import dev.rensa.cli.session.Intent;
import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.Sending;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.HoldDesk;
import dev.rensa.client.PaymentOrder;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.request.NewHold;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.HoldDetails;
import dev.rensa.client.view.KeyedRequest;
import dev.rensa.client.view.OperationDetails;
import dev.rensa.client.view.Page;
import dev.rensa.client.view.Payment;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Holds and exchanges of a wallet. */
@Command(name = "hold", description = "Reserve coins or points for a payee, or exchange them.")
public final class HoldCommands {

    static final String ID = "the id of the hold";

    private HoldCommands() {}

    @Command(
            name = "place",
            description = {
                "Reserve coins or a transferable asset for one payee.",
                "You cannot spend it or take it back before the deadline. Afterwards it returns by itself."
            },
            footer = "hold place 3 --from guest --to hotel --for 2days --reference booking-4711")
    static void place(@Mixin HoldOptions terms, @Mixin Parties parties, @Mixin Sending sending) {
        parties.place(terms, Function.identity(), sending);
    }

    @Command(
            name = "offer",
            description = {
                "Offer an exchange. The payee gets what is held only by paying your price.",
                "You cannot withdraw the offer before the deadline."
            },
            footer = {
                "hold offer 2 --from cafe --to airline --price 500 MILE --price-last-day never --for 1hour",
                "hold offer 500 MILE --from airline --to cafe --price 2 --for 1hour"
            })
    static void offer(
            @Mixin HoldOptions terms, @Mixin HoldOptions.Price price, @Mixin Parties parties, @Mixin Sending sending) {
        parties.place(terms, hold -> price.addTo(hold, symbols(sending.session())), sending);
    }

    @Command(
            name = "take",
            description = {
                "Take all or a part of a hold, as its payee.",
                "You can take it once, and the rest returns. This command never pays a price."
            },
            footer = {
                "hold take ID 2.4 --wallet hotel",
                "hold take ID 120 POINT --wallet cafe",
                "hold take ID --wallet hotel"
            })
    static void take(
            @Mixin Target target,
            @Parameters(index = "1", arity = "0..1", paramLabel = "AMOUNT", description = "a part (default: all)")
                    @Nullable
                    BigDecimal amount,
            @Parameters(
                            index = "2",
                            arity = "0..1",
                            paramLabel = "ASSET",
                            description = "its symbol (default: the coin)")
                    @Nullable
                    String symbol,
            @Mixin Sending sending) {
        RensaWallet payee = sending.payer(target.wallet);
        HoldDesk holds = payee.holds();
        PaymentOrder order;
        if (amount == null) {
            order = holds.takeAll(target.id());
        } else {
            order = Optional.ofNullable(symbol)
                    .flatMap(it -> symbols(sending.session()).apply(amount, it))
                    .map(quantity -> holds.take(target.id(), quantity))
                    .orElseGet(() -> holds.take(target.id(), Coins.of(amount)));
        }
        send(target.complete(order), sending);
    }

    @Command(
            name = "accept",
            description = {
                "Accept an offer: pay its price, and get what is held.",
                "It shows both and asks first, unless you add --yes."
            },
            footer = "hold accept ID --wallet airline")
    static void accept(@Mixin Target target, @Mixin Sending sending) {
        WalletSession session = sending.session();
        RensaWallet payee = sending.payer(target.wallet);
        Optional<HoldDetails> open = payee.holds().find(target.id());
        if (open.isEmpty()) {
            confirmRepetition(payee, sending);
        }
        Optional<HoldDetails> offer = open.filter(hold -> payee.addresses().contains(hold.payee()));
        offer.ifPresent(hold -> hold.price().ifPresent(price -> {
            new HoldText(session).offer(hold, price).lines().forEach(session.terminal()::note);
            session.terminal().confirm("Accept this offer?");
            session.intends(new Intent.Spend(
                    payee, price.quantity().map(Quantity::asset).orElse(null)));
        }));
        send(target.complete(payee.holds().accept(target.id())), sending);
    }

    /**
     * An earlier run with this key may have ended the offer. Any other request for an unknown offer is not sent, because
     * the offer could appear meanwhile, with a price that nobody has seen.
     */
    private static void confirmRepetition(RensaWallet payee, Sending sending) {
        Page<Payment> earlier = payee.sent(Where.any().idempotencyKey(sending.key()));
        if (!earlier.items().isEmpty() || !KeyedRequest.in(earlier).isEmpty()) {
            return;
        }
        Terminal terminal = sending.session().terminal();
        if (!KeyedRequest.mayBePaid(earlier)) {
            throw unknown(terminal);
        }
        terminal.confirm(
                "The offer is not open, so its price cannot be shown. Have you seen it, and do you repeat an earlier command with its key?");
    }

    @Command(
            name = "release",
            aliases = "decline",
            description = {
                "Return a hold to its payer, or decline an offer.",
                "The payee can do that at any time, and anybody after the deadline."
            },
            footer = "hold release ID --wallet hotel")
    static void release(@Mixin Target target, @Mixin Sending sending) {
        send(target.complete(sending.payer(target.wallet).holds().release(target.id())), sending);
    }

    @Command(
            name = "list",
            description = "List the open holds that a wallet has placed, and those that wait for it.",
            footer = {"hold list hotel", "hold list cafe --incoming --asset POINT --with hanako"})
    static void list(
            @Parameters(paramLabel = "WALLET", description = "its name") String name,
            @Option(names = "--incoming", description = "only those that it can take") boolean incoming,
            @Option(names = "--outgoing", description = "only those that it has placed") boolean outgoing,
            @Option(names = "--asset", paramLabel = "ASSET", description = "only holds of this asset, or of the coin")
                    @Nullable
                    String symbol,
            @Option(names = "--with", paramLabel = "NAME", description = "only holds with " + PayCommands.PARTY)
                    @Nullable
                    String party,
            @Mixin Listing listing,
            @Mixin WalletSession session) {
        RensaWallet wallet = session.names().wallet(name);
        Where what = symbol == null
                ? Where.any()
                : session.isCoin(symbol)
                        ? Where.coins()
                        : Where.asset(session.asset(symbol).symbol());
        Where where = party == null ? what : what.counterparty(session.names().address(party));
        // Outgoing holds come first, because strangers can add incoming ones.
        List<HoldDetails> holds = listing.take(Stream.concat(
                        incoming && !outgoing ? Stream.empty() : ofAllAccounts(wallet, where, wallet.holds()::outgoing),
                        outgoing && !incoming ? Stream.empty() : ofAllAccounts(wallet, where, wallet.holds()::incoming))
                .distinct());
        listing.sayIfEmpty(NameBook.of(wallet) + " has no such open holds.");
        listing.show(
                "holds", holds.stream().map(HoldDetails::json).toList(), table(holds, session), session.terminal());
    }

    private static Stream<HoldDetails> ofAllAccounts(
            RensaWallet wallet, Where where, Function<Where, Page<HoldDetails>> list) {
        return IntStream.range(0, wallet.addresses().size())
                .boxed()
                .flatMap(account -> list.apply(where.account(account)).all());
    }

    private static TextTable table(List<HoldDetails> holds, WalletSession session) {
        HoldText text = new HoldText(session);
        TextTable table = new TextTable().row("FROM", "TO", "HELD", "PRICE", "DEADLINE", "MEMO", "ID");
        for (HoldDetails hold : holds) {
            table.row(
                    session.names().nameOf(hold.payer()),
                    session.names().nameOf(hold.payee()),
                    text.amount(hold.held()),
                    hold.price().map(text::amount).orElse(""),
                    Display.time(hold.deadline().orElseThrow(), ZoneId.systemDefault())
                            + (isLate(hold, session) ? " (late)" : ""),
                    hold.memo(),
                    hold.id());
        }
        return table;
    }

    @Command(name = "show", description = "Show the terms of an open hold.", footer = "hold show ID --wallet hotel")
    static void show(
            @Parameters(paramLabel = "ID", description = ID) String id,
            @Option(names = "--wallet", required = true, paramLabel = "WALLET", description = "its payer or its payee")
                    String name,
            @Mixin WalletSession session) {
        Terminal terminal = session.terminal();
        HoldDetails hold =
                session.names().wallet(name).holds().find(checked(id)).orElseThrow(() -> unknown(terminal));
        terminal.result(hold.json());
        terminal.say("Hold " + hold.id()
                + (isLate(hold, session) ? " is late, and can only be released." : " is open, and not paid yet."));
        terminal.say(new HoldText(session).terms(hold));
    }

    private static boolean isLate(HoldDetails hold, WalletSession session) {
        return session.status()
                .ledgerTime()
                .orElseGet(Instant::now)
                .isAfter(hold.deadline().orElseThrow());
    }

    /** The words come from the answer, because the hold is gone when a command is repeated. */
    private static void send(PaymentOrder order, Sending sending) {
        WalletSession session = sending.session();
        Payment payment = sending.send(order);
        session.terminal().result(payment.json());
        OperationDetails operation = payment.operations().getFirst();
        sending.tell(payment, new HoldText(session).sentence(operation));
        if (payment.isFinal() && operation.kind().equals("hold")) {
            HoldDetails hold = operation.hold().orElseThrow();
            session.terminal().say("  hold " + hold.id() + ", until " + HoldText.deadline(hold));
        }
    }

    private static HoldOptions.Symbols symbols(WalletSession session) {
        return (amount, symbol) -> session.isCoin(symbol)
                ? Optional.empty()
                : Optional.of(WalletSession.quantity(amount, session.asset(symbol)));
    }

    static String checked(String id) {
        if (!id.matches("[0-9a-fA-F]{64}")) {
            throw CommandFailure.usage("'" + id
                    + "' is not the id of a hold, which has 64 hexadecimal digits. A payment's id is shorter.");
        }
        return id.toLowerCase(Locale.ROOT);
    }

    private static CommandFailure unknown(Terminal terminal) {
        return CommandFailure.refused(
                "unknown-hold",
                "This wallet has no open hold with this id: it was taken, released or never placed. "
                        + terminal.command("hold list WALLET") + " shows the open ones.");
    }

    /** Who places a hold, and for whom. */
    static final class Parties {

        @Option(names = "--from", required = true, paramLabel = "WALLET", description = "who reserves it")
        String from = "";

        @Option(names = "--to", required = true, paramLabel = "NAME", description = "the payee: " + PayCommands.PARTY)
        String to = "";

        @Option(names = "--memo", paramLabel = "TEXT", description = PayCommands.MEMO + ", up to 64 bytes")
        String memo = "";

        @Option(names = "--account", paramLabel = "N", description = PayCommands.ACCOUNT)
        int account;

        @Mixin
        NoteOptions note = new NoteOptions();

        void place(HoldOptions terms, Function<NewHold, NewHold> withPrice, Sending sending) {
            WalletSession session = sending.session();
            RensaWallet payer = sending.payer(from);
            NewHold hold = withPrice.apply(terms.hold(session.names().address(to), symbols(session)));
            session.intends(
                    new Intent.Spend(payer, hold.json().findText("asset").orElse(null)));
            send(note.addTo(payer.holds().place(hold)).memo(memo).account(account), sending);
        }
    }

    /** The hold that a command ends, and who ends it. */
    static final class Target {

        @Parameters(index = "0", paramLabel = "ID", description = ID)
        String holdId = "";

        @Option(names = "--wallet", required = true, paramLabel = "WALLET", description = "who does it")
        String wallet = "";

        @Option(names = "--account", paramLabel = "N", description = "the account of that wallet (default: 0)")
        int account;

        @Mixin
        NoteOptions note = new NoteOptions();

        String id() {
            return checked(holdId);
        }

        PaymentOrder complete(PaymentOrder order) {
            return note.addTo(order).account(account);
        }
    }
}
