package dev.rensa.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.Operation;
import dev.rensa.client.request.PayoutEntry;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.DatedBalance;
import dev.rensa.client.view.Held;
import dev.rensa.client.view.HeldAssets;
import dev.rensa.client.view.Page;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PayoutSummary;
import dev.rensa.client.view.Received;
import dev.rensa.client.view.WalletReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One wallet of the service. Its id, names and addresses are those of the time when it was read; every other method
 * asks the service. Payments come from account 0 unless their order names another. Balances and lists cover all
 * accounts. Threads may share it.
 */
@CheckReturnValue
public final class RensaWallet {

    private final WalletCalls calls;
    private final JsonObject json;

    RensaWallet(WalletCalls calls, JsonObject json) {
        this.calls = calls;
        this.json = json;
    }

    /** The id that the service gave it. */
    public String id() {
        return json.text("id");
    }

    /** Its name for people. */
    public String label() {
        return json.text("label");
    }

    /** Your own unique name for it. */
    public Optional<String> reference() {
        return json.findText("reference");
    }

    /** The address of account 0, to which others pay. */
    public String address() {
        return json.text("address");
    }

    /** The addresses of its accounts, by their index. */
    public List<String> addresses() {
        return json.list("accounts", account -> account.text("address"));
    }

    /** Whether it has no keys, and cannot pay. */
    public boolean isWatchOnly() {
        return json.flag("watchOnly");
    }

    /** The recovery words. Only the answer that created the wallet has them. */
    public Optional<String> mnemonic() {
        return json.findText("mnemonic");
    }

    /** The service's whole answer. */
    public JsonObject json() {
        return json;
    }

    /** Changes its label, and returns the changed wallet. */
    @CanIgnoreReturnValue
    public RensaWallet rename(String label) {
        HttpCall call = HttpCall.of("PATCH", "wallets", id()).body(JsonObject.EMPTY.with("label", label));
        return new RensaWallet(calls, calls.http.json(call.repeatable()));
    }

    /**
     * Erases its label and its reference, the labels of its accounts, the contacts with its addresses, and the references and
     * the metadata of the payments from it and to it. Balances and
     * payments stay. It needs the role admin, and returns the changed wallet.
     */
    @CanIgnoreReturnValue
    public RensaWallet eraseName() {
        return new RensaWallet(
                calls,
                calls.http.json(HttpCall.of("DELETE", "wallets", id(), "name").repeatable()));
    }

    /** Adds the next account, and returns its address. */
    @CanIgnoreReturnValue
    public String addAccount() {
        return calls.http.send(post("accounts"), account -> account.text("address"));
    }

    /** Its coins in the newest block. */
    public Coins coins() {
        JsonObject now = calls.http.json(HttpCall.get("wallets", id()));
        if (!now.has("balance")) {
            throw new WalletUnavailableException(
                    "the balance is unknown: " + now.findText("balanceProblem").orElse("no node answers"),
                    "no-node",
                    null);
        }
        return Coins.ofMon(now.number("balance"));
    }

    /**
     * The coins in its open holds, which {@link #coins()} does not include. It is empty if the service cannot tell: without
     * a node, and with more than 100,000 holds.
     */
    public Optional<Coins> coinsOnHold() {
        JsonObject now = calls.http.json(HttpCall.get("wallets", id()));
        return now.find("held").map(mon -> Coins.ofMon(now.number("held")));
    }

    /** Places, takes and lists holds, and exchanges coins and assets. That needs rules 4. */
    public HoldDesk holds() {
        return new HoldDesk(calls, id());
    }

    /** Proposes and signs for joint accounts, as one of their members. That needs rules 4. */
    public TreasuryDesk treasuries() {
        return new TreasuryDesk(calls, id());
    }

    /**
     * What it holds of an asset, without expired lots.
     *
     * @throws RefusalException if there is no such asset
     */
    public Quantity balance(String asset) {
        return holdings(asset).stream()
                .map(Held::quantity)
                .reduce(Quantity::plus)
                .orElseGet(
                        () -> Quantity.of(0, new AssetCatalog(calls).get(asset).symbol()));
    }

    /** What its accounts hold of one asset, with the lots. */
    public List<Held> holdings(String asset) {
        HeldAssets held = new HeldAssets(calls.http.json(get("assets").query("asset", Objects.requireNonNull(asset))));
        if (!held.isComplete()) {
            throw new WalletUnavailableException("the wallet could not read all lots of " + asset, "", null);
        }
        return held.items();
    }

    /** Its assets by account, with their lots. The list may be cut off, which only {@link #heldAssets()} tells. */
    public List<Held> holdings() {
        return heldAssets().items();
    }

    /** Its assets by account, and whether these are all. Strangers can give a wallet more than the service lists. */
    public HeldAssets heldAssets() {
        return new HeldAssets(calls.http.json(get("assets")));
    }

    /** Pays coins to an address. */
    public PaymentOrder pay(Coins coins, String recipient) {
        JsonObject body = JsonObject.EMPTY.with("recipient", recipient).with("amount", coins.mon());
        return new PaymentOrder(calls, post("transfers"), body);
    }

