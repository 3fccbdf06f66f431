package dev.rensa.cli.command;

import dev.rensa.cli.session.NodeSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.Transaction;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of a guardian's command, and the transaction that it signs and gives to a node. */
final class GuardianOrder {

    /** A transaction that a node keeps back cannot be used after this time. */
    private static final Duration VALID_FOR = Duration.ofMinutes(10);

    @Parameters(paramLabel = "ASSET", description = "its symbol")
    String symbol = "";

    @Option(
            names = "--words",
            required = true,
            paramLabel = "FILE",
            description =
                    "the guardian's recovery words; - is standard input. Their passphrase is RENSA_WORDS_PASSPHRASE")
    Path file = Path.of("");

    /**
     * Gives an account a role, and waits until that is final.
     *
     * @param role the field of the asset that changes: {@code issuer} or {@code guardian}
     */
    void name(
            String role,
            String address,
            BiFunction<AssetId, PublicKey, AssetOperation> operation,
            NodeSession session) {
        Terminal terminal = session.terminal();
        try (PrivateKey key = RecoveryWords.GUARDIAN.read(file, terminal)) {
            NodeSession.Reached node = session.reach().getFirst();
            String prefix = node.status().text("addressPrefix");
            Address named = parse(address, prefix);
            String name = symbol.matches("[0-9a-f]{64}") ? symbol : symbol.toUpperCase(Locale.ROOT);
            Supplier<JsonObject> read = () -> node.ask(HttpCall.get("assets", name));
            Predicate<JsonObject> isDone = state -> state.findText(role).equals(Optional.of(named.toString()));
            JsonObject asset = read.get();
            if (isDone.test(asset)) {
                terminal.result(asset);
                terminal.say(named + " is the " + role + " of " + name + " already.");
                return;
            }
            String own = new Address(prefix, key.publicKey()).toString();
            requireGuardian(asset, own, name);
            terminal.confirm(
                    "Make " + named + " the " + role + " of " + name + ", instead of " + asset.text(role) + "?");

            Transaction signed = sign(operation.apply(AssetId.fromHex(asset.text("id")), named.key()), key, own, node);
            var _ = node.ask(HttpCall.of("POST", "transactions").body(signed.toBytes(), "application/octet-stream"));
            session.await("the new " + role, () -> isDone.test(read.get()));
            terminal.result(asset.with(role, named.toString())
                    .with("transactionId", signed.id().toHex()));
            terminal.say("Final: " + named + " is the " + role + " of " + name + ".");
            terminal.say("  transaction " + signed.id());
        }
    }

    private static Address parse(String address, String prefix) {
        try {
            return Address.parse(address, prefix);
        } catch (InvalidAddressException e) {
            throw new CommandFailure(
                    ExitStatus.USAGE,
                    "invalid-address",
                    "This command takes no names, and this is no address of the network: " + e.getMessage() + ".");
        }
    }

    private static void requireGuardian(JsonObject asset, String own, String name) {
        Optional<String> guardian = asset.findText("guardian");
        if (!guardian.equals(Optional.of(own))) {
            throw new CommandFailure(
                    ExitStatus.REFUSED,
                    "not-guardian",
                    guardian.map(other -> "These recovery words belong to " + own + ", but the guardian of " + name
                                    + " is " + other + ". Check the file and RENSA_WORDS_PASSPHRASE.")
                            .orElse(name + " has no guardian. Only its issuer can appoint the first one."));
        }
    }

    private static Transaction sign(AssetOperation operation, PrivateKey key, String own, NodeSession.Reached node) {
        BlockHash network = BlockHash.fromHex(node.status().text("networkHash"));
        JsonObject account = node.ask(HttpCall.get("accounts", own));
        long now = node.ask(HttpCall.get("status")).object("ledger").number("timeMillis");
        Amount fee = Amount.ofMon(node.ask(HttpCall.get("fees")).number("minimumFee"));
        if (fee.mon() > account.number("balance")) {
            throw new CommandFailure(
                    ExitStatus.REFUSED,
                    "insufficient-funds",
                    "This network has a minimum fee. Pay " + fee.toCoins() + " coins to " + own
                            + ", and repeat the command.");
        }
        byte[] randomness = new byte[PublicKey.LENGTH];
        new SecureRandom().nextBytes(randomness);
        return AssetBody.of(
                        Genesis.networkId(network),
                        key.publicKey(),
                        account.number("pendingNextNonce"),
                        List.of(operation))
                .withFee(fee)
                .withValidUntilMillis(now + VALID_FOR.toMillis())
                .sign(key, network, randomness);
    }
}
