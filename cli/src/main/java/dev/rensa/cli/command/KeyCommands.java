package dev.rensa.cli.command;

import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.AccessKeys;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.AccessKey;
import java.util.List;
import org.jspecify.annotations.Nullable;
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
                "Create a key, and write only its secret to standard output.",
                "The first key must have the role admin. From then on every call needs a key, so do not lose it."
            },
            footer = {"key create owner --role admin > owner.key", "key create \"till 1\" --wallet cafe > till-1.key"})
    static void create(
            @Parameters(paramLabel = "NAME", description = "its name in the audit log") String name,
            @Option(
                            names = "--role",
                            defaultValue = "spender",
                            paramLabel = "ROLE",
                            description = "reader, spender (default), approver or admin")
                    AccessKey.Role role,
            @Option(
                            names = "--wallet",
                            paramLabel = "WALLET",
                            description = "the key sees and spends only these wallets")
                    @Nullable
                    List<String> wallets,
            @Mixin WalletSession session) {
        AccessKeys keys = session.rensa().keys();
        AccessKey key = wallets == null
                ? keys.create(name, role)
                : keys.create(
                        name,
                        role,
                        wallets.stream()
                                .map(each -> session.names().wallet(each).id())
                                .distinct()
                                .toList());
        session.terminal()
                .note(
                        "Created the key " + name + " (" + key.role() + " of "
                                + (wallets == null ? "all wallets" : String.join(", ", wallets))
                                + "). Its secret is shown only now; use it as RENSA_API_KEY. Every call to this wallet needs a key.");
        session.terminal().result(key.json());
        session.terminal().saySecret(key.secret().orElseThrow());
        if (session.terminal().hasLostOutput()) {
            throw secretLost(key, session.terminal());
        }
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
            String wallets = key.walletIds().size() == 1
                    ? NameBook.of(session.rensa().wallets().get(key.walletIds().getFirst()))
                    : key.walletIds().isEmpty()
                            ? "all"
                            : Display.count(key.walletIds().size(), "wallet");
            table.row(key.name(), key.role(), wallets, key.id(), key.isRevoked() ? "revoked" : "");
        }
        listing.show("keys", keys.stream().map(AccessKey::json).toList(), table, session.terminal());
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
}
