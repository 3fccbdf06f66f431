package dev.rensa.cli.command;

import dev.rensa.cli.session.PeriodOptions;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.KeyedRequest;
import dev.rensa.client.view.Page;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PaymentState;
import dev.rensa.client.view.Received;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Finds payments. */
public final class HistoryCommand {

    private static final Set<PaymentState> OF_RECEIVED =
            Set.of(PaymentState.MINED, PaymentState.FINAL, PaymentState.ORPHANED);

    private static final String INCOMPLETE = "incompleteUpToHeight";
    private static final String MAY_BE_PAID = "mayBePaid";

    private HistoryCommand() {}

    @Command(
            name = "history",
            description = {
                "List what a wallet has sent and received, and its freezes, newest first.",
                "Without a wallet, it lists what all wallets have sent."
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
        // The status comes first, because the recovery may end after the list was read.
        Optional<String> recovery = filters.lost ? recoveryOf(session) : Optional.empty();
        List<KeyedRequest> requests = List.of();
        boolean mayBePaid = false;
        List<Payment> sent = List.of();
        if (filters.state != PaymentState.ORPHANED) {
            Where what = period.isGiven() ? where.with("time", "block") : where;
            Page<Payment> first = wallet == null ? session.rensa().payments().sent(what) : wallet.sent(what);
            requests = KeyedRequest.in(first);
            mayBePaid = KeyedRequest.mayBePaid(first);
            sent = listing.take(first.all());
        }
        Page<Received> page = wallet != null && filters.permitReceived() ? wallet.received(where) : null;
        List<Received> received = page == null ? List.of() : listing.take(page.all());
        List<HistoryLine> payments = HistoryLine.merge(
                sent.stream().map(HistoryLine::of).toList(),
                received.stream().map(HistoryLine::of).toList());
        List<HistoryLine> standings =
                wallet != null && filters.permitStandings() && session.status().hasAssets()
                        ? standings(wallet, where, period.isGiven(), listing.limit, session)
                        : List.of();
        List<HistoryLine> lines = listing.take(HistoryLine.merge(payments, standings).stream());
        recovery.ifPresent(detail -> reportRecovery(detail, lines.isEmpty(), session));
        boolean withIds = wantsIds || filters.lost;
        String lastDay = lines.stream().anyMatch(line -> line.hasLastDays(session)) ? "EXPIRY DATE" : "";
        TextTable table = new TextTable(2)
                .row("TIME", "WHAT", "AMOUNT", "", "FROM", "TO", "STATE", "MEMO", lastDay, withIds ? "ID" : "");
        if (!session.terminal().wantsJson()) {
            lines.forEach(line -> line.addTo(table, zone, withIds, session));
        }
        Object gap = page == null ? null : page.json().find(INCOMPLETE).orElse(null);
        List<JsonObject> items = lines.stream().map(HistoryLine::json).toList();
        JsonObject others = JsonObject.EMPTY.with(INCOMPLETE, gap);
        if (mayBePaid) {
            others = others.with(MAY_BE_PAID, true);
            listing.sayIfEmpty("The wallet's database has no payment with this idempotency key.");
        }
        if (!requests.isEmpty()) {
            others = others.with(
                    "requests", requests.stream().map(KeyedRequest::json).toList());
            listing.sayIfEmpty("This idempotency key was used:");
        }
        listing.show(others, "payments", items, table, session.terminal());
        requests.forEach(request -> session.terminal().say(describe(request)));
        if (mayBePaid) {
            String warning = "This key may have been paid: the ledger has payments that the wallet's database lacks, as"
                    + " after a restore. Do not pay by hand. Repeat the request with this key.";
            session.terminal().say(warning);
        }
        if (gap != null) {
            String warning = "Received payments up to block " + gap + " may be missing, because the nodes lack old"
                    + " blocks. Add a node with all blocks to rensa.wallet.nodes.";
            session.terminal().say(warning);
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

    /**
     * A freeze is no received payment, so it is found among the requests that name the wallet's first account. The others
     * of these requests are lines of the list too, so older ones than the limit would not be shown.
     */
    private static List<HistoryLine> standings(
            RensaWallet wallet, Where where, boolean hasPeriod, int limit, WalletSession session) {
        Where naming = where.counterparty(wallet.address());
        return session.rensa()
                .payments()
                .sent(hasPeriod ? naming.with("time", "block") : naming)
                .all()
                .limit(limit + 1L)
                .flatMap(payment -> HistoryLine.ofStanding(payment, wallet).stream())
                .toList();
    }

    /** All conditions must hold. */
    static final class Filters {

        @Option(names = "--memo", paramLabel = "TEXT", description = "with exactly this memo")
        @Nullable
        String memo;

        @Option(names = "--state", paramLabel = "STATE", description = "such as submitted, final, failed or expired")
        @Nullable
        PaymentState state;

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
            Where where = symbol == null
                    ? Where.any()
                    : session.isCoin(symbol)
                            ? Where.coins()
                            : Where.asset(session.asset(symbol).symbol());
            where = memo == null ? where : where.memo(memo);
            where = state == null ? where : where.state(state);
            where = lost ? where.lost() : where;
            where = open ? where.open() : where;
            where = unpaid ? where.unpaid() : where;
            where = party == null ? where : where.counterparty(session.names().address(party));
            return key == null ? where : where.idempotencyKey(key);
        }

        private boolean isOnlyForSent() {
            return key != null || lost || open || unpaid;
        }

        boolean permitStandings() {
            return !isOnlyForSent() && party == null && state != PaymentState.ORPHANED;
        }

        boolean permitReceived() {
            return !isOnlyForSent() && (state == null || OF_RECEIVED.contains(state));
        }
    }
}
