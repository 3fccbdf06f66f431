package dev.rensa.cli.command;

import dev.rensa.cli.session.PeriodOptions;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.EntryBook;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.Entry;
import dev.rensa.client.view.KeyedRequest;
import dev.rensa.client.view.Page;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PaymentState;
import dev.rensa.client.view.Received;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists entries and open payments, or the payments in one state. */
public final class HistoryCommand {

    private static final String INCOMPLETE = "incompleteUpToHeight";
    private static final String SEARCHING = "searching";
    private static final String MAY_BE_PAID = "mayBePaid";
    private static final String NOT_IN_DATABASE = "No payment in the wallet's database matches.";
    private static final String MAY_HAVE_BEEN_PAID =
            "This request may have been paid: the ledger has payments that the wallet's database lacks, as after a restore."
                    + " Do not pay by hand. Repeat the request with its idempotency key.";

    private HistoryCommand() {}

    @Command(
            name = "history",
            description = {
                "List every change of a wallet's balances, newest first, and its open payments above them.",
                "Without a wallet, it lists those of all wallets."
            },
            footer = {
                "history hanako --memo \"order 4711\"",
                "history --state failed --month 2026-11",
                "history cafe --asset POINT --with hanako"
            })
    static void history(
            @Parameters(arity = "0..1", paramLabel = "WALLET", description = "its name") @Nullable String name,
            @Mixin Filters filters,
            @Mixin PeriodOptions period,
            @Option(names = "--zone", paramLabel = "ZONE", description = BalanceCommand.ZONE) @Nullable
                    ZoneId chosenZone,
            @Option(names = "--ids", description = "also show the ids of sent payments") boolean wantsIds,
            @Mixin Listing listing,
            @Mixin WalletSession session) {
        ZoneId zone = chosenZone == null ? ZoneId.systemDefault() : chosenZone;
        RensaWallet wallet = name == null ? null : session.names().wallet(name);
        Where where = period.limit(filters.where(session), session.today(zone), zone);
        Search search = new Search(wallet, where, period.isGiven(), zone, wantsIds || filters.lost, session);
        if (filters.state == PaymentState.ORPHANED) {
            showOrphaned(search, listing);
        } else if (filters.selectSent()) {
            showSent(search, filters.lost, listing);
        } else {
            showEntries(search, filters.state, listing);
        }
    }

    /** What is asked for, of one wallet or of all. */
    private record Search(
            @Nullable RensaWallet wallet,
            Where where,
            boolean hasPeriod,
            ZoneId zone,
            boolean withIds,
            WalletSession session) {

        Page<Payment> sent(Where what) {
            Where dated = hasPeriod ? what.with("time", "block") : what;
            return wallet == null ? session.rensa().payments().sent(dated) : wallet.sent(dated);
        }

        Page<Received> received() {
            return wallet == null ? session.rensa().payments().received(where) : wallet.received(where);
        }

        Page<Entry> entries() {
            EntryBook book = wallet == null ? session.rensa().entries() : wallet.entries();
            return book.list(new Where(where.parameters().with("state", null)));
        }

        TextTable table(List<HistoryLine> lines) {
            return HistoryLine.table(lines, zone, withIds, session);
        }
    }

    /** The open payments are read first, so that one which becomes final meanwhile is in either list. */
    private static void showEntries(Search search, @Nullable PaymentState state, Listing listing) {
        Terminal terminal = search.session().terminal();
        List<Payment> sent =
                state == null ? listing.take(search.sent(search.where().open()).all()) : List.of();
        Page<Entry> page = search.entries();
        Stream<Entry> all = page.all();
        List<Entry> entries = listing.take(
                state == null
                        ? all
                        : state == PaymentState.FINAL
                                ? all.filter(Entry::isFinal)
                                : all.takeWhile(it -> !it.isFinal()));
        Set<String> booked =
                entries.stream().flatMap(it -> it.paymentId().stream()).collect(Collectors.toSet());
        List<HistoryLine> open = sent.stream()
                .filter(payment -> !booked.contains(payment.id()))
                .map(HistoryLine::of)
                .toList();
        Object gap = page.json().find(INCOMPLETE).orElse(null);
        boolean isSearching = page.json().flag(SEARCHING);
        boolean mayBePaid = page.json().flag(MAY_BE_PAID) && open.isEmpty();
        if (mayBePaid) {
            listing.sayIfEmpty(NOT_IN_DATABASE);
        }
        if (!open.isEmpty()) {
            terminal.say("Open payments:");
            terminal.say(search.table(open));
            terminal.say("Entries:");
        }
        listing.show(
                JsonObject.EMPTY
                        .with(INCOMPLETE, gap)
                        .with(SEARCHING, isSearching ? true : null)
                        .with(MAY_BE_PAID, mayBePaid ? true : null)
                        .with("open", open.stream().map(HistoryLine::json).toList()),
                "entries",
                entries.stream().map(Entry::json).toList(),
                EntryTable.of(
                        terminal.wantsJson() ? List.of() : entries,
                        search.zone(),
                        search.wallet() == null,
                        search.withIds(),
                        search.session()),
                terminal);
        if (mayBePaid) {
            terminal.say(MAY_HAVE_BEEN_PAID);
        }
        if (gap != null) {
            terminal.say("Entries up to block " + gap + " may be missing, because the nodes lack old blocks. Add a node"
                    + " with all blocks to rensa.wallet.nodes.");
        }
        if (isSearching) {
            terminal.say("The wallet is still reading the past of some accounts, so their entries may be missing.");
        }
    }

