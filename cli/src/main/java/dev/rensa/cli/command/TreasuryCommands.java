package dev.rensa.cli.command;

import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.TreasuryDesk;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.joint.JointAccount;
import dev.rensa.client.joint.JointPolicy;
import dev.rensa.client.joint.Signer;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.Treasury;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The joint accounts of wallets. {@link JointCommands} does the same with files, and without a wallet service. */
@Command(name = "treasury", description = "Keep joint accounts in a wallet, and propose payments and other signers.")
public final class TreasuryCommands {

    private static final String TREASURY = "a joint account, by its name or address";
    private static final String SIGNER = "a signer line, NAME=KEY; once for each signer";
    private static final String REQUIRED = "how many of the signers must sign";
    private static final int MAX_FILE_BYTES = 16 * 1024 * 1024;

    private TreasuryCommands() {}

    @Command(
            name = "key",
            description = "Print a wallet's signer line, which the other members need.",
            footer = "treasury key bank")
    static void key(
            @Parameters(paramLabel = "WALLET", description = "the member's wallet") String wallet,
            @Mixin WalletSession session) {
        Signer signer = session.names().wallet(wallet).treasuries().signer();
        session.terminal().result(JsonObject.EMPTY.with("key", signer.key()).with("line", signer.toString()));
        session.terminal().say(signer.toString());
    }

    @Command(
            name = "add",
            description = {
                "Add a joint account to a wallet.",
                "Give its first signers, its account file, or its address if a proposal is open or the signers have changed."
            },
            footer = {
                "treasury add reserve --wallet bank --required 2 --signer bank=02… --signer cafe=03… --signer hotel=02…",
                "treasury add reserve --wallet inn --address rns1p…"
            })
    static void add(
            @Parameters(paramLabel = "NAME", description = "your name for it") String name,
            @Option(names = "--wallet", required = true, paramLabel = "WALLET", description = "the member's wallet")
                    String wallet,
            @Option(names = "--required", paramLabel = "M", description = REQUIRED) @Nullable Integer required,
            @Option(names = "--signer", paramLabel = "LINE", description = SIGNER) @Nullable List<String> lines,
            @Option(names = "--address", paramLabel = "ADDRESS", description = "its address") @Nullable String address,
            @Option(names = "--account", paramLabel = "FILE", description = "its account file") @Nullable Path file,
            @Mixin WalletSession session) {
        if (Stream.of(required, address, file).filter(Objects::nonNull).count() != 1
                || (file != null && lines != null)) {
            throw CommandFailure.usage("Give either --required with each --signer, or --address, or --account.");
        }
        TreasuryDesk desk = session.names().wallet(wallet).treasuries();
        Treasury treasury;
        if (required != null) {
            treasury = desk.add(name, new JointPolicy(required, signers(lines)));
        } else if (file != null) {
            treasury = desk.add(name, policyIn(file, session));
        } else {
            List<Signer> named = signers(lines);
            treasury = desk.name(desk.add(name, Objects.requireNonNull(address)).address(), named);
        }
        show(treasury, session);
    }

    @Command(
            name = "list",
            description = "List the joint accounts with their present signers.",
            footer = "treasury list")
    static void list(@Mixin TreasuryChoice choice, @Mixin Listing listing, @Mixin WalletSession session) {
        List<Treasury> treasuries = listing.take(choice.all(session).stream());
        TextTable table = new TextTable(2).row("NAME", "WALLET", "COINS", "NEEDS", "ADDRESS");
        for (Treasury each : treasuries) {
            table.row(
                    each.name(),
                    NameBook.of(session.rensa().wallets().get(each.walletId())),
                    Display.number(each.coins().value()),
                    each.required() + " of " + SigningText.names(each.signers()),
                    each.address());
        }
        listing.sayIfEmpty("No wallet has a joint account.");
        listing.show("accounts", treasuries.stream().map(Treasury::json).toList(), table, session.terminal());
    }

