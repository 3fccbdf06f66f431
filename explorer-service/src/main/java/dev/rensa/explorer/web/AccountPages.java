package dev.rensa.explorer.web;

import dev.rensa.explorer.api.query.AccountReader;
import dev.rensa.explorer.api.query.AccountStatements;
import dev.rensa.explorer.api.query.AssetReader;
import dev.rensa.explorer.api.query.ChainReader;
import dev.rensa.explorer.api.query.EntryChoice;
import dev.rensa.explorer.api.query.EntryReader;
import dev.rensa.explorer.api.query.HoldReader;
import dev.rensa.explorer.api.view.AccountAssetsInfo;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.http.ProblemException;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The page of an account, and its statement. */
@Path("/")
@Produces(MediaType.TEXT_HTML)
public class AccountPages {

    /** Number of points that fit the width of the balance chart. */
    private static final int BALANCES = 120;

    private static final int STATEMENT_ROWS = 200;
    private static final int HOLDS = 5;

    private final PageRenderer desk;
    private final ChainReader chain;
    private final AccountReader accounts;
    private final EntryReader entries;
    private final AssetReader assets;
    private final AccountStatements statements;
    private final HoldReader holds;

    AccountPages(
            PageRenderer desk,
            ChainReader chain,
            AccountReader accounts,
            EntryReader entries,
            AssetReader assets,
            AccountStatements statements,
            HoldReader holds) {
        this.desk = desk;
        this.chain = chain;
        this.accounts = accounts;
        this.entries = entries;
        this.assets = assets;
        this.statements = statements;
        this.holds = holds;
    }

    @GET
    @Path("address/{address}")
    public Response account(
            @Context HttpServerRequest request,
            @PathParam("address") String address,
            @QueryParam("after") @Nullable String after,
            @QueryParam("asset") @Nullable String asset,
            @QueryParam("memo") @Nullable String memo,
            @QueryParam("counterparty") @Nullable String counterparty,
            @QueryParam("from") @Nullable String from,
            @QueryParam("to") @Nullable String to,
            @QueryParam("zone") @Nullable String zone) {
        ChoiceForm form =
                ChoiceForm.read(new EntryChoice(asset, memo, counterparty, from, to, zone), desk::accountsCalled);
        EntryChoice choice = form.choice();
        EntryChoice listed = new EntryChoice(
                Objects.requireNonNullElse(choice.asset(), EntryChoice.ALL),
                choice.memo(),
                choice.counterparty(),
                choice.from(),
                choice.to(),
                choice.zone());
        return desk.page(
                request,
                "",
                form.status(),
                reader -> Pages.account(
                        chain.account(address),
                        accounts.policy(address).orElse(null),
                        accounts.balancesSinceFirstChange(address, BALANCES),
                        after == null ? accounts.pending(address) : List.of(),
                        entries.entries(address, listed, after),
                        after != null,
                        held(address),
                        holds.of(address, "outgoing", null, HOLDS),
                        holds.of(address, "incoming", null, HOLDS),
                        symbols(address, form.typed()),
                        form,
                        reader.ages()));
    }

    /** Without a period it shows the month of the newest block. */
    @GET
    @Path("address/{address}/statement")
    public Response statement(
            @Context HttpServerRequest request,
            @PathParam("address") String address,
            @QueryParam("after") @Nullable String after,
            @QueryParam("asset") @Nullable String asset,
            @QueryParam("from") @Nullable String from,
            @QueryParam("to") @Nullable String to,
            @QueryParam("zone") @Nullable String zone,
            @QueryParam("export") @Nullable String export) {
        try {
            String owner = chain.requireAddress(address);
            ChoiceForm form =
                    withPeriod(ChoiceForm.read(EntryChoice.period(asset, from, to, zone), desk::accountsCalled));
            if (export != null && form.fault() == null) {
                return PageRenderer.export(
                        request,
                        export,
                        "address/" + owner + "/statement",
                        form.choice().query());
            }
            return desk.page(
                    request,
                    "",
                    form.status(),
                    _ -> Pages.statement(
                            owner,
                            form.fault() == null
                                    ? statements.statement(owner, form.choice(), after, STATEMENT_ROWS)
                                    : null,
                            symbols(owner, form.typed()),
                            form,
                            after != null));
        } catch (ProblemException e) {
            return desk.problem(Reader.of(request), "", e.problem());
        }
    }

    private ChoiceForm withPeriod(ChoiceForm form) {
        EntryChoice choice = form.choice();
        if (form.fault() != null || choice.from() != null || choice.to() != null) {
            return form;
        }
        Instant newest = Instant.ofEpochMilli(chain.blockAt(chain.tipHeight()).timestampMillis());
        YearMonth month = YearMonth.from(newest.atZone(BookPeriod.parseZone(choice.zone())));
        EntryChoice whole = EntryChoice.period(
                choice.asset(), month.atDay(1).toString(), month.atEndOfMonth().toString(), choice.zone());
        return new ChoiceForm(whole, whole, null);
    }

    /** The coin and the assets to choose from. An issuer has the history of an asset without holding it. */
    private List<String> symbols(String address, EntryChoice choice) {
        String coin = chain.genesis().orElseThrow().coinSymbol();
        return Stream.of(
                        Stream.of(coin),
                        assets.everHeld(address).stream(),
                        accounts.recentSymbols(address).stream(),
                        Stream.ofNullable(choice.asset()).filter(name -> !name.equals(EntryChoice.ALL)))
                .flatMap(names -> names)
                .distinct()
                .toList();
    }

    /** The rest of the page comes from the index, and works without a node. */
    private @Nullable AccountAssetsInfo held(String address) {
        try {
            return assets.of(address);
        } catch (ProblemException e) {
            return null;
        }
    }
}
