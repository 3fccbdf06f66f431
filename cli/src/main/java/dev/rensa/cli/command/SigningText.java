package dev.rensa.cli.command;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.TreasuryProposal;
import dev.rensa.client.view.TreasurySigner;
import dev.rensa.protocol.text.Printable;
import dev.rensa.protocol.transaction.OperationKind;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Says in lines what a wallet service has decoded from a proposal. Memos and names of assets are a stranger's text. */
final class SigningText {

    /** With its label and its quotes, a piece of such a text fits one line, so it cannot pass for another one. */
    private static final int PIECE = 30;

    private static final Set<String> KINDS = Set.of("operations", "change", "cancellation");

    /** The fields of an operation that have an address. */
    private static final List<String> PARTIES = List.of("holder", "recipient", "shop");

    private static final Map<String, String> WARNINGS = Map.ofEntries(
            Map.entry("unreadable", "the wallet does not know one of its assets, so it cannot be signed"),
            Map.entry("nonce-used", "a node says that its nonce is used; the wallet is looking for the outcome"),
            Map.entry("other-signers", "it was proposed under other signers than the present ones"),
            Map.entry("late", "its deadline has passed; decline it to free its nonce"),
            Map.entry("rival", "another proposal has its nonce, and at most one of them is carried out"),
            Map.entry("behind-change", "an earlier change of the signers would end it"),
            Map.entry("waits", "it waits for an earlier nonce"),
            Map.entry("lacks-coins", "the account has too few coins for it and the earlier proposals"),
            Map.entry(
                    "lacks-assets",
                    "the account has too little of the asset for it and the earlier proposals, or that has expired"),
            Map.entry("repeats", "another proposal does the same, and is open or was carried out within 7 days"),
            Map.entry("high-fee", "its fee is higher than the network demands"));

    private final TreasuryProposal proposal;
    private final WalletSession session;
    private final List<String> lines = new ArrayList<>();

    SigningText(TreasuryProposal proposal, WalletSession session) {
        this.proposal = proposal;
        this.session = session;
    }

    /** Reports a proposal with all that it does. */
    static void tell(TreasuryProposal proposal, WalletSession session) {
        session.terminal().result(proposal.json());
        new SigningText(proposal, session).lines().forEach(session.terminal()::say);
        if (proposal.isRepeated()) {
            session.terminal().say("Repeated: this idempotency key was used before. No second proposal was made.");
        }
    }

    /** Reports only how far it has come. */
    static void tellState(TreasuryProposal proposal, WalletSession session) {
        session.terminal().result(proposal.json());
        SigningText text = new SigningText(proposal, session);
        text.state();
        text.lines.forEach(session.terminal()::say);
    }

    /** A newer wallet service may know operations that have no words here. */
    static void requireShown(TreasuryProposal proposal) {
        if (!isShown(proposal)) {
            throw CommandFailure.refused("not-signable", "This proposal cannot be shown here, so it was not signed.");
        }
    }

    private static boolean isShown(TreasuryProposal proposal) {
        return KINDS.contains(proposal.json().text("kind"))
                && proposal.json().has("operations")
                && proposal.operations().stream()
                        .allMatch(
                                each -> OperationKind.ofCode(each.text("kind")).isPresent());
    }

    static String summary(TreasuryProposal proposal) {
        List<JsonObject> operations = proposal.operations();
        if (!isShown(proposal)) {
            return "cannot be shown";
        }
        if (operations.isEmpty()) {
            return proposal.nextSigners().isEmpty() ? "cancel the nonce" : "change the signers";
        }
        return verb(operations.getFirst()).toLowerCase(Locale.ROOT) + " " + object(operations.getFirst())
                + (operations.size() > 1 ? " and " + (operations.size() - 1) + " more" : "");
    }

    static String names(List<TreasurySigner> signers) {
        return signers.stream().map(SigningText::name).collect(Collectors.joining(", "));
    }

    static String line(TreasurySigner signer) {
        return name(signer) + "=" + signer.key() + (signer.isOwn() ? " (this wallet)" : "");
    }

    static String row(String label, String text) {
        return "%-11s %s".formatted(label, text);
    }

    List<String> lines() {
        JsonObject json = proposal.json();
        add("account", proposal.address() + " (" + json.text("accountName") + ")");
        if (!isShown(proposal)) {
            add("UNKNOWN", "what it does cannot be shown");
        } else if (!proposal.nextSigners().isEmpty()) {
            change();
        } else if (proposal.operations().isEmpty()) {
            add("CANCEL", "every other proposal with this nonce");
        } else {
            proposal.operations().forEach(this::operation);
        }
        if (proposal.operations().size() > 1) {
            add("IN ALL", proposal.operations().size() + " operations; read each of them");
        }
        add("fee", amount(json.object("fee")));
        json.findNumber("validUntil").ifPresent(height -> add("deadline", "block " + height));
        json.findNumber("validUntilMillis")
                .ifPresent(
                        millis -> add("deadline", Instant.ofEpochMilli(millis).toString()));
        add("nonce", Long.toString(proposal.nonce()));
        add("digest", proposal.digest());
        state();
        return List.copyOf(lines);
    }

    private void change() {
        int required = proposal.json().object("nextPolicy").integer("required");
        add(
                "CHANGE",
                "the signers; then " + required + " of "
                        + proposal.nextSigners().size() + " must sign");
        proposal.nextSigners().forEach(next -> add(has(proposal.signers(), next) ? "  stays" : "  JOINS", line(next)));
        proposal.signers().stream()
                .filter(present -> !has(proposal.nextSigners(), present))
                .forEach(present -> add("  LEAVES", line(present)));
    }

