package dev.rensa.cli.session;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.client.error.PaymentFailedException;
import dev.rensa.client.error.PayoutIncompleteException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.error.SaleFailedException;
import dev.rensa.client.error.WalletUnavailableException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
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
 */
public final class OpenRequests {

    private final WalletSession session;
    private @Nullable String name;
    private @Nullable String key;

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

    /** Runs the call that sends the request. */
    public <T> T send(Supplier<T> call) {
        boolean wasOpen = isOpen();
        record(true);
        try {
            T result = call.get();
            record(false);
            return result;
        } catch (RuntimeException failure) {
            record(
                    switch (failure) {
                        case RefusalException refusal ->
                            wasOpen && !refusal.reason().followsKeyLookup();
                        case WalletUnavailableException _, IllegalArgumentException _ -> wasOpen;
                        case PaymentFailedException _, SaleFailedException _ -> false;
                        case PayoutIncompleteException incomplete ->
                            incomplete.payout().openLines() > 0;
                        default -> true;
                    });
            throw failure;
        }
    }

    /** Turns the refusal of a repetition into an open outcome. */
    public CommandFailure reconsider(CommandFailure failure) {
        boolean isRefusal =
                failure.status() == ExitStatus.REFUSED || (failure.status() == ExitStatus.USAGE && !failure.isUsage());
        if (!isRefusal || RefusalReason.of(failure.code()).followsKeyLookup() || !isOpen()) {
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
        return file().filter(Files::exists).isPresent();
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

    private Optional<Path> file() {
        if (name == null) {
            return Optional.empty();
        }
        return session.terminal()
                .variable("XDG_STATE_HOME")
                .map(Path::of)
                .or(() -> session.terminal().variable("HOME").map(home -> Path.of(home, ".local", "state")))
                .flatMap(state -> session.findUrl().map(url -> {
                    byte[] request = (url + " " + name).getBytes(StandardCharsets.UTF_8);
                    return state.resolve("rensa/open-requests/" + UUID.nameUUIDFromBytes(request));
                }));
    }
}
