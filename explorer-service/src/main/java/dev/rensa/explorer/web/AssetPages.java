package dev.rensa.explorer.web;

import dev.rensa.explorer.api.query.AssetReader;
import dev.rensa.explorer.api.query.EntryChoice;
import dev.rensa.explorer.api.view.AssetInfo;
import dev.rensa.protocol.api.asset.StatementView;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The list of assets, and the page of each. */
@Path("/")
@Produces(MediaType.TEXT_HTML)
public class AssetPages {

    private static final int ASSETS_PAGE = 50;
    private static final int HOLDERS = 8;
    private static final int TRANSACTIONS = 10;

    /** How far the chart looks back. */
    private static final int CHART_YEARS = 2;

    private final PageRenderer desk;
    private final AssetReader assets;

    AssetPages(PageRenderer desk, AssetReader assets) {
        this.desk = desk;
        this.assets = assets;
    }

    @GET
    @Path("assets")
    public Response assets(@Context HttpServerRequest request, @QueryParam("after") @Nullable String after) {
        return desk.page(request, "assets", _ -> Pages.assets(assets.list(after, ASSETS_PAGE), after != null));
    }

    @GET
    @Path("asset/{asset}")
    public Response asset(
            @Context HttpServerRequest request,
            @PathParam("asset") String name,
            @QueryParam("month") @Nullable String month,
            @QueryParam("from") @Nullable String from,
            @QueryParam("to") @Nullable String to,
            @QueryParam("shop") @Nullable String shop,
            @QueryParam("after") @Nullable String after,
            @QueryParam("export") @Nullable String export) {
        ChoiceForm form = ChoiceForm.readDays(new EntryChoice(null, null, shop, from, to, null), desk::accountsCalled);
        EntryChoice choice = form.choice();
        if (export != null && form.fault() == null) {
            return PageRenderer.export(
                    request,
                    export,
                    "asset/" + URLEncoder.encode(name, StandardCharsets.UTF_8) + "/statement",
                    EntryChoice.period(null, choice.from(), choice.to(), null).query());
        }
        return desk.page(request, "assets", form.status(), reader -> {
            AssetInfo asset = assets.asset(name);
            boolean indexed = asset.holders() != null;
            String chartStart =
                    LocalDate.parse(asset.today()).minusYears(CHART_YEARS).toString();
            StatementView statement = assets.statement(asset.id(), month, choice.from(), choice.to());
            String only = choice.counterparty();
            Optional<AssetInfo.HoldersInfo> holders =
                    indexed ? Optional.of(assets.holders(asset.id(), HOLDERS)) : Optional.empty();
            return Pages.asset(
                    asset,
                    AssetSheet.of(assets.days(asset.id(), chartStart, null)),
                    holders.map(AssetInfo.HoldersInfo::largest).orElse(List.of()),
                    holders.map(AssetInfo.HoldersInfo::inHolds).orElse(0L),
                    statement,
                    only == null ? null : assets.shops(asset.id(), statement.from(), statement.to(), only, null, 1),
                    form,
                    indexed
                            ? assets.history(asset.id(), after, TRANSACTIONS)
                            : new AssetInfo.AssetHistoryInfo(List.of(), null),
                    after != null,
                    reader.ages());
        });
    }
}
