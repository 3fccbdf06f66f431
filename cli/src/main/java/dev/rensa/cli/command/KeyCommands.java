package dev.rensa.cli.command;

import dev.rensa.cli.command.shop.ShopWallet;
import dev.rensa.cli.session.ArgumentTypes;
import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.AccessKeys;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.NewTill;
import dev.rensa.client.view.AccessKey;
import dev.rensa.client.view.Asset;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The API keys of the wallet service. */
@Command(name = "key", description = "Create, list and revoke API keys, such as one for a till.")
public final class KeyCommands {

    private KeyCommands() {}

    @Command(
            name = "create",
            description = {
                "Create a key, and write only its secret to standard output or to a file.",
                "The first key must have the role admin. From then on every call needs a key, so do not lose it."
            },
            footer = {
                "key create owner --role admin --save-key owner.key",
                "key create \"till 1\" --role till --shop bakery --asset POINT --save-key till-1.key",
                "key create payroll --wallet cafe --save-key payroll.key"
            })
    static void create(
            @Parameters(paramLabel = "NAME", description = "its name in the audit log") String name,
            @Option(
                            names = "--role",
                            defaultValue = "spender",
                            paramLabel = "ROLE",
                            description = "reader, spender (default), approver, till, enroller or admin")
                    AccessKey.Role role,
            @Option(
                            names = "--wallet",
                            paramLabel = "WALLET",
                            description = "the key sees and spends only these wallets")
                    @Nullable
                    List<String> wallets,
            @Option(
                            names = "--save-key",
                            paramLabel = "FILE",
                            description = "write the secret to this new file, which Git ignores")
                    @Nullable
                    Path file,
            @Option(
                            names = "--admit",
                            paramLabel = "ASSET",
                            description = "an enroller admits its customers to this asset for members")
                    @Nullable
                    List<String> admits,
            @ArgGroup(exclusive = false) @Nullable TillOptions till,
            @Mixin WalletSession session) {
        if ((role == AccessKey.Role.TILL) != (till != null) || (till != null && wallets != null)) {
            throw CommandFailure.usage("--role till, --shop and --asset belong together, and take no --wallet.");
        }
        if (admits != null && (role != AccessKey.Role.ENROLLER || wallets != null)) {
            throw CommandFailure.usage("--admit needs --role enroller, and takes no --wallet.");
        }
        Supplier<AccessKey> creation = () -> till == null
                ? create(name, role, wallets, admits, session)
                : session.rensa().keys().create(name, till.read(session));
        Terminal terminal = session.terminal();
        AccessKey key = file == null ? creation.get() : createInto(file, creation, terminal);
        terminal.note("Created the key " + name + advice(key, wallets, till, file, session));
        if (file != null) {
            terminal.result(key.json().with("secret", null));
            return;
        }
        terminal.result(key.json());
        terminal.saySecret(key.secret().orElseThrow());
        if (terminal.hasLostOutput()) {
            throw secretLost(key, terminal);
        }
    }

