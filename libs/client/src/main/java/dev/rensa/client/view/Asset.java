package dev.rensa.client.view;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * An asset with its present totals.
 *
 * @param json the wallet's whole answer
 */
public record Asset(JsonObject json) {

    /** The hash of its definition. */
    public String id() {
        return json.text("id");
    }

    /** Its symbol, such as {@code POINT}. */
    public String symbol() {
        return definition().text("symbol");
    }

    /** Its name for people. */
    public String name() {
        return definition().text("name");
    }

    /** How many decimals its amounts may have. */
    public int decimals() {
        return definition().integer("decimals");
    }

    /** Its days begin at midnight in this offset. */
    public ZoneOffset offset() {
        return ZoneOffset.ofTotalSeconds(definition().integer("utcOffsetMinutes") * 60);
    }

    /** The limit of the outstanding amount. */
    public Optional<Quantity> cap() {
        return definition().find("cap").map(cap -> Totals.quantity(definition(), "cap", definition()));
    }

    /** Whether holders may pass it on. */
    public boolean isTransferable() {
        return definition().flag("transferable");
    }

    /** Whether only admitted accounts may hold it. */
    public boolean isMembersOnly() {
        return definition().flag("membersOnly");
    }

    /** Whether the issuer may freeze and reclaim. */
    public boolean isControllable() {
        return definition().flag("controllable");
    }

    /** The address of its present issuer. */
    public String issuer() {
        return json.text("issuer");
    }

    /** The address of the account that can replace its issuer. */
    public Optional<String> guardian() {
        return json.findText("guardian");
    }

    /** The issuer's wallet, if this wallet service has it. */
    public Optional<String> issuerWalletId() {
        return json.findText("issuerWalletId");
    }

    /** The index of the issuer's account in that wallet; 0 without one. */
    public int issuerAccount() {
        return json.has("issuerAccount") ? json.integer("issuerAccount") : 0;
    }

    /** The totals now. */
    public Totals totals() {
        return Totals.of(json.object("totals"), definition());
    }

    /** The asset's present day by the ledger's time. */
    public LocalDate today() {
        return LocalDate.parse(json.text("today"));
    }

    private JsonObject definition() {
        return json.object("definition");
    }
}
