package dev.rensa.client.joint;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.json.JsonObject;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Says in words what a signer agrees to. Each word comes from the signed bytes, from a definition whose hash they name,
 * or from the signer's own account file.
 *
 * <p>Memos and names are a stranger's text. They stand in quotes, in pieces so short that a terminal does not wrap them,
 * so they cannot pass for another line.
 */
final class ProposalText {

    /** With the label and the quotes, a piece stays within 80 columns. */
    private static final int PIECE_COLUMNS = 60;

    private static final int MAX_STACKED_MARKS = 2;

    /** These begin a line, move the cursor, turn text around, end the quotes, or have no agreed appearance. */
    private static final Pattern UNSAFE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}\"\\\\]");

    private static final Pattern MARK = Pattern.compile("\\p{M}");

    private final JointAccount account;
    private final List<String> lines = new ArrayList<>();

    private ProposalText(JointAccount account) {
        this.account = account;
    }

    static List<String> of(JointAccount account) {
        ProposalText text = new ProposalText(account);
        text.heading();
        account.policy().signers().forEach(signer -> text.row("signer", signer.toString()));
        return List.copyOf(text.lines);
    }

    static List<String> of(Proposal proposal, List<String> terms) {
        ProposalText text = new ProposalText(proposal.account());
        text.heading();
        text.lines.addAll(terms);
        text.row("digest", proposal.digestDigits());
        String names = proposal.signed().stream().map(Signer::name).collect(Collectors.joining(", "));
        text.row(
                "signed by",
                (names.isEmpty() ? "nobody" : names)
                        + (proposal.missing() == 0 ? "; that is enough" : "; it needs " + need(proposal)));
        return List.copyOf(text.lines);
    }

    /** The signatures that a proposal lacks. */
    static String need(Proposal proposal) {
        int present = proposal.missingOf(proposal.account().policy());
        return proposal.nextPolicy()
                .map(next -> present + " more of the present signers, and " + proposal.missingOf(next)
                        + " more of the next ones")
                .orElse(present + " more");
    }

    /** What the transaction does. Throws {@link IllegalArgumentException} for an operation that has no words here. */
    static List<String> terms(JointAccount account, JsonObject content, @Nullable JointPolicy next) {
        ProposalText text = new ProposalText(account);
        if (content.has("recipient")) {
            text.payment(content);
        } else if (next != null) {
            text.change(next);
            text.deadline(content);
        } else {
            text.operations(content);
        }
        text.row("fee", text.coins(content.number("fee")));
        text.row("nonce", Long.toString(content.number("nonce")));
        return List.copyOf(text.lines);
    }

    private void heading() {
        quoted("network", account.genesis().text("name"));
        row("  hash", account.networkHash());
        row("account", account.address());
        JointPolicy policy = account.policy();
        row(
                "  needs",
                policy.required() + " of " + policy.signers().size() + " signers"
                        + (account.revision() == 0 ? "" : ", after change " + account.revision() + " of the signers"));
    }

    private void change(JointPolicy next) {
        row("CHANGE", "the signers; the address stays, and all other open proposals end");
        row("  then", next.required() + " of " + next.signers().size() + " signers must sign");
        List<String> present =
                account.policy().signers().stream().map(Signer::key).toList();
        List<String> after = next.signers().stream().map(Signer::key).toList();
        next.signers()
                .forEach(signer -> row(present.contains(signer.key()) ? "  stays" : "  JOINS", signer.toString()));
        account.policy().signers().stream()
                .filter(signer -> !after.contains(signer.key()))
                .forEach(signer -> row("  LEAVES", signer.toString()));
    }

    private void payment(JsonObject content) {
        row("PAY", coins(content.number("amount")));
        party("  to", content.text("recipient"));
        quoted("  memo", content.text("memo"));
        if (content.number("validUntil") != 0) {
            row("deadline", "block " + content.number("validUntil"));
        }
    }

    private void operations(JsonObject content) {
        List<JsonObject> operations = content.list("operations", operation -> operation);
        if (operations.isEmpty()) {
            row("CANCEL", "every other proposal with the nonce " + content.number("nonce"));
        }
        operations.forEach(this::operation);
        if (operations.size() > 1) {
            // The first ones may have scrolled out of sight.
            row("IN ALL", operations.size() + " operations; read each of them");
        }
        deadline(content);
    }

    private void deadline(JsonObject content) {
        if (content.number("validUntilMillis") != 0) {
            row(
                    "deadline",
                    Instant.ofEpochMilli(content.number("validUntilMillis")).toString());
        }
    }

    private void operation(JsonObject operation) {
        if (operation.has("hold")) {
            hold(operation.text("kind"), operation.object("hold"), operation);
            return;
        }
        String symbol = operation.text("symbol");
        switch (operation.text("kind")) {
            case "define" -> definition(operation.object("definition"));
            case "issue" -> movement("ISSUE", operation, "  to");
            case "transfer" -> movement("PAY", operation, "  to");
            case "redeem" -> movement("REDEEM", operation, "  at");
            case "reclaim" -> movement("RECLAIM", operation, "  to");
            case "refund" -> movement("REFUND", operation, "  to");
            case "revoke" -> movement("REVOKE", operation, "  to");
            case "admit" -> standing("ADMIT", "a holder to " + symbol, operation);
            case "freeze" -> standing("FREEZE", "a holder's " + symbol, operation);
            case "unfreeze" -> standing("UNFREEZE", "a holder's " + symbol, operation);
            case "hand-over" -> role("HAND OVER", symbol + "; its present issuer loses all rights", operation);
            case "appoint" -> role("APPOINT", "the guardian of " + symbol + ", who can replace its issuer", operation);
            default ->
                throw new IllegalArgumentException("this program cannot show its operation " + operation.text("kind"));
        }
        row("  asset id", operation.text("asset"));
        quoted("  memo", operation.text("memo"));
    }

    private void hold(String kind, JsonObject terms, JsonObject operation) {
        Optional<JsonObject> price = terms.findObject("price");
        switch (kind) {
            case "hold" -> {
                leg(price.isPresent() ? "OFFER" : "RESERVE", terms.object("held"));
                party("  to", terms.text("payee"));
                price.ifPresent(it -> leg("  for", it));
                row("  binding", "the payee can take it until the deadline; you cannot take it back");
            }
            case "take" -> {
                price.ifPresent(it -> {
                    leg("PAY", it);
                    party("  to", terms.text("payer"));
                });
                leg("TAKE", operation.object("taken"));
                party("  from", terms.text("payer"));
                if (operation.object("taken").number("amount")
                        < terms.object("held").number("amount")) {
                    row("  of", amount(terms.object("held")) + "; the rest returns to the payer for good");
                }
            }
            case "release" -> {
                leg("RELEASE", terms.object("held"));
                party("  back to", terms.text("payer"));
                party("  held for", terms.text("payee"));
                price.ifPresent(it -> leg("  it asked", it));
            }
            default -> throw new IllegalArgumentException("this program cannot show its operation " + kind);
        }
        row("  deadline", terms.instant("deadlineMillis").toString());
        row("  hold id", terms.text("id"));
        quoted("  memo", terms.text("memo"));
    }

    private void leg(String label, JsonObject leg) {
        row(label, amount(leg));
        if (leg.has("asset")) {
            row("  last day", leg.findText("lastDay").orElse("none; it never expires"));
            row("  asset id", leg.text("asset"));
        }
    }

    private String amount(JsonObject leg) {
        return leg.has("asset")
                ? number(new BigDecimal(leg.text("quantity"))) + " " + leg.text("symbol")
                : coins(leg.number("amount"));
    }

    private void movement(String verb, JsonObject operation, String preposition) {
        row(verb, number(new BigDecimal(operation.text("quantity"))) + " " + operation.text("symbol"));
        operation.findText("holder").ifPresent(holder -> party("  from", holder));
        operation.findText("recipient").ifPresent(recipient -> party(preposition, recipient));
        operation.findText("shop").ifPresent(shop -> party("  shop", shop));
        operation.findText("sale").ifPresent(sale -> row("  sale", sale));
        row("  last day", operation.findText("lastDay").orElse("none; it never expires"));
    }

    private void standing(String verb, String what, JsonObject operation) {
        row(verb, what);
        party("  holder", operation.text("holder"));
    }

    private void role(String verb, String what, JsonObject operation) {
        row(verb, what);
        party("  to", operation.text("recipient"));
    }

    private void definition(JsonObject definition) {
        int decimals = definition.integer("decimals");
        int offsetMinutes = definition.integer("utcOffsetMinutes");
        if (Math.abs(offsetMinutes) * 60 > ZoneOffset.MAX.getTotalSeconds()) {
            throw new IllegalArgumentException("a definition is not valid");
        }
        row("DEFINE", "the asset " + definition.text("symbol"));
        quoted("  name", definition.text("name"));
        party("  issuer", definition.text("creator"));
        row("  decimals", Integer.toString(decimals));
        row("  cap", definition.has("cap") ? number(BigDecimal.valueOf(definition.number("cap"), decimals)) : "none");
        row(
                "  days",
                "end at midnight UTC" + (offsetMinutes == 0 ? "" : ZoneOffset.ofTotalSeconds(offsetMinutes * 60)));
        row(
                "  it is",
                (definition.flag("transferable") ? "" : "not ") + "transferable, "
                        + (definition.flag("controllable") ? "" : "not ") + "controllable, for "
                        + (definition.flag("membersOnly") ? "members only" : "everybody"));
    }

    private void party(String label, String address) {
        boolean isNobody = account.network().account(address).matches("0+");
        row(label, address + (isNobody ? " (nobody)" : address.equals(account.address()) ? " (this account)" : ""));
    }

    private String coins(long mon) {
        return number(Coins.ofMon(mon).value()) + " " + String.join("", escape(account.coinSymbol()));
    }

    private static String number(BigDecimal value) {
        return String.format(
                Locale.ROOT, "%,." + Math.max(0, value.stripTrailingZeros().scale()) + "f", value);
    }

    private void quoted(String label, String text) {
        StringBuilder piece = new StringBuilder();
        int columns = 0;
        for (String character : escape(text)) {
            int width = character.charAt(0) < 0x80 ? character.length() : 2;
            if (columns + width > PIECE_COLUMNS) {
                row(label, "\"" + piece + "\"");
                piece.setLength(0);
                columns = 0;
            }
            piece.append(character);
            columns += width;
        }
        if (columns > 0) {
            row(label, "\"" + piece + "\"");
        }
    }

    /** One element for each character. A tall stack of accents would cover the line above. */
    private static List<String> escape(String text) {
        List<String> characters = new ArrayList<>();
        int marks = 0;
        for (int codePoint : text.codePoints().toArray()) {
            String character = Character.toString(codePoint);
            marks = MARK.matcher(character).matches() ? marks + 1 : 0;
            boolean isUnsafe =
                    marks > MAX_STACKED_MARKS || UNSAFE.matcher(character).matches();
            characters.add(isUnsafe ? String.format("\\u{%x}", codePoint) : character);
        }
        return characters;
    }

    private void row(String label, String text) {
        lines.add(String.format("%-11s %s", label, text));
    }
}
