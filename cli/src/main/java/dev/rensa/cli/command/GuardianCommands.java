package dev.rensa.cli.command;

import dev.rensa.cli.session.NodeSession;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation.Appoint;
import dev.rensa.protocol.transaction.AssetOperation.HandOver;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * What a guardian does with its recovery words. These commands sign on this machine and talk only to nodes, because a
 * thief who has the issuer's key may control its wallet service too.
 */
@Command(name = "guardian", description = "Recover an asset with recovery words that no service has.")
public final class GuardianCommands {

    private GuardianCommands() {}

    @Command(
            name = "create",
            description = {
                "Make recovery words for a guardian, and write only its address.",
                "It needs no network. Keep the file away from every server."
            },
            footer = "guardian create --save-words guardian-words.txt")
    static void create(
            @Option(
                            names = "--save-words",
                            required = true,
                            paramLabel = "FILE",
                            description = "write the recovery words to this new file")
                    Path file,
            @Option(
                            names = "--prefix",
                            defaultValue = "rns",
                            paramLabel = "TEXT",
                            description = "of the network's addresses (default: rns)")
                    String prefix,
            @Mixin Terminal terminal) {

        // An invalid prefix must leave no file.
        var _ = new Address(prefix, PublicKey.ZERO);
        try (PrivateKey key = RecoveryWords.GUARDIAN.create(file, terminal)) {
            String address = new Address(prefix, key.publicKey()).toString();
            terminal.note("The recovery words are in " + file
                    + ". Whoever has them can take over the assets that this address guards.");
            terminal.result(JsonObject.EMPTY.with("address", address));
            terminal.say(address);
        }
    }

    @Command(
            name = "hand-over",
            description = {
                "Name a new issuer, for example after the issuer's key was stolen.",
                "It asks first, unless you add --yes."
            },
            footer = "guardian hand-over POINT --to ADDRESS --words guardian-words.txt")
    static void handOver(
            @Option(names = "--to", required = true, paramLabel = "ADDRESS", description = "the new issuer") String to,
            @Mixin GuardianOrder order,
            @Mixin NodeSession session) {
        order.name("issuer", to, (asset, account) -> new HandOver(asset, account, ""), session);
    }

    @Command(
            name = "appoint",
            description = {
                "Name the next guardian.",
                "The present one loses all rights. It asks first, unless you add --yes."
            },
            footer = "guardian appoint POINT --guardian ADDRESS --words guardian-words.txt")
    static void appoint(
            @Option(names = "--guardian", required = true, paramLabel = "ADDRESS", description = "the next guardian")
                    String next,
            @Mixin GuardianOrder order,
            @Mixin NodeSession session) {
        order.name("guardian", next, (asset, account) -> new Appoint(asset, account, ""), session);
    }
}
