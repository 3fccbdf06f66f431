package dev.rensa.wallet.api;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.LogicalType;
import dev.rensa.protocol.mnemonic.InvalidMnemonicException;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.http.BodySizeGuard.Limit;
import dev.rensa.service.http.HttpProblem;
import dev.rensa.service.http.HttpRules;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.QueryRules;
import dev.rensa.service.http.SecondListener;
import dev.rensa.service.http.StatusProblems;
import dev.rensa.service.http.StrictJson;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.api.common.PlainText;
import dev.rensa.wallet.backup.BackupException;
import dev.rensa.wallet.backup.TemporarySpace;
import dev.rensa.wallet.key.TooManyGuessesException;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.key.WalletExistsException;
import dev.rensa.wallet.key.WrongSecretException;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.LostLeaseException;
import dev.rensa.wallet.transfer.RequestTakenException;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.writer.WriterTimeoutException;
import io.quarkus.vertx.http.HttpServerStart;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.HttpHeaders;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** The wallet's rules for the HTTP layer. Its problem codes are in {@link WalletProblem}. */
@Singleton
class WalletHttp implements HttpRules {

    /** A policy's 1,000 recipients and a wallet's 1,000 watched addresses need two thirds of it. */
    private static final Limit BODY =
            new Limit(96 * 1024, "the limit for all calls except payouts, batches and restores");

    /** 10,000 lines with the longest memos. */
    private static final Limit PAYOUT = new Limit(6 * 1024 * 1024, "the limit for a payout");

    /** 1,000 transfers with the longest memos and notes. */
    private static final Limit BATCH = new Limit(6 * 1024 * 1024, "the limit for a batch");

    /** Some four million transfers. A backup is read from disk, and only once the caller is known. */
    private static final Limit BACKUP = new Limit(4L * 1024 * 1024 * 1024, "the limit for a backup");

    /** Links to a page collect all kinds of parameters, such as those of a messenger. */
    private static final Set<String> PAGES = Set.of("/", "/till", "/card");

    private static final QueryRules QUERIES = new QueryRules(
            false, (_, value) -> value.isBlank(), HttpProblem.MALFORMED_REQUEST, HttpProblem.MALFORMED_REQUEST);

    private static final String FORM_PARSER = "org.jboss.resteasy.reactive.server.core.multipart.";

    private static final String CLIENT_STREAMS = "org.jboss.resteasy.reactive.server.vertx.";

    private static final String REPEAT =
            "; whether the request was accepted is not known: repeat it with the same Idempotency-Key";

    private final Provider<TemporarySpace> space;

    /** The framework needs these rules before the settings are complete. */
    WalletHttp(Provider<TemporarySpace> space) {
        this.space = space;
    }

    void serveOtherMachines(@ObservesAsync HttpServerStart first, SecondListener second) {
        second.openBeside(first.options());
    }

    @Override
    public String service() {
        return "wallet";
    }

    @Override
    public void customize(ObjectMapper json) {
        StrictJson.configure(json, Set.of(StrictJson.Tolerance.CONVERTIBLE_SCALARS));
        json.coercionConfigFor(LogicalType.Boolean)
                .setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                .setCoercion(CoercionInputShape.String, CoercionAction.Fail);
        json.enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .registerModule(new SimpleModule("plain text").addDeserializer(String.class, new PlainText.Reader()));
    }

    @Override
    public QueryRules queries() {
        return QUERIES;
    }

    @Override
    public boolean isApi(String path) {
        return !PAGES.contains(path);
    }

    @Override
    public int optionsStatus() {
        return 204;
    }

    @Override
    public Optional<Limit> bodyLimit(String path) {
        if (path.equals("/restore")) {
            long room = space.get().bytes();
            return Optional.of(room < BACKUP.bytes() ? new Limit(room, TemporarySpace.SOURCE) : BACKUP);
        }
        return Optional.of(path.endsWith("/payouts") ? PAYOUT : path.equals("/transfers/batch") ? BATCH : BODY);
    }

    @Override
    public @Nullable ProblemException refusal(Throwable e) {
        String why = sentence(e);
        return switch (e) {
            case TransferRefusedException refused -> new ProblemException(refused.document());
            case BackupException refused -> new ProblemException(refused.problem(), why);
            case InvalidMnemonicException _ -> new ProblemException(WalletProblem.INVALID_MNEMONIC, why);
            case WalletExistsException _ -> new ProblemException(WalletProblem.WALLET_EXISTS, why);
            case VaultLockedException _ -> new ProblemException(WalletProblem.LOCKED, why);
            case WrongSecretException _ -> new ProblemException(WalletProblem.WRONG_SECRET, why);
            case TooManyGuessesException guesses ->
                new ProblemException(WalletProblem.TOO_MANY_GUESSES, why)
                        .withHeader(HttpHeaders.RETRY_AFTER, guesses.waitSeconds());
            case NodeUnavailableException _ ->
                new ProblemException(WalletProblem.NO_NODE, why + "; nothing was changed, try again later");
            case RejectedExecutionException _ -> new ProblemException(WalletProblem.BUSY, why + ": try again later");
            case LostLeaseException _ ->
                new ProblemException(WalletProblem.BUSY, why + "; nothing was changed, try again");
            case RequestTakenException _ -> new ProblemException(WalletProblem.BUSY, why);
            case WriterTimeoutException _ -> new ProblemException(WalletProblem.NO_ANSWER_IN_TIME, why + REPEAT);
            case IOException _ when isThrownIn(CLIENT_STREAMS, e) -> StatusProblems.unreadable();
            default ->
                isThrownIn(FORM_PARSER, e)
                        ? ProblemException.malformed("the body is not valid multipart/form-data, or is truncated")
                        : null;
        };
    }

    @Override
    public @Nullable ProblemException failure(Throwable e) {
        return switch (e) {
            case DatabaseException _ ->
                new ProblemException(WalletProblem.STORAGE_FAILURE, "the wallet's storage failed" + REPEAT);
            case VaultException _ -> new ProblemException(WalletProblem.VAULT_FAILURE, sentence(e));
            default -> null;
        };
    }

    /** The framework has no public type for a malformed form or a lost client. Disk errors are not client errors. */
    private static boolean isThrownIn(String packageName, Throwable e) {
        StackTraceElement[] trace = e.getStackTrace();
        return !(e instanceof WebApplicationException)
                && trace.length > 0
                && trace[0].getClassName().startsWith(packageName);
    }

    private static String sentence(Throwable e) {
        return Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
    }
}
