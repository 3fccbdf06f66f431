package dev.rensa.cli.command;

import dev.rensa.cli.session.ArgumentTypes;
import dev.rensa.cli.session.Intent;
import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.Sending;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.Display;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.request.Operation;
import dev.rensa.client.view.Asset;
import dev.rensa.client.view.Payment;
import java.math.BigDecimal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What only the issuer of an asset may do. The asset tells which wallet that is. */
public final class IssuerCommands {

    private static final String ASSET = "its symbol";

    private IssuerCommands() {}

    @Command(
            name = "issue",
            description = "Create points for a holder.",
            footer = {
                "issue 500 POINT --to hanako --reference order-4711",
                "issue 100 POINT --to hanako --last-day 2027-03-31"
            })
    static void issue(
            @Parameters(index = "0", paramLabel = "AMOUNT", description = "such as 500") BigDecimal amount,
            @Parameters(index = "1", paramLabel = "ASSET", description = ASSET) String symbol,
            @Option(names = "--to", required = true, paramLabel = "NAME", description = PayCommands.PARTY) String to,
            @Mixin LastDayOption lastDay,
            @Option(names = "--memo", defaultValue = "", paramLabel = "TEXT", description = PayCommands.MEMO)
                    String memo,
            @Mixin NoteOptions note,
            @Mixin Sending sending) {
        WalletSession session = sending.session();
        Asset asset = session.asset(symbol);
        Quantity quantity = WalletSession.quantity(amount, asset);
        RensaWallet issuer = sending.issuer(asset);
        Payment payment = sending.send(note.addTo(
                        issuer.perform(lastDay.issue(quantity, session.names().address(to))))
                .memo(memo)
                .account(asset.issuerAccount()));
        String validity = payment.operations().stream()
                .filter(operation -> operation.kind().equals("issue"))
                .flatMap(operation -> operation.lastDay().stream())
                .findFirst()
                .map(day -> ", valid until " + day)
                .orElse("");
        session.terminal().result(payment.json());
        sending.tell(payment, NameBook.of(issuer) + " issues " + Display.amount(quantity) + " to " + to + validity);
    }

    @Command(
            name = "freeze",
            description = "Keep a holder from spending and receiving a controllable asset.",
            footer = "freeze POINT --holder hanako --memo \"under review\"")
    static void freeze(@Mixin Holder holder, @Mixin Sending sending) {
        Asset asset = sending.session().asset(holder.symbol);
        Operation freeze =
                Operation.freeze(asset.symbol(), sending.session().names().address(holder.name));
        perform(asset, freeze, holder.memo, sending, "freezes the " + asset.symbol() + " of " + holder.name);
    }

    @Command(name = "unfreeze", description = "End a freeze.", footer = "unfreeze POINT --holder hanako")
    static void unfreeze(@Mixin Holder holder, @Mixin Sending sending) {
        Asset asset = sending.session().asset(holder.symbol);
        Operation unfreeze =
                Operation.unfreeze(asset.symbol(), sending.session().names().address(holder.name));
        perform(asset, unfreeze, holder.memo, sending, "unfreezes the " + asset.symbol() + " of " + holder.name);
    }

    @Command(
            name = "admit",
            description = "Let an account hold an asset for members.",
            footer = "admit CLUB --holder hanako")
    static void admit(@Mixin Holder holder, @Mixin Sending sending) {
        Asset asset = sending.session().asset(holder.symbol);
        Operation admit =
                Operation.admit(asset.symbol(), sending.session().names().address(holder.name));
        perform(asset, admit, holder.memo, sending, "admits " + holder.name + " to " + asset.symbol());
    }

