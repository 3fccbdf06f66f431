package dev.rensa.wallet.api.books;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.books.CsvTable;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.BookInputs.OneAsset;
import dev.rensa.wallet.api.common.BookInputs.PeriodFrom;
import dev.rensa.wallet.api.common.BookInputs.PeriodTo;
import dev.rensa.wallet.api.common.BookInputs.PeriodZone;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.common.WalletInputs.AccountIndex;
import dev.rensa.wallet.api.common.WalletInputs.PageCursor;
import dev.rensa.wallet.api.common.WalletInputs.PageLimit;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.books.BookSubject;
import dev.rensa.wallet.books.Books;
import dev.rensa.wallet.books.StatementCursor;
import dev.rensa.wallet.books.StatementPage;
import dev.rensa.wallet.books.StatementRow;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.listing.EarningMarks;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.time.ZoneId;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The balances and statements of a wallet. */
@Path("/wallets/{id}")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@RolesAllowed("reader")
@Tag(name = "books")
public class BookResource {

    private static final String NOT_FOUND = "unknown-wallet, unknown-account or unknown-asset";
    private static final String NOT_YET = "books-behind, history-missing or no-node";

    private static final int CSV_PAGE = 2_000;

    private final WalletLookup lookup;
    private final AssetLookup assets;
    private final Books books;
    private final Nodes nodes;
    private final Presenter presenter;
    private final PaymentLists payments;

    BookResource(
            WalletLookup lookup,
            AssetLookup assets,
            Books books,
            Nodes nodes,
            Presenter presenter,
            PaymentLists payments) {
        this.payments = payments;
        this.lookup = lookup;
        this.assets = assets;
        this.books = books;
        this.nodes = nodes;
        this.presenter = presenter;
    }

    @GET
    @Path("balance")
    @Operation(summary = "Returns a wallet's balance at a date, at a height, or now")
    @APIResponse(responseCode = "200", description = "The balance")
    @APIResponse(responseCode = "404", description = "unknown-height, " + NOT_FOUND)
    @APIResponse(responseCode = "503", description = NOT_YET)
    @RecoveryNeeds({})
    public BookViews.WalletBalanceView getBalance(
            @PathParam("id") String id,
            @QueryParam("at") @Schema(description = BookPeriod.AT, minLength = 1) @Nullable String at,
            @QueryParam("height") @Min(0) @Schema(description = "The last block that counts") @Nullable Long height,
            @QueryParam("zone") @PeriodZone @Nullable String zone,
            @QueryParam("asset") @OneAsset @Nullable String asset,
            @QueryParam("account") @AccountIndex @Nullable Integer account) {
        if (at != null && height != null) {
            throw ProblemException.malformed("`at` cannot be combined with `height`");
        }
        ZoneId place = BookPeriod.parseZone(zone);
        long until = at == null ? BookPeriod.NO_END : BookPeriod.parseAt(at, place);
        BookSubject subject = subject(id, account, asset);
        return presenter(subject)
                .balance(BookQuestions.ask(() ->
                        height == null ? books.balanceBefore(subject, until) : books.balanceAfter(subject, height)));
    }

