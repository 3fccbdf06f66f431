package dev.rensa.client;

import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.Entry;
import dev.rensa.client.view.Page;
import java.util.function.Function;

/** Every change of a balance, of one wallet or of all. */
public final class EntryBook {

    private final WalletCalls calls;
    private final Function<String, HttpCall> get;

    /** Takes the call for the last part of a path. */
    EntryBook(WalletCalls calls, Function<String, HttpCall> get) {
        this.calls = calls;
        this.get = get;
    }

    /** The entries, newest first. {@code page.json().flag("settled")} says whether their period can still change. */
    public Page<Entry> list(Where where) {
        return calls.page(get.apply("entries"), query(where), "after", "entries", Entry::new);
    }

    /** The same as the bytes of a CSV file for spreadsheets. */
    public byte[] csv(Where where) {
        return calls.http.bytes(get.apply("entries.csv").query(query(where)).header("Accept", "*/*"));
    }

    /** Unlike the lists of payments, this one has all assets by default, and its cursor is {@code after}. */
    private static JsonObject query(Where where) {
        JsonObject given = where.parameters();
        String asset = given.findText("asset").orElse("coins");
        return given.with("asset", asset.equals("all") ? null : asset)
                .with(
                        "after",
                        given.find("before").or(() -> given.find("after")).orElse(null))
                .with("before", null);
    }
}