    @Command(
            name = "reclaim",
            description = {
                "Move a holder's points, for example after a mistake.",
                "They keep their expiry dates. The asset must be controllable."
            },
            footer = {"reclaim all POINT --from hanako --to hanako-2", "reclaim 50 POINT --from taro --to hanako"})
    static void reclaim(
            @Parameters(index = "0", paramLabel = "AMOUNT", description = "a number, or all") String amount,
            @Parameters(index = "1", paramLabel = "ASSET", description = ASSET) String symbol,
            @Option(
                            names = "--from",
                            required = true,
                            paramLabel = "NAME",
                            description = "the holder: " + PayCommands.PARTY)
                    String from,
            @Option(names = "--to", required = true, paramLabel = "NAME", description = "who gets them") String to,
            @Option(names = "--memo", defaultValue = "", paramLabel = "TEXT", description = PayCommands.MEMO)
                    String memo,
            @Mixin Sending sending) {
        NameBook names = sending.session().names();
        Asset asset = sending.session().asset(symbol);
        Quantity part = amount.equals("all") ? null : WalletSession.quantity(ArgumentTypes.amount(amount), asset);
        Operation reclaim = part == null
                ? Operation.reclaimAll(asset.symbol(), names.address(from), names.address(to))
                : Operation.reclaim(part, names.address(from), names.address(to));
        RensaWallet issuer = sending.issuer(asset);
        sending.session().intends(new Intent.Reclaim(asset.symbol()));
        Payment payment = sending.send(issuer.perform(reclaim).memo(memo).account(asset.issuerAccount()));
        String moved = payment.operations().stream()
                .filter(operation -> operation.kind().equals("reclaim"))
                .flatMap(operation -> operation.quantity().stream())
                .reduce(Quantity::plus)
                .map(Display::amount)
                .orElse(amount + " " + asset.symbol());
        sending.session().terminal().result(payment.json());
        sending.tell(payment, NameBook.of(issuer) + " moves " + moved + " from " + from + " to " + to);
    }

    @Command(
            name = "revoke",
            description = {
                "Undo an issue, for example when goods are returned.",
                "The points are destroyed, and no longer count as issued. The asset must be controllable."
            },
            footer = "revoke 300 POINT --from hanako --last-day 2027-03-31")
    static void revoke(
            @Parameters(index = "0", paramLabel = "AMOUNT", description = "such as 300") BigDecimal amount,
            @Parameters(index = "1", paramLabel = "ASSET", description = ASSET) String symbol,
            @Option(
                            names = "--from",
                            required = true,
                            paramLabel = "NAME",
                            description = "the holder: " + PayCommands.PARTY)
                    String from,
            @Option(
                            names = "--last-day",
                            required = true,
                            paramLabel = "DAY",
                            description = "of the issued points, or never; history shows it")
                    String lastDay,
            @Option(names = "--memo", defaultValue = "", paramLabel = "TEXT", description = PayCommands.MEMO)
                    String memo,
            @Mixin Sending sending) {
        Asset asset = sending.session().asset(symbol);
        Quantity quantity = WalletSession.quantity(amount, asset);
        String holder = sending.session().names().address(from);
        Operation revoke = lastDay.equals("never")
                ? Operation.revokeForever(quantity, holder)
                : Operation.revoke(quantity, holder, ArgumentTypes.day(lastDay));
        perform(asset, revoke, memo, sending, "revokes " + Display.amount(quantity) + " of " + from);
    }

    /** Takes a phrase that follows the issuer's name. */
    static void perform(Asset asset, Operation operation, String memo, Sending sending, String what) {
        RensaWallet issuer = sending.issuer(asset);
        sending.perform(
                issuer.perform(operation).memo(memo).account(asset.issuerAccount()), NameBook.of(issuer) + " " + what);
    }

    /** The arguments of a change of standing. */
    static final class Holder {

        @Parameters(paramLabel = "ASSET", description = ASSET)
        String symbol = "";

        @Option(names = "--holder", required = true, paramLabel = "NAME", description = PayCommands.PARTY)
        String name = "";

        @Option(names = "--memo", paramLabel = "TEXT", description = PayCommands.MEMO)
        String memo = "";
    }
}
