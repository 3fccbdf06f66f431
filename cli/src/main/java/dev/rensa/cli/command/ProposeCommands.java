package dev.rensa.cli.command;

import dev.rensa.cli.session.ArgumentTypes;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.joint.JointPolicy;
import dev.rensa.client.joint.Signer;
import dev.rensa.client.request.Operation;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What a joint account can propose. These commands ask only a node, so they take addresses instead of names. */
@Command(name = "propose", description = "Write the file of a proposal, which the signers then sign.")
final class ProposeCommands {

    private static final String ASSET = "its symbol";
    private static final String LOT = "the expiry date of the lot, or never (default: those that expire first)";
    private static final String FILES = " --account treasury.json --out FILE";

    private ProposeCommands() {}

    @Command(
            name = "pay",
            description = "Pay coins, or pass on a transferable asset.",
            footer = "joint propose pay 100 --to ADDRESS" + FILES)
    static void pay(
            @Parameters(index = "0", paramLabel = "AMOUNT", description = "such as 500") BigDecimal amount,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "ASSET",
                            description = "its symbol (default: the coin)")
                    @Nullable
                    String symbol,
            @Option(names = "--to", required = true, paramLabel = "ADDRESS", description = "the payee") String to,
            @Option(names = "--last-day", paramLabel = "DAY", description = LOT) @Nullable String lastDay,
            @Mixin Proposing proposing) {
        proposing.pay(amount, symbol == null ? null : asset(symbol), to, lastDay);
    }

    @Command(
            name = "signers",
            description = {
                "Replace the signers. The address stays.",
                "Enough of the present signers must sign, and enough of the next ones."
            },
            footer = "joint propose signers --required 2 --signer CAFE_SIGNER --signer MARKET_SIGNER" + FILES)
    static void signers(
            @Option(
                            names = "--required",
                            required = true,
                            paramLabel = "N",
                            description = "how many must sign from then on")
                    int required,
            @Option(
                            names = "--signer",
                            required = true,
                            paramLabel = "LINE",
                            description = "a line from joint key, once for each next signer, also for those who stay")
                    List<String> lines,
            @Mixin Proposing proposing) {
        proposing.changeSigners(
                new JointPolicy(required, lines.stream().map(Signer::parse).toList()));
    }

    @Command(
            name = "redeem",
            description = "Spend an asset at a shop.",
            footer = "joint propose redeem 120 POINT --at ADDRESS" + FILES)
    static void redeem(
            @Parameters(index = "0", paramLabel = "AMOUNT", description = "such as 500") BigDecimal amount,
            @Parameters(index = "1", paramLabel = "ASSET", description = ASSET) String symbol,
            @Option(names = "--at", required = true, paramLabel = "ADDRESS", description = "the shop") String shop,
            @Option(names = "--last-day", paramLabel = "DAY", description = LOT) @Nullable String lastDay,
            @Mixin Proposing proposing) {
        proposing.perform(fromLot(Operation.redeem(quantity(amount, symbol), shop), lastDay));
    }

    @Command(
            name = "hold",
            description = "Reserve coins or an asset for one payee. The time counts from the proposal on.",
            footer = "joint propose hold 100 --to ADDRESS --for 14days" + FILES)
    static void hold(
            @Mixin HoldOptions terms,
            @Option(names = "--to", required = true, paramLabel = "ADDRESS", description = "the payee") String to,
            @Mixin Proposing proposing) {
        proposing.hold(symbols -> terms.hold(to, symbols));
    }

    @Command(
            name = "offer",
            description = "Offer an exchange. The time counts from the proposal on.",
            footer = "joint propose offer 500 POINT --to ADDRESS --price 2 --for 14days" + FILES)
    static void offer(
            @Mixin HoldOptions terms,
            @Option(names = "--to", required = true, paramLabel = "ADDRESS", description = "the payee") String to,
            @Mixin HoldOptions.Price price,
            @Mixin Proposing proposing) {
        proposing.hold(symbols -> price.addTo(terms.hold(to, symbols), symbols));
    }

    @Command(
            name = "take",
            description = "Take an amount from a hold without a price. The rest returns.",
            footer = "joint propose take ID 2.4" + FILES)
    static void take(
            @Parameters(index = "0", paramLabel = "ID", description = HoldCommands.ID) String id,
            @Parameters(index = "1", paramLabel = "AMOUNT", description = "such as 500") BigDecimal amount,
            @Parameters(
                            index = "2",
                            arity = "0..1",
                            paramLabel = "ASSET",
                            description = "its symbol (default: the coin)")
                    @Nullable
                    String symbol,
            @Mixin Proposing proposing) {
        proposing.take(HoldCommands.checked(id), amount, symbol);
    }

    @Command(
            name = "accept",
            description = "Take all of a hold, and pay its price if it is an offer.",
            footer = "joint propose accept ID" + FILES)
    static void accept(
            @Parameters(paramLabel = "ID", description = HoldCommands.ID) String id, @Mixin Proposing proposing) {
        String hold = HoldCommands.checked(id);
        proposing.endHold(order -> order.accept(hold));
    }

    @Command(
            name = "release",
            description = "Return a hold to its payer: as its payee, or after its deadline.",
            footer = "joint propose release ID" + FILES)
    static void release(
            @Parameters(paramLabel = "ID", description = HoldCommands.ID) String id, @Mixin Proposing proposing) {
        String hold = HoldCommands.checked(id);
        proposing.endHold(order -> order.release(hold));
    }

    @Command(
            name = "define",
            description = "Create an asset with the joint account as its issuer, for a fee of one coin.",
            footer = "joint propose define POINT --controllable" + FILES)
    static void define(
            @Parameters(paramLabel = "SYMBOL", description = "up to 12 capitals and digits") String symbol,
            @Mixin AssetCommands.DefinitionOptions definition,
            @Mixin Proposing proposing) {
        proposing.perform(Operation.define(definition.asset(symbol)));
    }

    @Command(
            name = "issue",
            description = "Create an amount of an asset for a holder.",
            footer = "joint propose issue 500 POINT --to ADDRESS --last-day never" + FILES)
    static void issue(
            @Parameters(index = "0", paramLabel = "AMOUNT", description = "such as 500") BigDecimal amount,
            @Parameters(index = "1", paramLabel = "ASSET", description = ASSET) String symbol,
            @Option(names = "--to", required = true, paramLabel = "ADDRESS", description = "the holder") String to,
            @Option(
                            names = "--last-day",
                            required = true,
                            paramLabel = "DAY",
                            description = "the expiry date (inclusive), such as 2027-03-31, or never")
                    String lastDay,
            @Mixin Proposing proposing) {
        Quantity quantity = quantity(amount, symbol);
        proposing.perform(
                lastDay.equals("never")
                        ? Operation.issueForever(quantity, to)
                        : Operation.issue(quantity, to, ArgumentTypes.day(lastDay)));
    }

    @Command(
            name = "revoke",
            description = "Undo an issue of a controllable asset.",
            footer = "joint propose revoke 300 POINT --from ADDRESS --last-day never" + FILES)
    static void revoke(
            @Parameters(index = "0", paramLabel = "AMOUNT", description = "such as 500") BigDecimal amount,
            @Parameters(index = "1", paramLabel = "ASSET", description = ASSET) String symbol,
            @Option(names = "--from", required = true, paramLabel = "ADDRESS", description = "the holder") String from,
            @Option(
                            names = "--last-day",
                            required = true,
                            paramLabel = "DAY",
                            description = "the expiry date (inclusive), such as 2027-03-31, or never")
                    String lastDay,
            @Mixin Proposing proposing) {
        Quantity quantity = quantity(amount, symbol);
        proposing.perform(
                lastDay.equals("never")
                        ? Operation.revokeForever(quantity, from)
                        : Operation.revoke(quantity, from, ArgumentTypes.day(lastDay)));
    }

    @Command(
            name = "reclaim",
            description = "Move a holder's amount of a controllable asset, for example after a lost key.",
            footer = "joint propose reclaim all POINT --from ADDRESS --to ADDRESS" + FILES)
    static void reclaim(
            @Parameters(index = "0", paramLabel = "AMOUNT", description = "a number, or all that it has now")
                    String amount,
            @Parameters(index = "1", paramLabel = "ASSET", description = ASSET) String symbol,
            @Option(names = "--from", required = true, paramLabel = "ADDRESS", description = "the holder") String from,
            @Option(names = "--to", required = true, paramLabel = "ADDRESS", description = "who gets it") String to,
            @Mixin Proposing proposing) {
        proposing.perform(
                amount.equals("all")
                        ? Operation.reclaimAll(asset(symbol), from, to)
                        : Operation.reclaim(quantity(ArgumentTypes.amount(amount), symbol), from, to));
    }

    @Command(
            name = "freeze",
            description = "Keep a holder from spending and receiving a controllable asset.",
            footer = "joint propose freeze POINT --holder ADDRESS" + FILES)
    static void freeze(
            @Parameters(paramLabel = "ASSET", description = ASSET) String symbol,
            @Option(names = "--holder", required = true, paramLabel = "ADDRESS", description = "the holder")
                    String holder,
            @Mixin Proposing proposing) {
        proposing.perform(Operation.freeze(asset(symbol), holder));
    }

    @Command(
            name = "unfreeze",
            description = "End a freeze.",
            footer = "joint propose unfreeze POINT --holder ADDRESS" + FILES)
    static void unfreeze(
            @Parameters(paramLabel = "ASSET", description = ASSET) String symbol,
            @Option(names = "--holder", required = true, paramLabel = "ADDRESS", description = "the holder")
                    String holder,
            @Mixin Proposing proposing) {
        proposing.perform(Operation.unfreeze(asset(symbol), holder));
    }

    @Command(
            name = "admit",
            description = "Let an account hold an asset for members.",
            footer = "joint propose admit POINT --holder ADDRESS" + FILES)
    static void admit(
            @Parameters(paramLabel = "ASSET", description = ASSET) String symbol,
            @Option(names = "--holder", required = true, paramLabel = "ADDRESS", description = "the holder")
                    String holder,
            @Mixin Proposing proposing) {
        proposing.perform(Operation.admit(asset(symbol), holder));
    }

    @Command(
            name = "hand-over",
            description = "Name a new issuer, as the issuer or the guardian.",
            footer = "joint propose hand-over POINT --to ADDRESS" + FILES)
    static void handOver(
            @Parameters(paramLabel = "ASSET", description = ASSET) String symbol,
            @Option(names = "--to", required = true, paramLabel = "ADDRESS", description = "the new issuer") String to,
            @Mixin Proposing proposing) {
        proposing.perform(Operation.handOver(asset(symbol), to));
    }

    @Command(
            name = "appoint",
            description = "Name the first guardian as the issuer, or the next one as the guardian.",
            footer = "joint propose appoint POINT --guardian ADDRESS" + FILES)
    static void appoint(
            @Parameters(paramLabel = "ASSET", description = ASSET) String symbol,
            @Option(names = "--guardian", required = true, paramLabel = "ADDRESS", description = "the new guardian")
                    String guardian,
            @Mixin Proposing proposing) {
        proposing.perform(Operation.appoint(asset(symbol), guardian));
    }

    static Operation fromLot(Operation spending, @Nullable String lastDay) {
        if (lastDay == null) {
            return spending;
        }
        return lastDay.equals("never") ? spending.lotForever() : spending.lot(ArgumentTypes.day(lastDay));
    }

    static Quantity quantity(BigDecimal amount, String symbol) {
        return new Quantity(amount, asset(symbol));
    }

    private static String asset(String name) {
        return name.matches("[0-9a-f]{64}") ? name : name.toUpperCase(Locale.ROOT);
    }
}