    /** Pays an address in a transferable asset, or in the coin if the quantity has its symbol. */
    public PaymentOrder pay(Quantity quantity, String recipient) {
        JsonObject body = JsonObject.EMPTY
                .with("recipient", recipient)
                .with("asset", quantity.asset())
                .with("quantity", quantity.value().toPlainString());
        return new PaymentOrder(calls, post("transfers"), body);
    }

    /** See {@link Operation#define}. */
    public PaymentOrder define(NewAsset asset) {
        return perform(Operation.define(asset));
    }

    /** See {@link Operation#issue(Quantity, String)}. */
    public PaymentOrder issue(Quantity quantity, String recipient) {
        return perform(Operation.issue(quantity, recipient));
    }

    /** See {@link Operation#redeem}. */
    public PaymentOrder redeem(Quantity quantity, String shop) {
        return perform(Operation.redeem(quantity, shop));
    }

    /** Certifies an asset's statement for past days. The receipt of this payment is the proof of the statement. */
    public PaymentOrder certify(String asset, LocalDate first, LocalDate last) {
        if (last.isBefore(first)) {
            throw new IllegalArgumentException("the last day " + last + " is before the first, " + first);
        }
        return perform(Operation.certify(asset, first.minusDays(1)), Operation.certify(asset, last));
    }

    /** Carries out all of these operations, or none. */
    public PaymentOrder perform(Operation... operations) {
        return perform(List.of(operations));
    }

    /** Carries out all of these operations, or none. A transaction holds up to 100, and each lot takes one. */
    public PaymentOrder perform(List<Operation> operations) {
        List<JsonObject> all = operations.stream().map(Operation::json).toList();
        return new PaymentOrder(calls, post("operations"), JsonObject.EMPTY.with("operations", all));
    }

    /** Pays many recipients in the coin or in one asset. */
    public PayoutOrder payout(List<PayoutEntry> lines) {
        return PayoutOrder.ofLines(calls, post("payouts"), lines);
    }

    /** Pays the lines of a workbook (.xlsx), or of a CSV file in UTF-8 or with a byte-order mark. */
    public PayoutOrder payout(Path table) throws IOException {
        return payout(Files.readAllBytes(table), PayoutOrder.mediaType(table));
    }

    /** Pays the lines of a table with a media type such as {@code text/csv; charset=Shift_JIS}. */
    public PayoutOrder payout(byte[] table, String mediaType) {
        return PayoutOrder.ofTable(calls, post("payouts"), table, mediaType);
    }

    /** Its payouts of coins and assets, newest first. */
    public Page<PayoutSummary> payouts() {
        return calls.page(get("payouts"), Where.any().parameters(), "before", "payouts", PayoutSummary::new);
    }

    /** How far a payout has come. */
    public PayoutSummary payoutProgress(String payoutId) {
        return calls.payout(id(), payoutId, Duration.ZERO);
    }

    /** The lines of a payout in their order, each with its state. Up to 100 lines of an asset share an id. */
    public Page<Payment> payoutPayments(String payoutId) {
        HttpCall call = HttpCall.get("wallets", id(), "payouts", payoutId);
        return calls.page(call, JsonObject.EMPTY, "from", "transfers", Payment::new);
    }

    /** What it has sent, newest first. */
    public Page<Payment> sent(Where where) {
        return calls.sent(get("transfers"), where);
    }

    /** What it has received, newest first. */
    public Page<Received> received(Where where) {
        return calls.received(get("received"), where);
    }

    /** Every change of its balances, whoever has signed it. */
    public EntryBook entries() {
        return new EntryBook(calls, this::get);
    }

    /** The balance of the coin or of one asset at the end of a day. */
    public DatedBalance balanceAt(LocalDate day, ZoneId zone, Where what) {
        return balanceAt(what.with("at", day.toString()).zone(zone));
    }

    /** The balance of the coin or of one asset at a time. */
    public DatedBalance balanceAt(Instant time, Where what) {
        return balanceAt(what.with("at", time.toString()));
    }

    /** The balance of the coin or of one asset after a block. */
    public DatedBalance balanceAtHeight(long height, Where what) {
        return balanceAt(what.with("height", height));
    }

    /** The statement of the coin or of one asset for a period, such as {@code Where.coins().month(month, zone)}. */
    public WalletReport statement(Where what) {
        return new WalletReport(calls.page(
                get("statement"),
                what.parameters(),
                "after",
                page -> page.list("rows", row -> new WalletReport.Row(row, page.text("symbol")))));
    }

    /** The same as the bytes of a CSV file for spreadsheets. */
    public byte[] statementCsv(Where what) {
        return calls.http.bytes(get("statement.csv").query(what.parameters()).header("Accept", "*/*"));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RensaWallet that && id().equals(that.id());
    }

    @Override
    public int hashCode() {
        return id().hashCode();
    }

    @Override
    public String toString() {
        return label() + " (" + id() + ")";
    }

    private DatedBalance balanceAt(Where what) {
        return new DatedBalance(calls.http.json(get("balance").query(what.parameters())));
    }

    private HttpCall get(String route) {
        return HttpCall.get("wallets", id(), route);
    }

    private HttpCall post(String route) {
        return HttpCall.of("POST", "wallets", id(), route);
    }
}
