package dev.rensa.wallet.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.rensa.wallet.web.PageTestBase.button;

import com.google.gson.JsonObject;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.rensa.wallet.fixture.Chromium;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Scanners at a till. The page's clock moves only between keys, so the speed of the machine does not matter. */
final class TillScans {

    private static final int FAST = 8;
    private static final int SLOW = 120;
    private static final int BY_HAND = 160;
    private static final int PAUSE = 1000;
    private static final String BARCODE = "4901234567894";

    private final Page till;
    private final CDPSession keys;
    private final String card;
    private final String otherCard;
    private final Locator spend;

    /** The clock stops for all pages of this page's locale. */
    TillScans(Page till, String card, String otherCard) {
        this.till = till;
        this.keys = till.context().newCDPSession(till);
        this.card = card.replace("-", "");
        this.otherCard = otherCard;
        this.spend = till.getByLabel("Spend");
        till.clock().pauseAt("2100-01-01T00:00:00Z");
    }

    void saysThatAnOldCardMustBeReplaced() {
        // A touch screen selects no field.
        till.locator(".waiting h2").focus();
        type(BARCODE + "\n", FAST);

        assertThat(till.getByRole(AriaRole.ALERT)).containsText("must be replaced");
        Chromium.shoot(till, "till-old-card-en");
    }

    void readsACardUnderEachLayout() {
        List<UnaryOperator<String>> layouts = List.of(
                swap("YZ", "ZY"),
                swap("1234567890AQWZM", "&é\"'(-è_çàQAZW?"),
                swap("BCDEFGHJKNPQRSTVWXYZ", "XJE>UIDHTBL\"POYK<QF:"),
                _ -> "Process");
        for (UnaryOperator<String> layout : layouts) {
            pass(PAUSE);
            scanCard(layout);

            assertThat(till.locator(".entry .hint")).containsText(card.substring(12));
            button(till, "Back").click();
        }
    }

    void keepsADigitAfterACorrectedCode() {
        pass(PAUSE);
        // These keys and a 7 are a valid code.
        type("ABCDEFGHJKMNPQY", BY_HAND);
        pass(PAUSE);
        till.getByLabel("Card code").evaluate("(field, code) => (field.value = code)", card);
        button(till, "Continue").click();
        assertThat(spend).isFocused();

        type("7", BY_HAND);

        requireAmount("7");
        button(till, "Back").click();
    }

    void keepsTheAmountWhateverIsScanned() {
        pass(PAUSE);
        type(card + "\n", FAST);
        assertThat(spend).isFocused();
        type("12", BY_HAND);
        pass(40);
        for (String code : List.of(card + "\n\n", "]Q1" + card + "\t", "5\n", "\n42\n", "77", "ab\n7", "x y\t\t\n")) {
            type(code, FAST);
            requireAmount("12");
        }
        for (String code : List.of(card + "\n", "49123456\n", BARCODE, "4011\n", "7\t", otherCard + "\n")) {
            type(code, SLOW);
            requireAmount("12");
        }
        assertThat(till.locator(".entry .notice")).containsText("Another card");
        Chromium.shoot(till, "till-other-card-en");

        // A wireless scanner stalls twice.
        for (String piece : List.of(card.substring(0, 9), card.substring(9), "\n")) {
            type(piece, FAST);
            requireAmount("12");
        }

        till.keyboard().insertText("34");
        type("\n", FAST);
        requireAmount("12");

        type(BARCODE.substring(0, 1), FAST);
        button(till, "5").click();
        type(BARCODE.substring(1) + "\n", FAST);
        requireAmount("125");
    }

    /** An unknown slow scanner with a short code looks like a cashier, so this Enter only selects the button. */
    void confirmsOnlyWithAnEnterThatComesAlone() {
        // With this Enter, an input method accepts the typed digits.
        spend.dispatchEvent("keydown", Map.of("key", "Process", "code", "Enter", "keyCode", 229));
        requireAmount("125");

        type("00\n", BY_HAND);
        pass(PAUSE);
        assertThat(spend).hasValue("12500");
        assertThat(till.locator(".entry [data-part=submit]")).isFocused();
        type(" 1 2\n", FAST);
        pass(PAUSE);
        assertThat(till.locator("#till-spend-error")).isEmpty();

        type("\n", BY_HAND);
        pass(PAUSE);

        // The card does not have so much, so nothing is sold.
        assertThat(till.locator("#till-spend-error")).not().isEmpty();
    }

    private void requireAmount(String amount) {
        pass(PAUSE);
        assertThat(spend).hasValue(amount);
        assertThat(spend).isFocused();
        assertThat(till.locator(".entry [data-part=submit]")).containsText("Charge " + amount + " ");
    }

    private static UnaryOperator<String> swap(String from, String to) {
        return key -> from.contains(key) ? String.valueOf(to.charAt(from.indexOf(key))) : key;
    }

    private void type(String text, int millisPerKey) {
        for (int i = 0; i < text.length(); i++) {
            char key = text.charAt(i);
            pass(millisPerKey);
            till.keyboard().press(key == '\t' ? "Tab" : String.valueOf(key));
        }
    }

    /** Presses the keys of a US keyboard. The layout says which character the computer makes of each. */
    private void scanCard(UnaryOperator<String> layout) {
        for (int i = 0; i < card.length(); i++) {
            char place = card.charAt(i);
            String key = layout.apply(String.valueOf(place));
            JsonObject event = new JsonObject();
            event.addProperty("type", "keyDown");
            event.addProperty("code", (Character.isDigit(place) ? "Digit" : "Key") + place);
            event.addProperty("key", key);
            event.addProperty("text", key.length() == 1 ? key : "");
            keys.send("Input.dispatchKeyEvent", event);
        }
        type("\n", FAST);
    }

    private void pass(int millis) {
        till.clock().runFor(millis);
    }
}