    private void operation(JsonObject operation) {
        add(verb(operation), object(operation));
        PARTIES.forEach(field -> party(operation, field));
        operation.findObject("moved").filter(it -> it.has("asset")).ifPresent(it -> add("  last day", lastDay(it)));
        operation.findObject("hold").ifPresent(this::hold);
        operation.findObject("definition").ifPresent(this::definition);
        for (String field : List.of("sale", "day", "asset")) {
            operation.findText(field).ifPresent(text -> add("  " + field, text));
        }
        operation.findObject("totals").ifPresent(totals -> add("  totals", totals.toJson()));
        quoted("  memo", operation.text("memo"));
    }

    private void hold(JsonObject hold) {
        List.of("payer", "payee").forEach(field -> party(hold, field));
        for (String field : List.of("held", "price")) {
            hold.findObject(field)
                    .ifPresent(
                            it -> add("  " + field, amount(it) + (it.has("asset") ? ", last day " + lastDay(it) : "")));
        }
        add("  deadline", hold.instant("deadlineMillis").toString());
        add("  hold id", hold.text("id"));
    }

    private void definition(JsonObject definition) {
        quoted("  name", definition.text("name"));
        party(definition, "creator");
        definition.names().stream()
                .filter(field -> !Set.of("name", "creator", "symbol").contains(field))
                .forEach(field ->
                        add("  with", field + " " + definition.find(field).orElse("")));
    }

    private void state() {
        JsonObject json = proposal.json();
        boolean isOpen = proposal.state() == TreasuryProposal.State.OPEN;
        signatures("signed by", json.object("policy"), isOpen);
        json.findObject("nextPolicy").ifPresent(next -> signatures("  of next", next, isOpen));
        List<TreasurySigner> declined =
                proposal.signers().stream().filter(TreasurySigner::hasDeclined).toList();
        if (!declined.isEmpty()) {
            long missing = isOpen ? json.number("missingDeclines") : 0;
            add(
                    "declined by",
                    names(declined) + (missing == 0 ? "" : "; it can be paid until " + missing + " more decline"));
        }
        proposal.warnings().forEach(code -> add("WARNING", WARNINGS.getOrDefault(code, code)));
        proposal.refusalCode().ifPresent(code -> add("REFUSED", code + "; the wallet tries again"));
        add("state", json.text("state") + remark());
    }

    private String remark() {
        return switch (proposal.state()) {
            case OPEN ->
                proposal.json().texts("actions").contains("discard")
                        ? "; other members see it only after a signer's signature is attached"
                        : "";
            case UNKNOWN -> "; it may have been paid";
            case CARRIED_OUT, CANCELLED, LOST, SIGNERS_CHANGED, DISCARDED ->
                proposal.transactionId().map(id -> " by transaction " + id).orElse("");
        };
    }

    private void signatures(String label, JsonObject policy, boolean isOpen) {
        List<TreasurySigner> signers = policy.list("signers", TreasurySigner::new);
        Map<Boolean, List<TreasurySigner>> signed =
                signers.stream().collect(Collectors.partitioningBy(TreasurySigner::hasSigned));
        String names = names(signed.getOrDefault(true, List.of()));
        long missing = isOpen ? policy.number("missing") : 0;
        add(
                label,
                (names.isEmpty() ? "nobody" : names)
                        + (missing == 0
                                ? ""
                                : "; it needs " + missing + " of " + names(signed.getOrDefault(false, List.of()))));
    }

    private void party(JsonObject fields, String field) {
        fields.findText(field).ifPresent(address -> {
            Optional<String> name = address.equals(proposal.address())
                    ? Optional.of("this account")
                    : session.names().nameToTrust(address);
            add("  " + field, address + name.map(it -> " (" + it + ")").orElse(""));
        });
    }

    private void quoted(String label, String text) {
        text.codePoints()
                .mapToObj(Character::toString)
                .flatMap(character -> {
                    String escaped = Printable.quoted(character);
                    return escaped.substring(1, escaped.length() - 1)
                            .codePoints()
                            .mapToObj(Character::toString);
                })
                .gather(Gatherers.windowFixed(PIECE))
                .forEach(piece -> add(label, '"' + String.join("", piece) + '"'));
    }

    private void add(String label, String text) {
        lines.add(row(label, text));
    }

    private static String verb(JsonObject operation) {
        String kind = operation.text("kind");
        return kind.equals("transfer") ? "PAY" : kind.toUpperCase(Locale.ROOT);
    }

    private static String object(JsonObject operation) {
        return operation
                .findObject("moved")
                .or(() -> operation.findObject("hold").map(hold -> hold.object("held")))
                .map(SigningText::amount)
                .orElseGet(() -> operation.text("symbol"));
    }

    private static String amount(JsonObject amount) {
        return Display.number(new BigDecimal(amount.text("quantity"))) + " " + amount.text("symbol");
    }

    private static String lastDay(JsonObject amount) {
        return amount.findText("lastDay").orElse("none");
    }

    private static String name(TreasurySigner signer) {
        return signer.name().orElse("key-" + signer.key().substring(0, 8));
    }

    private static boolean has(List<TreasurySigner> signers, TreasurySigner wanted) {
        return signers.stream().anyMatch(each -> each.key().equals(wanted.key()));
    }
}
