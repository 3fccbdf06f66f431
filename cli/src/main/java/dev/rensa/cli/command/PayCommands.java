package dev.rensa.cli.command;

import dev.rensa.cli.session.ArgumentTypes;
import dev.rensa.cli.session.Intent;
import dev.rensa.cli.session.Sending;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.client.PaymentOrder;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.request.Operation;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What a holder sends. */
public final class PayCommands {

    static final String MEMO = "a text that everybody in the network can read";
    static final String PARTY = "a wallet, a contact or an address";
    static final String ACCOUNT = "the paying account of the wallet (default: 0)";

    private PayCommands() {}

    @Command(
            name = "pay",
            description = "Pay coins, or pass on a transferable asset.",
            footer = {
                "pay 1.5 --from cafe --to hanako --idempotency-key refund-4711",
                "pay 20 POINT --from hanako --to taro"
            })
    static void pay(
            @Parameters(index = "0", paramLabel = "AMOUNT", description = "such as 1.5") BigDecimal amount,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "ASSET",
                            description = "its symbol (default: the coin)")
                    @Nullable
                    String symbol,
            @Option(names = "--from", required = true, paramLabel = "WALLET", description = "who pays") String from,
            @Option(names = "--to", required = true, paramLabel = "NAME", description = PARTY) String to,
            @Option(names = "--memo", defaultValue = "", paramLabel = "TEXT", description = MEMO) String memo,
            @Option(names = "--account", paramLabel = "N", description = ACCOUNT) int account,
            @Mixin NoteOptions note,
            @Mixin Sending sending) {
        WalletSession session = sending.session();
        RensaWallet payer = sending.payer(from);
        String recipient = session.names().address(to);
        boolean isCoin = symbol == null || session.isCoin(symbol);
        Quantity quantity = symbol == null || isCoin
                ? session.quantity(Coins.of(amount))
                : WalletSession.quantity(amount, session.asset(symbol));
        PaymentOrder order = isCoin ? payer.pay(Coins.of(amount), recipient) : payer.pay(quantity, recipient);
        session.intends(new Intent.Spend(payer, isCoin ? null : quantity.asset()));
        sending.perform(
                note.addTo(order).memo(memo).account(account),
                from + " pays " + Display.amount(quantity) + " to " + to);
    }

    @Command(
            name = "redeem",
            description = {
                "Spend points at a shop.",
                "Those that expire first are spent first. Several assets are spent together or not at all."
            },
            footer = {
                "redeem 120 POINT --from hanako --at cafe",
                "redeem 500 YEN 120 POINT --from hanako --at cafe --reference order-4712"
            })
    static void redeem(
            @Parameters(arity = "1..*", paramLabel = "AMOUNT ASSET", description = "such as 120 POINT")
                    List<String> words,
            @Option(names = "--from", required = true, paramLabel = "WALLET", description = "who spends") String from,
            @Option(names = "--at", required = true, paramLabel = "NAME", description = "the shop: " + PARTY)
                    String shop,
            @Option(names = "--memo", defaultValue = "", paramLabel = "TEXT", description = MEMO) String memo,
            @Option(names = "--account", paramLabel = "N", description = ACCOUNT) int account,
            @Mixin NoteOptions note,
            @Mixin Sending sending) {
        if (words.size() % 2 != 0) {
            throw CommandFailure.usage("Each amount needs the symbol of its asset, such as 120 POINT.");
        }
        WalletSession session = sending.session();
        List<Quantity> amounts = new ArrayList<>();
        for (int index = 0; index < words.size(); index += 2) {
            amounts.add(WalletSession.quantity(
                    ArgumentTypes.amount(words.get(index)), session.asset(words.get(index + 1))));
        }
        String address = session.names().address(shop);
        RensaWallet payer = sending.payer(from);
        session.intends(
                new Intent.Spend(payer, amounts.size() == 1 ? amounts.getFirst().asset() : null));
        PaymentOrder order = payer.perform(amounts.stream()
                .map(amount -> Operation.redeem(amount, address))
                .toList());
        String spent = amounts.stream().map(Display::amount).collect(Collectors.joining(" and "));
        sending.perform(note.addTo(order).memo(memo).account(account), from + " redeems " + spent + " at " + shop);
    }

    @Command(
            name = "faucet",
            description = "Get test coins, where the network has a faucet.",
            footer = "faucet 10 --to cafe")
    static void faucet(
            @Parameters(paramLabel = "AMOUNT", description = "the number of coins") BigDecimal amount,
            @Option(names = "--to", required = true, paramLabel = "NAME", description = PARTY) String to,
            @Mixin Sending sending) {
        WalletSession session = sending.session();
        Coins coins = testCoins(amount, session);
        var payment = sending.sendFromFaucet(
                session.rensa().faucet(coins, session.names().address(to)));
        session.terminal().result(payment.json());
        sending.tell(payment, "the faucet pays " + Display.amount(session.quantity(coins)) + " to " + to);
    }

    static Coins testCoins(BigDecimal amount, WalletSession session) {
        if (!session.status().hasFaucet()) {
            throw new CommandFailure(
                    ExitStatus.REFUSED,
                    "faucet-off",
                    "This network has no faucet, so nothing was done. Its coins come from their owner, with "
                            + session.terminal().command("pay") + ".");
        }
        session.intends(new Intent.TestCoins());
        return Coins.of(amount);
    }
}
