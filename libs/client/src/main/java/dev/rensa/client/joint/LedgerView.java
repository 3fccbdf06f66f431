package dev.rensa.client.joint;

import dev.rensa.client.error.JointException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.joint.HoldTerms.Leg;
import dev.rensa.client.json.JsonObject;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The ledger as one proposal sees it. It reads each asset from the node once, and then keeps the proposal's own changes.
 * Mutable, for the thread that makes the proposal.
 */
final class LedgerView {

    private static final int PAGE_LOTS = 1_000;

    private final Function<HttpCall, JsonObject> node;
    private final JointAccount account;
    private final boolean isNext;
    private final long timeMillis;
    private final List<AssetBook> books = new ArrayList<>();

    /**
     * @param isNext whether the proposal has the next nonce. Otherwise earlier proposals may change rights, standings and
     *     funds, so these are not checked
     */
    LedgerView(Function<HttpCall, JsonObject> node, JointAccount account, boolean isNext) {
        this.node = node;
        this.account = account;
        this.isNext = isNext;
        this.timeMillis = node.apply(HttpCall.get("status")).object("ledger").number("timeMillis");
    }

    boolean isNext() {
        return isNext;
    }

    long timeMillis() {
        return timeMillis;
    }

    /** The joint account. */
    Party sender() {
        return party(account.address());
    }

    Party party(String address) {
        return Party.parse(address, account.network());
    }

    /** Takes a symbol or an id. */
    AssetBook asset(String name) {
        return known(name).orElseGet(() -> {
            AssetBook.State state = readAsset(name);
            return open(state, holder -> readHolding(holder, state.definition()));
        });
    }

    /** R-A5: a new asset needs a symbol that is free. */
    void define(Definition definition) {
        String symbol = definition.symbol();
        String coin = account.coinSymbol();
        boolean namesCoin =
                symbol.equals("MON") || (coin.chars().allMatch(c -> c < 0x80) && symbol.equalsIgnoreCase(coin));
        if (namesCoin || exists(symbol)) {
            throw new JointException("symbol-taken", "The symbol " + symbol + " is taken. Choose another one.");
        }
        open(new AssetBook.State(definition, definition.creator(), null, 0, 0), holder -> new Holding());
    }

    /** The terms of an open hold. */
    HoldTerms hold(String id) {
        JsonObject json = node.apply(HttpCall.get("holds", id));
        HoldTerms terms = new HoldTerms(
                party(json.text("payer")),
                party(json.text("payee")),
                leg(json.object("held")),
                json.findObject("price").map(this::leg).orElse(Leg.NONE),
                json.number("deadlineMillis"),
                HexFormat.fromHexDigitsToLong(json.text("salt")),
                json.text("memo"));
        if (!terms.id().toString().equalsIgnoreCase(id)) {
            throw new JointException("unknown-hold", "The node has sent the terms of another hold. Ask another node.");
        }
        return terms;
    }

    private Leg leg(JsonObject json) {
        return new Leg(
                json.findText("asset").map(id -> asset(id).definition()).orElse(null),
                lastDay(json),
                json.number("amount"));
    }

    private boolean exists(String symbol) {
        try {
            asset(symbol);
            return true;
        } catch (RefusalException e) {
            if (e.code().equals("unknown-asset")) {
                return false;
            }
            throw e;
        }
    }

    private Optional<AssetBook> known(String name) {
        return books.stream().filter(book -> book.definition().isCalled(name)).findFirst();
    }

    private AssetBook open(AssetBook.State state, Function<Party, Holding> holdings) {
        AssetBook book = new AssetBook(state, timeMillis, isNext, holdings);
        books.add(book);
        return book;
    }

    private AssetBook.State readAsset(String name) {
        JsonObject json = node.apply(HttpCall.get("assets", name));
        JsonObject fields = json.object("definition");
        Definition definition = Definition.of(fields, party(fields.text("creator")));
        if (!definition.isCalled(name)) {
            throw new JointException("unknown-asset", "The node has sent another asset. Ask another node.");
        }
        return new AssetBook.State(
                definition,
                party(json.text("issuer")),
                json.findText("guardian").map(this::party).orElse(null),
                json.object("totals").number("issued"),
                json.object("totals").number("outstanding"));
    }

    private Holding readHolding(Party holder, Definition asset) {
        Holding holding = new Holding();
        String after = null;
        do {
            JsonObject page = node.apply(HttpCall.get("accounts", holder.address(), "lots")
                    .query("asset", asset.id().toString())
                    .query("limit", PAGE_LOTS)
                    .query("after", after));
            for (JsonObject lot : page.list("lots", it -> it)) {
                if (!lot.flag("expired")) {
                    holding.add(lastDay(lot), lot.number("amount"));
                }
            }
            for (JsonObject standing : page.list("standings", it -> it)) {
                holding.isMember = standing.flag("member");
                holding.isFrozen = standing.flag("frozen");
            }
            after = page.findText("next").orElse(null);
        } while (after != null);
        return holding;
    }

    private static Day lastDay(JsonObject lot) {
        return lot.findText("lastDay").map(Day::parse).orElse(Day.NEVER);
    }
}
