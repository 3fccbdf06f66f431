package dev.rensa.cli.session;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.json.JsonObject;
import dev.rensa.transport.NodeAnswer;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Downloads and uploads the backup of a running wallet. The file never passes through memory as a whole. */
public final class BackupCalls {

    private static final String FILE_TYPE = "application/octet-stream";
    private static final int TOO_LARGE = 413;

    /** A scheduled command must end even if its connection hangs. The chart gives its Jobs the same time. */
    private static final int LIMIT_HOURS = 6;

    private static final int MAX_ANSWER_BYTES = 1 << 20;
    private static final BodyHandler<byte[]> SMALL_ANSWER =
            BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_ANSWER_BYTES);

    private final WalletSession session;

    private BackupCalls(WalletSession session) {
        this.session = session;
    }

    /** Fails for a wrong address or key, before a passphrase is sent. */
    public static BackupCalls connect(WalletSession session) {
        var _ = session.rensa().status();
        return new BackupCalls(session);
    }

    /** Fills an empty file. After a failure the file may have a part of the backup. */
    public void download(Path file, String passphrase) throws IOException {
        BodyPublisher request = BodyPublishers.ofString(
                JsonObject.EMPTY.with("passphrase", passphrase).toJson());
        BodyHandler<byte[]> saving = answer -> answer.statusCode() == 200
                        && answer.headers()
                                .firstValue("Content-Type")
                                .orElse("")
                                .startsWith(FILE_TYPE)
                ? BodySubscribers.mapping(BodySubscribers.ofFile(file), _ -> new byte[0])
                : SMALL_ANSWER.apply(answer);
        NodeAnswer answer;
        try {
            answer = post("backup", "application/json", request, saving);
        } catch (CompletionException e) {
            throw notSaved("the download failed (" + e.getCause() + ")");
        }
        if (Files.size(file) == 0) {
            throw answer.refusal().code().isEmpty()
                    ? notSaved("the answer with status " + answer.status() + " is not a backup")
                    : answer.refusal();
        }
    }

    /** Returns the wallet's summary of the restored data. */
    public JsonObject restore(Path file, String passphrase) throws IOException {
        String boundary = UUID.randomUUID().toString();
        String part = "--" + boundary + "\r\nContent-Disposition: form-data; name=";
        BodyPublisher form = BodyPublishers.concat(
                BodyPublishers.ofString(part + "\"passphrase\"\r\nContent-Type: text/plain; charset=UTF-8\r\n\r\n"
                        + passphrase + "\r\n"),
                BodyPublishers.ofString(
                        part + "\"file\"; filename=\"wallet.backup\"\r\nContent-Type: " + FILE_TYPE + "\r\n\r\n"),
                BodyPublishers.ofFile(file),
                BodyPublishers.ofString("\r\n--" + boundary + "--\r\n"));
        NodeAnswer answer;
        try {
            answer = post("restore", "multipart/form-data; boundary=" + boundary, form, SMALL_ANSWER);
        } catch (CompletionException e) {
            throw new UnknownOutcomeException("the restore got no answer", null, e.getCause());
        }
        if (answer.isSuccess()) {
            return answer.json();
        }
        if (answer.status() == TOO_LARGE) {
            throw CommandFailure.refused(
                    "too-large",
                    file + " is too large for the wallet's API or for a proxy before it."
                            + " docs/operate/restore.md has other ways to restore it.");
        }
        // A proxy may give up while the wallet goes on.
        throw answer.refusal().code().isEmpty()
                ? new UnknownOutcomeException("the restore got status " + answer.status(), null, null)
                : answer.refusal();
    }

    private NodeAnswer post(String path, String type, BodyPublisher body, BodyHandler<byte[]> handler) {
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", type));
        session.apiKey().ifPresent(key -> headers.put("X-Rensa-Api-Key", key));
        HttpResponse<byte[]> response = session.route()
                .post(path, headers, body, handler)
                .orTimeout(LIMIT_HOURS, TimeUnit.HOURS)
                .join();
        return new NodeAnswer(response.statusCode(), response.body());
    }

    private static CommandFailure notSaved(String reason) {
        return new CommandFailure(ExitStatus.UNAVAILABLE, "no-answer", "No backup was saved, because " + reason + ".");
    }
}
