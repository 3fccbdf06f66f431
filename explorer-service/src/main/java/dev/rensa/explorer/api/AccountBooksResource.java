package dev.rensa.explorer.api;

import dev.rensa.explorer.api.IssuedAssetsResource.SymbolOrId;
import dev.rensa.explorer.api.query.AccountReader;
import dev.rensa.explorer.api.query.AccountStatementTable;
import dev.rensa.explorer.api.query.AccountStatements;
import dev.rensa.explorer.api.query.AssetReader;
import dev.rensa.explorer.api.query.EntryChoice;
import dev.rensa.explorer.api.query.Inputs;
import dev.rensa.explorer.api.view.AccountAssetsInfo;
import dev.rensa.explorer.api.view.AccountHistoryInfo;
import dev.rensa.explorer.api.view.AccountStatementInfo;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.books.CsvTable;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.jspecify.annotations.Nullable;

/** The history of an account, its assets, its past balances and its statements. */
@Path("/api")
@Produces(MediaType.APPLICATION_JSON)
public class AccountBooksResource {

    private final AccountReader accounts;
    private final AssetReader assets;
    private final AccountStatements statements;

    AccountBooksResource(AccountReader accounts, AssetReader assets, AccountStatements statements) {
        this.accounts = accounts;
        this.assets = assets;
        this.statements = statements;
    }

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(pattern = TextFormats.ADDRESS)
    @interface AddressText {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = BookPeriod.FROM)
    @interface PeriodStart {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = BookPeriod.TO)
    @interface PeriodEnd {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = BookPeriod.ZONE)
    @interface PeriodZone {}

    @GET
    @Path("address/{address}/history")
    @Operation(summary = "Transactions and rewards of an account, newest first, 25 per page")
    public AccountHistoryInfo getHistory(
            @PathParam("address") @AddressText String address,
            @QueryParam("after") @Schema(pattern = "^[0-9]{1,18}$") @Nullable String after,
            @QueryParam("asset") @SymbolOrId @Nullable String asset,
            @QueryParam("memo") @Nullable String memo,
            @QueryParam("counterparty") @AddressText @Nullable String counterparty,
            @QueryParam("from") @PeriodStart @Nullable String from,
            @QueryParam("to") @PeriodEnd @Nullable String to,
            @QueryParam("zone") @PeriodZone @Nullable String zone) {
        return accounts.history(address, new EntryChoice(asset, memo, counterparty, from, to, zone), after);
    }

    @GET
    @Path("address/{address}/assets")
    @Operation(summary = "The assets of an account, with their lots and its standings")
    public AccountAssetsInfo listAccountAssets(@PathParam("address") @AddressText String address) {
        return assets.of(address);
    }

    @GET
    @Path("address/{address}/balance")
    @Operation(summary = "The coins of an account, or one of its assets, at a date or after a block; by default now")
    public AccountStatementInfo.PastBalanceInfo getBalance(
            @PathParam("address") @AddressText String address,
            @QueryParam("asset") @SymbolOrId @Nullable String asset,
            @QueryParam("at") @Schema(description = BookPeriod.AT) @Nullable String at,
            @QueryParam("height") @Min(0) @Max(Inputs.MAX_NUMBER) @Nullable Long height,
            @QueryParam("zone") @PeriodZone @Nullable String zone) {
        return statements.balance(address, asset, at, height, zone);
    }

    @GET
    @Path("address/{address}/statement")
    @Operation(summary = "The statement of an account for a period, in coins or in one asset")
    public AccountStatementInfo getAccountStatement(
            @PathParam("address") @AddressText String address,
            @QueryParam("asset") @SymbolOrId @Nullable String asset,
            @QueryParam("from") @PeriodStart @Nullable String from,
            @QueryParam("to") @PeriodEnd @Nullable String to,
            @QueryParam("zone") @PeriodZone @Nullable String zone,
            @QueryParam("after") @Schema(pattern = "^[0-9]{1,18}$") @Nullable String after,
            @QueryParam("limit") @DefaultValue("1000") @Min(1) @Max(AccountStatements.PAGE) int limit) {
        return statements.statement(address, EntryChoice.period(asset, from, to, zone), after, limit);
    }

    @GET
    @Path("address/{address}/statement.csv")
    @Operation(summary = "The whole statement for a spreadsheet, with amounts as people write them")
    @APIResponseSchema(String.class)
    @Produces(CsvTable.MEDIA_TYPE)
    public Response exportAccountStatement(
            @PathParam("address") @AddressText String address,
            @QueryParam("asset") @SymbolOrId @Nullable String asset,
            @QueryParam("from") @PeriodStart @Nullable String from,
            @QueryParam("to") @PeriodEnd @Nullable String to,
            @QueryParam("zone") @PeriodZone @Nullable String zone) {
        EntryChoice choice = EntryChoice.period(asset, from, to, zone);
        AccountStatementTable table = new AccountStatementTable(statements, address, choice, AccountStatements.PAGE);
        AccountStatementInfo first = table.firstPage();
        String name = Stream.of(first.symbol(), from, to, first.address())
                .filter(Objects::nonNull)
                .collect(Collectors.joining("-"));
        StreamingOutput rows = table::write;
        return Response.ok(rows)
                .header(HttpHeaders.CONTENT_DISPOSITION, CsvTable.attachment(name))
                .build();
    }
}