    @Command(
            name = "pay",
            description = "Propose a payment of coins or of an asset, and sign it with the wallet's key.",
            footer = "treasury pay 100 --from reserve --to roastery --memo beans --idempotency-key invoice-4711")
    static void pay(
            @Parameters(index = "0", paramLabel = "AMOUNT", description = "such as 1.5") BigDecimal amount,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "ASSET",
                            description = "its symbol (default: the coin)")
                    @Nullable
                    String symbol,
            @Option(names = "--from", required = true, paramLabel = "TREASURY", description = TREASURY) String from,
            @Option(
                            names = "--to",
                            required = true,
                            paramLabel = "NAME",
                            description = "an address, or a confirmed contact")
                    String to,
            @Option(names = "--memo", defaultValue = "", paramLabel = "TEXT", description = PayCommands.MEMO)
                    String memo,
            @Mixin TreasuryChoice choice,
            @Mixin ProposalKey key,
            @Mixin WalletSession session) {
        Treasury treasury = choice.treasury(from, session);
        String recipient = session.names().confirmedAddress(to);
        Quantity quantity = symbol == null || session.isCoin(symbol)
                ? session.quantity(Coins.of(amount))
                : WalletSession.quantity(amount, session.asset(symbol));
        TreasuryDesk desk = TreasuryChoice.desk(treasury.walletId(), session);
        SigningText.tell(desk.pay(treasury.address(), quantity, recipient, memo, key.text()), session);
    }

    @Command(
            name = "signers",
            description = {
                "Propose other signers for the same address, and sign that with the wallet's key.",
                "Name all signers after the change. It asks first, unless you add --yes."
            },
            footer = "treasury signers reserve --required 2 --signer bank=02… --signer cafe=03… --signer inn=02…")
    static void signers(
            @Parameters(paramLabel = "TREASURY", description = TREASURY) String name,
            @Option(names = "--required", required = true, paramLabel = "M", description = REQUIRED) int required,
            @Option(names = "--signer", required = true, paramLabel = "LINE", description = SIGNER) List<String> lines,
            @Mixin TreasuryChoice choice,
            @Mixin ProposalKey key,
            @Mixin WalletSession session) {
        Treasury treasury = choice.treasury(name, session);
        JointPolicy next = new JointPolicy(required, signers(lines));
        session.terminal()
                .confirm("Replace " + SigningText.names(treasury.signers()) + " with " + required + " of "
                        + next.signers().stream().map(Signer::name).collect(Collectors.joining(", ")) + "?");
        TreasuryDesk desk = TreasuryChoice.desk(treasury.walletId(), session);
        SigningText.tell(desk.changeSigners(treasury.address(), next, key.text()), session);
    }

    @Command(
            name = "name",
            description = "Give keys names that only your wallet sees.",
            footer = "treasury name reserve --signer inn=02…")
    static void name(
            @Parameters(paramLabel = "TREASURY", description = TREASURY) String name,
            @Option(names = "--signer", required = true, paramLabel = "LINE", description = SIGNER) List<String> lines,
            @Mixin TreasuryChoice choice,
            @Mixin WalletSession session) {
        Treasury treasury = choice.treasury(name, session);
        show(TreasuryChoice.desk(treasury.walletId(), session).name(treasury.address(), signers(lines)), session);
    }

    @Command(
            name = "remove",
            description = {
                "Remove a joint account and its proposals from a wallet.",
                "It asks first, unless you add --yes."
            },
            footer = "treasury remove reserve")
    static void remove(
            @Parameters(paramLabel = "TREASURY", description = TREASURY) String name,
            @Mixin TreasuryChoice choice,
            @Mixin WalletSession session) {
        Treasury treasury = choice.treasury(name, session);
        session.terminal().confirm("Remove " + treasury.name() + "? Its signers and all given signatures stay valid.");
        TreasuryChoice.desk(treasury.walletId(), session).remove(treasury.address());
        session.terminal().result(treasury.json());
        session.terminal().say("Removed " + treasury.name() + ", " + treasury.address() + ".");
    }

    private static List<Signer> signers(@Nullable List<String> lines) {
        return Stream.ofNullable(lines).flatMap(List::stream).map(Signer::parse).toList();
    }

    private static JointPolicy policyIn(Path file, WalletSession session) {
        JointAccount account = JointAccount.parse(UserFiles.readText(file, MAX_FILE_BYTES, session.terminal()));
        if (!account.networkHash()
                .equals(session.status().json().object("network").text("hash"))) {
            throw CommandFailure.refused(
                    "wrong-network", file + " belongs to another network than the wallet service.");
        }
        return account.policy();
    }

    private static void show(Treasury treasury, WalletSession session) {
        Terminal terminal = session.terminal();
        terminal.result(treasury.json());
        terminal.say(SigningText.row("account", treasury.address()));
        terminal.say(SigningText.row(
                "  needs", treasury.required() + " of " + treasury.signers().size() + " signers"));
        treasury.signers().forEach(signer -> terminal.say(SigningText.row("  signer", SigningText.line(signer))));
    }
}
