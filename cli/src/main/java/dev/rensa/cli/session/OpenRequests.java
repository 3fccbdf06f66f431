package dev.rensa.cli.session;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.client.error.PaymentFailedException;
import dev.rensa.client.error.PayoutIncompleteException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.SaleFailedException;
import dev.rensa.client.error.WalletUnavailableException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers, from one command to the next, which requests may still be carried out. Each has an empty file in {@code
 * ~/.local/state/rensa/open-requests}.
 *
 * <ol>
 *   <li>{@code pay --idempotency-key k1} creates the file. The answer is lost, so the file stays, and the status is 4.
 *   <li>The repeated command meets a locked vault. Status 1 would mean "not paid", so the status is 4 again.
 *   <li>The third run gets the payment, and deletes the file.
 * </ol>
 *
 * <p>A key or an order number belongs to one wallet, so each wallet has its own file. While a command does not know its
 * wallet, the file of any wallet counts.
 */
public final class OpenRequests {

    private final WalletSession session;
    private @Nullable String name;
    private @Nullable String key;
    private @Nullable String wallet;
    private boolean isRepetition;
    private boolean hasEnded;

    OpenRequests(WalletSession session) {
        this.session = session;
    }

    /** Names this command's request. A command calls it early, because a look-up before the request can be refused. */
    public void identify(String request) {
        name = request;
    }

    void identifyByKey(String idempotencyKey) {
        name = idempotencyKey;
        key = idempotencyKey;
    }

    /** Names the payer or the shop of this command's request. */
    public void belongsTo(String walletId) {
        wallet = walletId;
    }

    /** Runs the call that sends the request. */
    public <T> T send(Supplier<T> call) {
        isRepetition = isOpen();
        boolean wasOpen = file().filter(Files::exists).isPresent();
        hasEnded = false;
        record(true);
        try {
            T result = call.get();
            hasEnded = true;
            record(false);
            return result;
        } catch (RuntimeException failure) {
            hasEnded = switch (failure) {
                case RefusalException refusal -> refusal.reason().followsKeyLookup();
                case PaymentFailedException _, SaleFailedException _ -> true;
                case PayoutIncompleteException incomplete -> incomplete.payout().openLines() == 0;
                default -> false;
            };
            boolean changedNothing = failure instanceof RefusalException
                    || failure instanceof WalletUnavailableException
                    || failure instanceof IllegalArgumentException;
            record(!hasEnded && (wasOpen || !changedNothing));
            throw failure;
        }
    }

    /** Forgets the request, because the wallet has shown that no earlier run has carried it out. */
    public void end() {
        hasEnded = true;
        record(false);
    }

    /** Whether the request that was sent last repeats one whose command has ended with status 4. */
    public boolean isRepetition() {
        return isRepetition;
    }

    /** Turns the refusal of a repetition into an open outcome, and remembers each open outcome. */
    public CommandFailure reconsider(CommandFailure failure) {
        if (failure.status() == ExitStatus.OPEN) {
            // The call can have succeeded, as for a sale whose earned points are late.
            record(true);
        }
        boolean isRefusal =
                failure.status() == ExitStatus.REFUSED || (failure.status() == ExitStatus.USAGE && !failure.isUsage());
        if (!isRefusal || hasEnded || !isOpen()) {
            return failure;
        }
        CommandFailure open = new CommandFailure(
                        ExitStatus.OPEN,
                        "unknown-outcome",
                        failure.getMessage() + " An earlier run of this command may still have been carried out."
                                + " Remove the cause, and repeat the command with the same key or order number.")
                .with("refusal", failure.code());
        return key == null ? open : open.with("idempotencyKey", key);
    }

    private boolean isOpen() {
        Path open = (wallet == null ? fileOf("") : file()).orElse(null);
        if (open == null) {
            return false;
        }
        try (Stream<Path> files = Files.list(open.getParent())) {
            return files.anyMatch(each -> each.toString().startsWith(open.toString()));
        } catch (IOException _) {
            return false;
        }
    }

    private void record(boolean isOpen) {
        file().ifPresent(file -> {
            try {
                if (isOpen) {
                    Files.createDirectories(file.getParent());
                    Files.write(file, new byte[0]);
                } else {
                    Files.deleteIfExists(file);
                }
            } catch (IOException e) {
                // A read-only home must not stop a payment. The idempotency key still protects it.
                session.terminal().trace(e);
            }
        });
    }

    /** Without a wallet, the API key stands for it, because a till's key implies its shop. */
    private Optional<Path> file() {
        return fileOf(hash(wallet == null ? session.apiKey().orElse("") : wallet));
    }

    private Optional<Path> fileOf(String owner) {
        if (name == null) {
            return Optional.empty();
        }
        return session.terminal()
                .variable("XDG_STATE_HOME")
                .map(Path::of)
                .or(() -> session.terminal().variable("HOME").map(home -> Path.of(home, ".local", "state")))
                .flatMap(state -> session.findUrl()
                        .map(url -> state.resolve("rensa/open-requests/" + hash(url + " " + name) + "." + owner)));
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