    /** The secret comes only once, so its file must exist first. */
    private static AccessKey createInto(Path file, Supplier<AccessKey> creation, Terminal terminal) {
        UserFiles.createSecret(file);
        AccessKey key;
        try {
            key = creation.get();
        } catch (RuntimeException e) {
            UserFiles.delete(file);
            throw e;
        }
        try {
            UserFiles.write(file, (key.secret().orElseThrow() + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (CommandFailure e) {
            throw secretLost(key, terminal);
        }
        return key;
    }

    private static AccessKey create(
            String name,
            AccessKey.Role role,
            @Nullable List<String> wallets,
            @Nullable List<String> admits,
            WalletSession session) {
        AccessKeys keys = session.rensa().keys();
        if (admits != null) {
            return keys.createEnroller(
                    name,
                    admits.stream().map(each -> session.asset(each).symbol()).toList());
        }
        return wallets == null
                ? keys.create(name, role)
                : keys.create(
                        name,
                        role,
                        wallets.stream()
                                .map(each -> session.names().wallet(each).id())
                                .distinct()
                                .toList());
    }

    private static String advice(
            AccessKey key,
            @Nullable List<String> wallets,
            @Nullable TillOptions till,
            @Nullable Path file,
            WalletSession session) {
        String use =
                "). Its secret is " + (file == null ? "shown only now" : "in " + file) + "; use it as RENSA_API_KEY";
        if (till != null) {
            return " (till of " + till.shop + use + ", or enter it at "
                    + key.json()
                            .findText("tillUrl")
                            .orElse(session.rensa().connection().url() + "/till") + ".";
        }
        String scope = key.role().equals("enroller")
                ? ""
                : " of " + (wallets == null ? "all wallets" : String.join(", ", wallets));
        return " (" + key.role() + scope + use + ". Every call to this wallet needs a key.";
    }

    /** Errors often go to a log, so they show the secret only where its loss would lock everybody out. */
    private static CommandFailure secretLost(AccessKey key, Terminal terminal) {
        String what = "The key was created, but its secret could not be written. ";
        String next = terminal.variable("RENSA_API_KEY").isPresent()
                ? "Remove it with " + terminal.command("key revoke " + key.id()) + ", and create another one."
                : "No other key opens this wallet, so save it from here: "
                        + key.secret().orElseThrow();
        return new CommandFailure(ExitStatus.OUTPUT_LOST, Terminal.OUTPUT_LOST, what + next);
    }

    @Command(name = "list", description = "List the keys, without their secrets.", footer = "key list")
    static void list(@Mixin Listing listing, @Mixin WalletSession session) {
        List<AccessKey> keys = listing.take(session.rensa().keys().list().stream());
        TextTable table = new TextTable().row("NAME", "ROLE", "WALLETS", "ID", "");
        for (AccessKey key : keys) {
            table.row(key.name(), key.role(), walletsOf(key, session), key.id(), key.isRevoked() ? "revoked" : "");
        }
        listing.show("keys", keys.stream().map(AccessKey::json).toList(), table, session.terminal());
    }

    private static String walletsOf(AccessKey key, WalletSession session) {
        List<String> ids = key.shopWalletId().map(List::of).orElse(key.walletIds());
        if (ids.isEmpty()) {
            return key.role().equals("enroller") ? "enrolled" : "all";
        }
        return ids.size() == 1
                ? NameBook.of(session.rensa().wallets().get(ids.getFirst()))
                : Display.count(ids.size(), "wallet");
    }

    @Command(name = "revoke", description = "Revoke a key.", footer = "key revoke \"till 1\"")
    static void revoke(
            @Parameters(paramLabel = "NAME", description = "its name or id") String name,
            @Mixin WalletSession session) {
        List<AccessKey> found = session.rensa().keys().list().stream()
                .filter(key ->
                        !key.isRevoked() && (key.name().equals(name) || key.id().equals(name)))
                .toList();
        if (found.size() != 1) {
            throw CommandFailure.usage((found.isEmpty() ? "No valid key has" : "Several keys have") + " the name '"
                    + name + "'. Give an id from " + session.terminal().command("key list") + ".");
        }
        session.rensa().keys().revoke(found.getFirst().id());
        session.terminal()
                .result(JsonObject.EMPTY.with("revoked", found.getFirst().id()));
        session.terminal().say("Revoked the key " + name + ".");
    }

    /** What the key of a till may do. */
    static final class TillOptions {

        @Option(
                names = "--shop",
                required = true,
                paramLabel = "SHOP",
                description = "the shop of a till: a wallet, or a partner's address or contact")
        String shop = "";

        @Option(
                names = "--shop-name",
                paramLabel = "NAME",
                description = "for a new partner's address: its name on cards and in statements")
        @Nullable
        String shopName;

        @Option(names = "--asset", required = true, paramLabel = "ASSET", description = "an asset that it accepts")
        List<String> symbols = new ArrayList<>();

        @Option(
                names = "--max-charge",
                paramLabel = "AMOUNT",
                description = "what it may charge of each in a day (default: 100000)")
        @Nullable
        String maxCharge;

        @Option(
                names = "--max-earn",
                paramLabel = "AMOUNT",
                description = "what it may give of each in a day (default: 10000); 0 forbids it")
        @Nullable
        String maxEarn;

        NewTill read(WalletSession session) {
            List<Asset> assets = symbols.stream().map(session::asset).toList();
            List<Quantity> charges = limits(maxCharge, assets);
            List<Quantity> earnings = limits(maxEarn, assets);
            NewTill till = NewTill.ofShop(
                    ShopWallet.findOrWatch(shop, shopName, session).id());
            for (int i = 0; i < assets.size(); i++) {
                till = till.asset(assets.get(i).symbol());
                till = charges.isEmpty() ? till : till.maxCharge(charges.get(i));
                till = earnings.isEmpty() ? till : till.maxEarn(earnings.get(i));
            }
            return till;
        }

        private static List<Quantity> limits(@Nullable String text, List<Asset> assets) {
            return text == null
                    ? List.of()
                    : assets.stream().map(asset -> limit(text, asset)).toList();
        }

        private static Quantity limit(String text, Asset asset) {
            return WalletSession.quantity(text.equals("0") ? BigDecimal.ZERO : ArgumentTypes.amount(text), asset);
        }
    }
}
