package dev.rensa.client;

import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.DefaultValidity;
import dev.rensa.client.view.Asset;
import dev.rensa.client.view.AssetReport;
import dev.rensa.client.view.Page;
import dev.rensa.client.view.ShopSum;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Optional;

/** The assets of the network, each named by its symbol or id. A {@link RensaWallet} defines and moves them. */
public final class AssetCatalog {

    private static final int SHOPS_PAGE = 1_000;

    private final WalletCalls calls;

    AssetCatalog(WalletCalls calls) {
        this.calls = calls;
    }

    /**
     * An asset with its present totals.
     *
     * @throws RefusalException if there is none
     */
    public Asset get(String asset) {
        return new Asset(calls.http.json(HttpCall.get("assets", asset)));
    }

    /** An asset, if it exists. */
    public Optional<Asset> find(String asset) {
        try {
            return Optional.of(get(asset));
        } catch (RefusalException e) {
            if (e.reason() == RefusalReason.UNKNOWN_ASSET) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** All assets in the order of their symbols. */
    public Page<Asset> list() {
        return calls.page(HttpCall.get("assets"), JsonObject.EMPTY, "after", "assets", Asset::new);
    }

    /** Changes how long later issues of this wallet service are valid by default. */
    public void setValidity(String asset, DefaultValidity validity) {
        calls.http.json(HttpCall.of("PUT", "assets", asset, "validity").body(validity.json()));
    }

    /** The statement for a period of the asset's own days. {@link RensaWallet#certify} makes a proof of it. */
    public AssetReport statement(String asset, LocalDate first, LocalDate last) {
        return new AssetReport(calls.http.json(period(asset, "statement", first, last)));
    }

    /** The statement of a month. */
    public AssetReport statement(String asset, YearMonth month) {
        return statement(asset, month.atDay(1), month.atEndOfMonth());
    }

    /** The statement as the bytes of a CSV file for spreadsheets. */
    public byte[] statementCsv(String asset, LocalDate first, LocalDate last) {
        return calls.http.bytes(period(asset, "statement.csv", first, last).header("Accept", "*/*"));
    }

    /** What was redeemed at each shop in a period. A statement lists only the largest shops; these pages have all. */
    public Page<ShopSum> shops(String asset, LocalDate first, LocalDate last) {
        return calls.page(
                period(asset, "shops", first, last),
                JsonObject.EMPTY.with("limit", SHOPS_PAGE),
                "after",
                ShopSum::listOf);
    }

    /** What was redeemed at the shop with this address in a period, however many other shops there are. */
    public ShopSum shop(String asset, String address, LocalDate first, LocalDate last) {
        return ShopSum.listOf(
                        calls.http.json(period(asset, "shops", first, last).query("shop", address)))
                .get(0);
    }

    private static HttpCall period(String asset, String route, LocalDate first, LocalDate last) {
        return HttpCall.get("assets", asset, route)
                .query("from", first.toString())
                .query("to", last.toString());
    }
}
