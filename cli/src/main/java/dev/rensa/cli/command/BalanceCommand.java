package dev.rensa.cli.command;

import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.Asset;
import dev.rensa.client.view.DatedBalance;
import dev.rensa.client.view.Held;
import dev.rensa.client.view.HeldAssets;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What a wallet has now, or had at the end of a day. */
public final class BalanceCommand {

    static final String ZONE = "the time zone of days and times (default: this machine's)";

    /** A past balance takes one call for each asset. */
    private static final int MAX_ASSETS = 50;

    private BalanceCommand() {}

    @Command(
            name = "balance",
            description = "Show the coins and points of a wallet, when they expire, and what is on hold.",
            footer = {"balance hanako", "balance hanako POINT --at 2026-11-30 --zone Asia/Tokyo"})
    static void balance(
            @Parameters(index = "0", paramLabel = "WALLET", description = "its name") String name,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "ASSET",
                            description = "only this asset, or the coin's symbol")
                    @Nullable
                    String symbol,
            @Option(names = "--at", paramLabel = "DAY", description = "at the end of this day") @Nullable LocalDate day,
            @Option(names = "--zone", paramLabel = "ZONE", description = ZONE) @Nullable ZoneId zone,
            @Mixin WalletSession session) {
        RensaWallet wallet = session.names().wallet(name);
        Asset only = symbol == null || session.isCoin(symbol) ? null : session.asset(symbol);
        boolean withAssets = symbol == null ? session.hasAssets() : only != null;
        if (day == null) {
            now(wallet, only, withAssets, session);
        } else {
            List<Where> subjects = only != null ? List.of(Where.asset(only.symbol())) : subjects(withAssets, session);
            at(wallet, subjects, day, zone == null ? ZoneId.systemDefault() : zone, session.terminal());
        }
    }

    private static void now(RensaWallet wallet, @Nullable Asset only, boolean withAssets, WalletSession session) {
        TextTable table = new TextTable(0);
        JsonObject result = JsonObject.EMPTY.with("walletId", wallet.id());
        if (only == null) {
            Coins coins = wallet.coins();
            Optional<Coins> onHold = session.status().hasHolds() ? wallet.coinsOnHold() : Optional.of(Coins.ZERO);
            table.row(
                    Display.number(coins.value()),
                    session.coinSymbol(),
                    onHold.map(it -> onHold(it.value()).orElse("")).orElse("and an unknown amount on hold"));
            result = result.with("balance", coins.mon())
                    .with("coins", coins.toString())
                    .with("held", onHold.map(Coins::mon).orElse(null));
        }
        HeldAssets all = withAssets && only == null ? wallet.heldAssets() : new HeldAssets(JsonObject.EMPTY);
        List<Held> holdings = only == null ? all.items() : wallet.holdings(only.symbol());
        for (Held held : holdings) {
            List<String> notes = notes(held);
            table.row(Display.number(held.quantity().value()), held.symbol(), notes.isEmpty() ? "" : notes.getFirst());
            notes.stream().skip(1).forEach(note -> table.row("", "", note));
        }
        if (only != null && holdings.isEmpty()) {
            table.row("0", only.symbol());
        }
        session.terminal()
                .result(result.with("assets", holdings.stream().map(Held::json).toList())
                        .with("complete", all.isComplete()));
        session.terminal().say(NameBook.of(wallet) + " has");
        session.terminal().say(table);
        if (!all.isComplete()) {
            session.terminal()
                    .say(
                            "The wallet has more assets than this list shows. Name an asset after the wallet to see its amount.");
        }
    }

    private static List<String> notes(Held held) {
        List<String> notes = new ArrayList<>();
        if (held.account() > 0) {
            notes.add("in account " + held.account());
        }
        if (held.isFrozen()) {
            notes.add("frozen by the issuer");
        } else if (!held.available().equals(held.quantity())) {
            notes.add(Display.number(held.available().value()) + " available beside open payments");
        }
        onHold(held.onHold().value()).ifPresent(notes::add);
        held.lots()
                .forEach(lot -> lot.lastDay()
                        .ifPresent(
                                day -> notes.add(Display.number(lot.quantity().value()) + " valid until " + day)));
        return notes;
    }

    private static Optional<String> onHold(BigDecimal amount) {
        return amount.signum() == 0 ? Optional.empty() : Optional.of("and " + Display.number(amount) + " on hold");
    }

    /** The coin and every asset, because the wallet may have held one that it no longer has. */
    private static List<Where> subjects(boolean withAssets, WalletSession session) {
        List<Asset> assets = withAssets
                ? session.rensa().assets().list().all().limit(MAX_ASSETS + 1L).toList()
                : List.of();
        if (assets.size() > MAX_ASSETS) {
            throw CommandFailure.usage("The network has many assets. Name one, or the coin " + session.coinSymbol()
                    + ", after the wallet.");
        }
        return Stream.concat(Stream.of(Where.coins()), assets.stream().map(asset -> Where.asset(asset.symbol())))
                .toList();
    }

    private static void at(RensaWallet wallet, List<Where> subjects, LocalDate day, ZoneId zone, Terminal terminal) {
        List<DatedBalance> all =
                subjects.stream().map(what -> wallet.balanceAt(day, zone, what)).toList();
        List<DatedBalance> shown = Stream.concat(
                        all.stream().limit(1),
                        all.stream()
                                .skip(1)
                                .filter(each -> each.quantity().value().signum() != 0))
                .toList();
        TextTable table = new TextTable(0);
        shown.forEach(each -> table.row(
                Display.number(each.quantity().value()), each.quantity().asset()));
        terminal.result(JsonObject.EMPTY.with(
                "balances", shown.stream().map(DatedBalance::json).toList()));
        terminal.say("At the end of " + day + " (" + Display.zone(zone) + "), " + NameBook.of(wallet) + " had");
        terminal.say(table);
        if (!all.stream().allMatch(DatedBalance::isSettled)) {
            terminal.say("No final block follows that day yet, so the figures can still change.");
        }
    }
}
