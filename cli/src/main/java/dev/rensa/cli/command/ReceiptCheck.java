package dev.rensa.cli.command;

import dev.rensa.cli.command.shop.ShopProof;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.ExportKind;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.receipt.ProvenPayment;
import dev.rensa.client.receipt.ReceiptVerifier;
import dev.rensa.client.receipt.UnprovenReceiptException;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.receipt.ReceiptText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Verifies one receipt with the library, which needs no native code.
 *
 * @param anchor the value of {@code --trust}
 * @param restores the values of {@code --restored}
 */
record ReceiptCheck(@Nullable String anchor, List<String> restores, Terminal terminal) {
    /** A genesis with a million accounts has about half of this. */
    private static final int MAX_BYTES = 256 << 20;

    private static final String FORMER_VALIDATORS =
            "This relies on the keys of all validators, also former ones. To exclude those, use --trust.";

    void run(Path file, @Nullable Path genesis) {
        try {
            ReceiptCheck check = genesis == null ? withLocalRestore() : this;
            if (UserFiles.is(ExportKind.SHOP_PROOF, file)) {
                check.checkShop(text(genesis == null ? localGenesis() : genesis), file);
                return;
            }
            String receipt = text(file);
            check.check(text(genesis == null ? localGenesis() : genesis), receipt);
        } catch (UnprovenReceiptException e) {
            throw invalid(e.reason());
        } catch (InvalidReceiptException e) {
            throw invalid(String.valueOf(e.getMessage()));
        } catch (CommandFailure e) {
            throw CommandFailure.refused(e.code(), String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.refused("usage", Display.sentence(String.valueOf(e.getMessage())));
        }
    }

    /** The folder with this machine's genesis also knows the last restore. Only such a value has a slot. */
    private ReceiptCheck withLocalRestore() {
        Optional<NetworkHome> home = NetworkHome.find(terminal);
        try {
            Stream<String> local = (home.isPresent() ? home.get().trustedBlock() : Optional.<String>empty())
                    .filter(block -> block.indexOf(':') != block.lastIndexOf(':')).stream();
            return new ReceiptCheck(
                    anchor, Stream.concat(restores.stream(), local).toList(), terminal);
        } catch (IOException e) {
            throw CommandFailure.refused("file", "The last restore's value cannot be read: " + e.getMessage() + ".");
        }
    }

    private ReceiptVerifier verifier(String genesis) {
        ReceiptVerifier verifier = ReceiptVerifier.of(genesis);
        for (String restore : restores) {
            verifier = verifier.restored(restore);
        }
        return anchor == null ? verifier : verifier.trusting(anchor);
    }

    private void checkShop(String genesis, Path file) throws InvalidReceiptException {
        try {
            ShopProof.verify(file, verifier(genesis)::verify, terminal);
        } catch (IOException e) {
            throw CommandFailure.refused("file", file + " cannot be read: " + e.getMessage() + ".");
        }
        if (anchor == null) {
            terminal.say(FORMER_VALIDATORS);
        }
        if (restores.isEmpty()) {
            terminal.say("If the ledger was ever restored, use --restored to exclude the lost blocks.");
        }
    }

    private void check(String genesis, String receipt) throws InvalidReceiptException {
        ProvenPayment proven = verifier(genesis).verify(receipt);
        long restoredHeight = restores.stream()
                .mapToLong(restore -> Long.parseLong(restore.substring(0, restore.indexOf(':'))))
                .reduce(0, Math::max);
        ReceiptText text = new ReceiptText(Receipt.parse(receipt), GenesisDocument.parse(genesis));
        if (terminal.wantsJson()) {
            text.restoreWarning(restoredHeight).ifPresent(terminal::note);
            terminal.result(proven.json());
        } else {
            text.lines(anchor != null, restoredHeight).forEach(terminal::say);
        }
    }

    private CommandFailure invalid(String reason) {
        String message = "The receipt is not valid: " + reason + ".";
        if (!terminal.wantsJson()) {
            terminal.say("The receipt is invalid: " + reason + ".");
            message = "Do not accept it as a proof.";
        }
        return new CommandFailure(ExitStatus.REFUSED, "invalid-receipt", message);
    }

    private Path localGenesis() {
        Path genesis = NetworkHome.find(terminal)
                .map(NetworkHome::genesis)
                .filter(Files::exists)
                .orElseThrow(() -> CommandFailure.usage("Name the genesis document of the receipt's network: "
                        + terminal.command("verify FILE --genesis genesis.json") + "."));
        terminal.note("Verifying with the genesis of this machine's network, " + genesis + ".");
        return genesis;
    }

    private String text(Path file) {
        return UserFiles.readText(file, MAX_BYTES, terminal);
    }
}