    @GET
    @Compressed
    @Path("statement")
    @Operation(summary = "Returns every change of a wallet's balance in a period, with opening and closing balance")
    @APIResponse(responseCode = "200", description = "A page")
    @APIResponse(responseCode = "404", description = NOT_FOUND)
    @APIResponse(responseCode = "409", description = "chain-changed")
    @APIResponse(responseCode = "503", description = NOT_YET)
    @RecoveryNeeds({})
    public BookViews.WalletStatementView getWalletStatement(
            @PathParam("id") String id,
            @QueryParam("from") @PeriodFrom @Nullable String from,
            @QueryParam("to") @PeriodTo @Nullable String to,
            @QueryParam("zone") @PeriodZone @Nullable String zone,
            @QueryParam("asset") @OneAsset @Nullable String asset,
            @QueryParam("account") @AccountIndex @Nullable Integer account,
            @QueryParam("after") @PageCursor @Nullable String after,
            @QueryParam("limit") @DefaultValue("100") @PageLimit int limit) {
        BookPeriod asked = BookPeriod.parse(from, to, zone);
        StatementCursor cursor = after == null
                ? null
                : StatementCursor.parse(after)
                        .filter(last ->
                                asked.contains(last.atMillis()) && last.end().timeMillis() <= asked.untilMillis())
                        .orElseThrow(() -> ProblemException.malformed(
                                "`after` must be `next` of the previous page of the same period"));
        BookSubject subject = subject(id, account, asset);
        BookPeriod period = BookQuestions.ask(() -> books.withStart(subject, asked));
        StatementPage page = BookQuestions.ask(() -> books.statement(subject, period, cursor, limit));
        return presenter(subject).statement(period, page, labelling().apply(page));
    }

    private Function<StatementPage, EarningMarks> labelling() {
        BlockHash network = nodes.requireNetwork().hash();
        return page -> new EarningMarks(
                payments,
                network,
                page.rows().stream().map(StatementRow::posting).toList());
    }

    @GET
    @Path("statement.csv")
    @Produces(CsvTable.MEDIA_TYPE)
    @Operation(summary = "Returns the whole statement of a period as a table for spreadsheets")
    @APIResponse(
            responseCode = "200",
            description = "The opening balance, the rows, and the closing balance",
            content = @Content(mediaType = "text/csv", schema = @Schema(implementation = String.class)))
    @APIResponse(responseCode = "404", description = NOT_FOUND)
    @APIResponse(responseCode = "422", description = "too-many-rows")
    @APIResponse(responseCode = "503", description = NOT_YET)
    @RecoveryNeeds({})
    public Response getWalletStatementCsv(
            @PathParam("id") String id,
            @QueryParam("from") @PeriodFrom @Nullable String from,
            @QueryParam("to") @PeriodTo @Nullable String to,
            @QueryParam("zone") @PeriodZone @Nullable String zone,
            @QueryParam("asset") @OneAsset @Nullable String asset,
            @QueryParam("account") @AccountIndex @Nullable Integer account) {
        BookPeriod asked = BookPeriod.parse(from, to, zone);
        BookSubject subject = subject(id, account, asset);
        BookPeriod period = BookQuestions.ask(() -> books.withStart(subject, asked));
        StatementPage first = BookQuestions.ask(() -> books.statement(subject, period, null, CSV_PAGE));
        if (first.next() != null
                && BookQuestions.ask(() -> books.exceeds(subject, period, first.end(), CsvTable.MAX_ROWS))) {
            throw new ProblemException(
                    WalletProblem.TOO_MANY_ROWS,
                    "a table has at most " + CsvTable.MAX_ROWS + " rows: choose a shorter period, or one account");
        }
        BookPresenter table = presenter(subject);
        Function<StatementPage, EarningMarks> labelling = labelling();
        StreamingOutput body = out -> table.write(
                out,
                period,
                first,
                after -> BookQuestions.ask(() -> books.statement(subject, period, after, CSV_PAGE)),
                labelling);
        return Response.ok(body, CsvTable.MEDIA_TYPE)
                .header("Content-Disposition", CsvTable.attachment(table.fileName(period, first.end())))
                .build();
    }

    private BookSubject subject(String id, @Nullable Integer account, @Nullable String asset) {
        Wallet wallet = lookup.wallet(id);
        return new BookSubject(
                wallet.id(),
                account == null ? null : WalletLookup.account(wallet, account).index(),
                asset == null || assets.isCoin(asset) ? null : assets.definition(asset));
    }

    private BookPresenter presenter(BookSubject subject) {
        return new BookPresenter(presenter, subject, nodes.requireNetwork().coinSymbol());
    }
}
