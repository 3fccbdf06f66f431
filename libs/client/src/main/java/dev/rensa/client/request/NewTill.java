package dev.rensa.client.request;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** What the key of a till may do. It is immutable. */
@CheckReturnValue
public final class NewTill {

    private final JsonObject json;

    private NewTill(JsonObject json) {
        this.json = json;
    }

    /** A till of the shop with this wallet. It needs at least one asset. */
    public static NewTill ofShop(String walletId) {
        return new NewTill(JsonObject.EMPTY.with("shop", walletId));
    }

    /** Permits an asset, with the wallet's default limits. */
    public NewTill asset(String asset) {
        return with(asset, "asset", asset);
    }

    /** Permits an asset, and charges of this much in a day. Zero forbids them. */
    public NewTill maxCharge(Quantity perDay) {
        return with(perDay.asset(), "maxCharge", perDay.value().toPlainString());
    }

    /** Permits an asset, and giving this much in a day. Zero forbids it. */
    public NewTill maxEarn(Quantity perDay) {
        return with(perDay.asset(), "maxEarn", perDay.value().toPlainString());
    }

    /** The fields of the request. */
    public JsonObject json() {
        return json;
    }

    private NewTill with(String asset, String field, String value) {
        List<JsonObject> assets = new ArrayList<>(json.list("assets", each -> each));
        if (assets.stream().noneMatch(each -> each.text("asset").equals(asset))) {
            assets.add(JsonObject.EMPTY.with("asset", asset));
        }
        assets.replaceAll(each -> each.text("asset").equals(asset) ? each.with(field, value) : each);
        return new NewTill(json.with("assets", assets));
    }
}