    private static void showOrphaned(Search search, Listing listing) {
        List<HistoryLine> lines = listing.take(search.received().all().map(HistoryLine::of));
        listing.show(
                "payments",
                lines.stream().map(HistoryLine::json).toList(),
                search.table(lines),
                search.session().terminal());
    }

    private static void showSent(Search search, boolean isLost, Listing listing) {
        WalletSession session = search.session();
        // The status comes first, because the recovery may end after the list was read.
        Optional<String> recovery = isLost ? recoveryOf(session) : Optional.empty();
        Page<Payment> first = search.sent(search.where());
        List<KeyedRequest> requests = KeyedRequest.in(first);
        boolean mayBePaid = KeyedRequest.mayBePaid(first);
        List<HistoryLine> lines = listing.take(first.all().map(HistoryLine::of));
        recovery.ifPresent(detail -> reportRecovery(detail, lines.isEmpty(), session));
        List<JsonObject> items = lines.stream().map(HistoryLine::json).toList();
        JsonObject others = JsonObject.EMPTY;
        if (mayBePaid) {
            others = others.with(MAY_BE_PAID, true);
            listing.sayIfEmpty(NOT_IN_DATABASE);
        }
        if (!requests.isEmpty()) {
            others = others.with(
                    "requests", requests.stream().map(KeyedRequest::json).toList());
            listing.sayIfEmpty("This idempotency key was used:");
        }
        listing.show(others, "payments", items, search.table(lines), session.terminal());
        requests.forEach(request -> session.terminal().say(describe(request)));
        if (mayBePaid) {
            session.terminal().say(MAY_HAVE_BEEN_PAID);
        }
    }

    private static String describe(KeyedRequest request) {
        String subject = request.order()
                .map(order -> "The " + request.kind() + " of order " + order + " at "
                        + request.shop().orElse("its shop"))
                .orElse("The " + request.kind() + " " + request.id());
        return subject + " has this key, and its state is " + request.state() + "."
                + (request.isOpen() ? " It can still be paid, so do not pay it again." : "");
    }

    private static Optional<String> recoveryOf(WalletSession session) {
        return session.status().json().findObject("recovery").map(recovery -> recovery.text("detail"));
    }

    /** A wallet that is recovering may still show lost payments as final, so an empty list proves nothing. */
    private static void reportRecovery(String detail, boolean isEmpty, WalletSession session) {
        String message = "Not all lost payments may be known yet: " + detail + ". Run this command again later.";
        if (isEmpty) {
            throw new CommandFailure(ExitStatus.UNAVAILABLE, "busy", message);
        }
        session.terminal().say(message);
    }

    /** All conditions must hold. */
    static final class Filters {

        @Option(names = "--memo", paramLabel = "TEXT", description = "with exactly this memo")
        @Nullable
        String memo;

        @Option(names = "--reference", paramLabel = "TEXT", description = "with exactly this private reference")
        @Nullable
        String reference;

        @Option(names = "--state", paramLabel = "STATE", description = "such as submitted, final, failed or expired")
        @Nullable
        PaymentState state;

        @Option(names = "--sent", description = "sent, in any state; also what changes no balance, such as a freeze")
        boolean sent;

        @Option(names = "--lost", description = "sent, lost in a restore of the ledger, and not paid again")
        boolean lost;

        @Option(names = "--open", description = "sent, and neither final nor ended yet")
        boolean open;

        @Option(names = "--unpaid", description = "sent, and failed, expired or replaced")
        boolean unpaid;

        @Option(names = "--asset", paramLabel = "ASSET", description = "only this asset, or the coin's symbol")
        @Nullable
        String symbol;

        @Option(names = "--with", paramLabel = "NAME", description = "sent to or received from " + PayCommands.PARTY)
        @Nullable
        String party;

        @Option(
                names = "--idempotency-key",
                paramLabel = "KEY",
                description = "sent with this key; also approvals and refunds")
        @Nullable
        String key;

        Where where(WalletSession session) {

            if (Stream.of(state != null, lost, open, unpaid)
                            .filter(given -> given)
                            .count()
                    > 1) {
                throw CommandFailure.usage("Give only one of --state, --open, --unpaid and --lost.");
            }
            if (state == PaymentState.ORPHANED && reference != null) {
                throw CommandFailure.usage("Orphaned payments are received ones, which have no --reference.");
            }
            Where where = symbol == null
                    ? Where.any()
                    : session.isCoin(symbol)
                            ? Where.coins()
                            : Where.asset(session.asset(symbol).symbol());
            where = memo == null ? where : where.memo(memo);
            where = reference == null ? where : where.reference(reference);
            where = state == null ? where : where.state(state);
            where = lost ? where.lost() : where;
            where = open ? where.open() : where;
            where = unpaid ? where.unpaid() : where;
            where = party == null ? where : where.counterparty(session.names().address(party));
            return key == null ? where : where.idempotencyKey(key);
        }

        /** Entries are mined or final. Only sent payments have the other states. */
        boolean selectSent() {
            boolean isOfEntries = state == null || state == PaymentState.MINED || state == PaymentState.FINAL;
            return sent || key != null || lost || open || unpaid || !isOfEntries;
        }
    }
}
