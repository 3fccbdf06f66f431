package dev.rensa.cli.command;

import dev.rensa.cli.command.PayoutTable.Line;
import dev.rensa.cli.command.shop.CustomerReferences;
import dev.rensa.cli.session.Explainer;
import dev.rensa.cli.session.Intent;
import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.Sending;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.ProgressLine;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.PayoutOrder;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.error.NotFinalException;
import dev.rensa.client.error.PaymentFailedException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.Operation;
import dev.rensa.client.request.PayoutEntry;
import dev.rensa.client.view.Asset;
import dev.rensa.client.view.CustomerCard;
import dev.rensa.client.view.PayoutSummary;
import java.net.URI;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Moves customers in from another system. Each step can be repeated: a wallet is found by its reference, only a wallet
 * that never had a card gets one, and the balances are one payout with a fixed key. An erased customer gets
 * nothing, but keeps its lines in that payout.
 */
@Command(addMethodSubcommands = false) // It is also the holder of its options.
public final class MoveInCommand {

    /** The most operations of one request. */
    private static final int ADMITTED_AT_ONCE = 100;

    /** The wallet service may derive keys for each reference to find an erasure, and this many take a few seconds. */
    private static final int CHECKED_AT_ONCE = 250;

    @Parameters(
            paramLabel = "FILE",
            description = "CSV or .xlsx with columns for customer and balance, and optionally for expiry date and name")
    Path file = Path.of("");

    @Option(names = "--asset", required = true, paramLabel = "ASSET", description = "what the balances are issued in")
    String symbol = "";

    @Option(
            names = "--cards",
            paramLabel = "FILE",
            description = "give each customer a card, and add the codes to this CSV file")
    @Nullable
    Path cardsFile;

    @Option(
            names = "--public-url",
            paramLabel = "URL",
            description = "where customers reach the wallet service, for the cards' links (default: its public URL)")
    @Nullable
    URI publicUrl;

    @Option(names = "--charset", paramLabel = "NAME", description = PayoutTable.CHARSET)
    @Nullable
    String charset;

    @Option(names = "--enrollers", description = "let enrollers create and replace the cards of these customers")
    boolean permitsEnrollers;

    @Option(names = "--preview", description = "show all lines, make all checks, and change nothing")
    boolean onlyPreview;

    /** The first line of each customer, by the reference. */
    private final Map<String, Line> customers = new LinkedHashMap<>();

    /** The wallets that exist so far, by their references. */
    private final Map<String, RensaWallet> wallets = new LinkedHashMap<>();

    /** The references of other wallets that differ from a new customer's only in case. */
    private final Set<String> similar = new LinkedHashSet<>();

    /** The addresses that an earlier run has paid for customers who were erased since, by their references. */
    private final Map<String, String> formerAddresses = new HashMap<>();

    MoveInCommand() {}

    @Command(
            name = "move-in",
            description = {
                "Create customers, cards and balances from another system's table.",
                "It shows the lines and asks first, unless you add --yes. After an interruption, repeat the same command."
                        + " A further table for the same asset needs its own --idempotency-key."
            },
            footer = {
                "move-in members.csv --asset POINT --preview",
                "move-in members.csv --asset POINT --cards cards.csv"
            })
    static void moveIn(
            @Mixin MoveInCommand options,
            @Mixin ColumnOptions columns,
            @Mixin LastDayOption lastDay,
            @Mixin Sending sending) {
        options.run(columns, lastDay, sending);
    }

    private void run(ColumnOptions columns, LastDayOption lastDay, Sending sending) {
        WalletSession session = sending.session();
        Terminal terminal = session.terminal();
        byte[] content = UserFiles.read(file, PayoutTable.MAX_BYTES, terminal);
        Optional<CardFile> cards =
                Optional.ofNullable(cardsFile).map(each -> CardFile.checked(each, card -> linkOf(card, session)));
        lastDay.check();
        Asset asset = session.asset(symbol);
        // A key that depends on the content would issue everything again after one line is corrected.
        sending.defaultKey("move-in-" + asset.symbol());
        RensaWallet issuer = sending.issuer(asset);
        HttpCall reading = columns.addTo(PayoutTable.reading(issuer, asset, charset, "customers"));
        PayoutTable table = PayoutTable.read(file, content, reading, session);
        table.checkEach(
                line -> {
                    line.requireNearDay(asset.today());
                    findCustomer(line, session);
                },
                terminal);
        session.intends(new Intent.Payout(issuer, asset.symbol(), true));
        Trial trial =
                tryIssuing(table, maybeErased(asset, issuer, sending), asset.today(), asset, issuer, lastDay, sending);
        requireClearReferences(table, trial, terminal);
        List<Line> balances = trial.balances();
        leaveOutErased(trial);
        Set<Line> issued = Set.copyOf(balances);
        table.checkEach(line -> requireRecipient(line, issued.contains(line), session), terminal);
        String issues = NameBook.of(issuer) + " issues " + Display.number(PayoutTable.sum(balances)) + " "
                + asset.symbol() + " in " + Display.count(balances.size(), "line");
        if (!confirm(table, balances, remarks(table, trial), issues, terminal)) {
            return;
        }

        List<String> newcomers = newcomers(trial);
        JsonObject result = enrol(cards, session);
        if (asset.isMembersOnly()) {
            admit(newcomers, issuer, asset, sending);
        }
        if (!balances.isEmpty()) {
            List<PayoutEntry> entries = balances.stream()
                    .map(line -> line.entry(addressOf(line), asset))
                    .toList();
            PayoutOrder order = lastDay.issuing(issuer.payout(entries)).account(asset.issuerAccount());
            result = result.with(
                    "payout", issue(order, issuer, balances, issues, sending).json());
        }
        terminal.result(result);
    }

    /** Only a reference names a customer. A label may be another customer's. */
    private void findCustomer(Line line, WalletSession session) {
        String reference = line.recipient();
        CustomerReferences.requireUsable(reference, session);
        Line first = customers.putIfAbsent(reference, line);
        if (first == null) {
            session.rensa().wallets().find(reference).ifPresent(wallet -> wallets.put(reference, wallet));
            if (!wallets.containsKey(reference)) {
                CustomerReferences.inOtherCase(reference, session).ifPresent(similar::add);
            }
        } else if (reference.equals("0") && !wallets.containsKey(reference)) {
            throw CommandFailure.usage("Line " + first.number() + " has the customer 0 too. A look-up gives 0 for an"
                    + " empty cell, so these may be different people. Give each customer a number.");
        } else if (line.json().has("name") && !nameOf(line).equals(nameOf(first))) {
            throw CommandFailure.usage(
                    "Line " + first.number() + " has another name for the customer " + reference + ".");
        }
    }

    /** Only the table's owner knows whether two spellings are one person. */
    private static void requireClearReferences(PayoutTable table, Trial trial, Terminal terminal) {
        Map<String, String> others = new HashMap<>();
        for (JsonObject each : trial.answer().list("ambiguous", found -> found)) {
            others.put(each.text("reference"), each.text("other"));
        }
        table.checkEach(
                line -> {
                    String other = others.get(line.recipient());
                    if (other != null) {
                        throw CommandFailure.usage("The customer " + line.recipient() + " may be " + other
                                + ", who is in this table, has a wallet, or was erased. The numbers differ only in"
                                + " width, dashes or case. Use one spelling for one person, and give another person"
                                + " another number.");
                    }
                },
                terminal);
    }

    /** A wallet that has such a reference now belongs to another person. */
    private void leaveOutErased(Trial trial) {
        for (JsonObject erased : trial.answer().list("erased", each -> each)) {
            String reference = erased.text("reference");
            customers.remove(reference);
            wallets.remove(reference);
            erased.findText("address").ifPresent(address -> formerAddresses.put(reference, address));
        }
        // No payout shows whose line one without a balance is, so it must not name the wallet of the next owner.
        Set<String> unpaid = new HashSet<>(trial.answer().texts("reused"));
        trial.balances().forEach(line -> unpaid.remove(line.recipient()));
        customers.keySet().removeAll(unpaid);
    }

    private void requireRecipient(Line line, boolean isIssued, WalletSession session) {
        String reference = line.recipient();
        if (isIssued && !customers.containsKey(reference) && !formerAddresses.containsKey(reference)) {
            throw CommandFailure.usage(
                    "The customer " + reference + " was erased. Remove the line. If another person"
                            + " has this number now, first sign that person up under New customer on the wallet's page."
                            + (NameBook.narrow(reference).equals(reference)
                                    ? ""
                                    : " Then write the number without full-width characters in the table, as the page stores it."));
        }
        RensaWallet wallet = wallets.get(reference);
        if (wallet != null && line.equals(customers.get(reference))) {
            CustomerReferences.requireNotEnrolled(wallet, reference, session);
        }
    }

    /**
     * The customers without a wallet. Of a long table, only those remain that look alike, or that the wallet service has
     * called erased, reused or ambiguous.
     */
    private List<String> maybeErased(Asset asset, RensaWallet issuer, Sending sending) {
        List<String> missing = customers.keySet().stream()
                .filter(reference -> !wallets.containsKey(reference))
                .toList();
        if (missing.size() <= CHECKED_AT_ONCE) {
            return missing;
        }
        Set<String> doubtful = new LinkedHashSet<>();
        for (int from = 0; from < missing.size(); from += CHECKED_AT_ONCE) {
            List<String> some = missing.subList(from, Math.min(from + CHECKED_AT_ONCE, missing.size()));
            JsonObject answer = check(JsonObject.EMPTY, some, asset, issuer, sending);
            doubtful.addAll(answer.list("erased", each -> each.text("reference")));
            doubtful.addAll(answer.texts("reused"));
            doubtful.addAll(answer.list("ambiguous", each -> each.text("reference")));
        }
        CustomerReferences.lookAlikes(missing).forEach(doubtful::addAll);
        return List.copyOf(doubtful);
    }

    private static JsonObject check(
            JsonObject payout, List<String> maybeErased, Asset asset, RensaWallet issuer, Sending sending) {
        HttpCall call = HttpCall.of("POST", "wallets", issuer.id(), "trials", "payouts")
                .idempotencyKey(sending.key())
                .body(payout.with("asset", asset.symbol())
                        .with("account", asset.issuerAccount())
                        .with("withoutWallet", maybeErased));
        try {
            return sending.session().rensa().connection().json(call);
        } catch (UnknownOutcomeException e) {
            // The call is a POST, but changes nothing.
            throw new WalletUnavailableException("it did not check the table", "", e);
        }
    }

    /** The lines that are issued if last days are compared with this day, and the wallet service's answer to them. */
    private record Trial(LocalDate day, List<Line> balances, JsonObject answer) {}

    /** Lets the wallet service check the payout while nothing is created yet. */
    private static Trial tryIssuing(
            PayoutTable table,
            List<String> maybeErased,
            LocalDate day,
            Asset asset,
            RensaWallet issuer,
            LastDayOption lastDay,
            Sending sending) {
        List<Line> balances = table.lines().stream()
                .filter(line -> !line.isZero() && !line.hasExpired(day))
                .toList();
        List<JsonObject> lines = balances.stream()
                .map(line -> line.entry(line.recipient(), asset).json())
                .toList();
        JsonObject issues = JsonObject.EMPTY.with("lastDay", lastDay.forApi()).with("lines", lines);
        try {
            return new Trial(day, balances, check(issues, maybeErased, asset, issuer, sending));
        } catch (RefusalException e) {
            if (e.reason() != RefusalReason.IDEMPOTENCY_KEY_REUSED) {
                throw PayoutTable.inLine(e, balances, sending.session());
            }
            // The first run has also issued the lines whose last day has passed since then.
            LocalDate firstRun = issuer.payouts()
                    .all()
                    .filter(payout -> payout.idempotencyKey().equals(sending.key()))
                    .findFirst()
                    .map(payout -> LocalDate.ofInstant(payout.createdAt(), asset.offset()))
                    .filter(day::isAfter)
                    .orElseThrow(() -> otherTable(e, sending));
            return tryIssuing(table, maybeErased, firstRun, asset, issuer, lastDay, sending);
        }
    }

    private List<String> remarks(PayoutTable table, Trial trial) {
        List<Line> balances = trial.balances();
        List<String> remarks = new ArrayList<>(table.remarks(balances, Line::recipient));
        List<Line> expired = table.lines().stream()
                .filter(line -> !line.isZero() && line.hasExpired(trial.day()))
                .toList();
        PayoutTable.remark("Skipped lines, whose expiry date has passed", PayoutTable.numbers(expired))
                .ifPresent(remarks::add);
        List<Line> erased = table.lines().stream()
                .filter(line -> !customers.containsKey(line.recipient()))
                .toList();
        PayoutTable.remark("Lines of erased customers, who get no wallet and no card", PayoutTable.numbers(erased))
                .ifPresent(remarks::add);
        List<String> known = wallets.entrySet().stream()
                .map(each -> each.getKey() + " (" + each.getValue().label() + ")")
                .toList();
        PayoutTable.remark("Customers that have a wallet already", known).ifPresent(remarks::add);
        Set<String> references = new LinkedHashSet<>(customers.keySet());
        references.addAll(similar);
        List<String> alike = CustomerReferences.lookAlikes(references).stream()
                .map(group -> String.join(" and ", group))
                .toList();
        PayoutTable.remark("Customers whose numbers look alike, but who get separate wallets", alike)
                .ifPresent(remarks::add);
        if (permitsEnrollers && !known.isEmpty()) {
            remarks.add("Enrollers can then create cards that spend from these wallets too.");
        }
        Set<String> frozen = Set.copyOf(trial.answer().texts("frozen"));
        List<Line> unpaid = balances.stream()
                .filter(line -> frozen.contains(line.recipient()))
                .toList();
        PayoutTable.remark("Lines that will end unpaid, because the customer is frozen", PayoutTable.numbers(unpaid))
                .ifPresent(remarks::add);
        trial.answer()
                .findText("defaultLastDay")
                .map(day -> day.equals("never") ? "never expire." : "are valid until " + day + ".")
                .ifPresent(end -> remarks.add("Balances without an expiry date of their own " + end));
        if (trial.answer().flag("repeated")) {
            remarks.add("These balances were moved in before, and are not issued again.");
        }
        if (balances.stream().anyMatch(line -> !line.memo().isEmpty())) {
            remarks.add("The memos are public: everybody in the network can read them, and nobody can delete them.");
        }
        remarks.add(
                "Old cards do not pay, because their numbers can be guessed. They must be replaced by the cards that"
                        + " --cards creates.");
        return remarks;
    }

    /** Shows the table, and tells whether to go on. */
    private boolean confirm(
            PayoutTable table, List<Line> balances, List<String> remarks, String issues, Terminal terminal) {
        TextTable columns = new TextTable().row("COLUMN", "READ AS");
        table.columns().forEach(column -> columns.row(column.text("heading"), column.text("readAs")));
        String what = Display.count(customers.size(), "customer") + " will have a wallet"
                + (cardsFile == null ? " but no card" : " and a card") + ", and " + issues;
        if (onlyPreview) {
            terminal.say(PayoutTable.preview(table.lines(), table.lines().size()));
            terminal.say("");
            terminal.say(columns);
            remarks.forEach(terminal::say);
            terminal.say("Nothing was changed. Without --preview, " + what + ".");
            terminal.result(JsonObject.EMPTY
                    .with("customers", customers.size())
                    .with("quantity", PayoutTable.sum(balances).toPlainString())
                    .with("lines", table.lines().stream().map(Line::json).toList())
                    .with("columns", table.columns())
                    .with("remarks", remarks));
            return false;
        }
        PayoutTable.preview(table.lines(), PayoutTable.MAX_SHOWN).lines().forEach(terminal::note);
        terminal.note("");
        columns.lines().forEach(terminal::note);
        remarks.forEach(terminal::note);
        terminal.confirm(what + ". Go on?");
        return true;
    }

    private JsonObject enrol(Optional<CardFile> cards, WalletSession session) {
        // The service refuses a wallet that is no customer's. Nothing is created then.
        wallets.values().forEach(wallet -> permitEnrollers(wallet, session));
        int created = createWallets(session);
        session.terminal()
                .say("Created " + Display.count(created, "wallet") + " for "
                        + Display.count(customers.size(), "customer") + ".");
        if (permitsEnrollers) {
            session.terminal().say("Enrollers may serve these customers.");
        }
        int given = cards.map(each -> each.giveTo(wallets.values(), session)).orElse(0);
        return JsonObject.EMPTY
                .with("customers", customers.size())
                .with("wallets", created)
                .with("cards", given);
    }

    private void permitEnrollers(RensaWallet wallet, WalletSession session) {
        if (permitsEnrollers) {
            session.rensa().cards().permitEnrollers(wallet.id());
        }
    }

    private int createWallets(WalletSession session) {
        List<Line> missing = customers.values().stream()
                .filter(line -> !wallets.containsKey(line.recipient()))
                .toList();
        try (ProgressLine progress = session.terminal().progress("Creating wallets")) {
            for (Line line : missing) {
                progress.show("Creating wallet " + (wallets.size() + 1) + " of " + customers.size());
                try {
                    String reference = line.recipient();
                    RensaWallet wallet = session.rensa().wallets().createCustomer(nameOf(line), reference);
                    wallets.put(reference, wallet);
                    permitEnrollers(wallet, session);
                } catch (RefusalException e) {
                    throw new Explainer(session)
                            .explain(e)
                            .listing(List.of("  It stopped at line " + line.number()
                                    + ", and has issued nothing. Repeat the command to go on."));
                }
            }
        }
        return missing.size();
    }

    /** The first run has admitted its customers before its payout. The issuer may have removed some since then. */
    private List<String> newcomers(Trial trial) {
        Set<String> admitted = new HashSet<>();
        if (trial.answer().flag("repeated")) {
            admitted.addAll(wallets.keySet());
            trial.balances().forEach(line -> admitted.add(line.recipient()));
        }
        return customers.keySet().stream()
                .filter(each -> !admitted.contains(each))
                .toList();
    }

    /** Admitting a member changes nothing, so it needs no fixed key. */
    private void admit(List<String> references, RensaWallet issuer, Asset asset, Sending sending) {
        try (var _ = sending.session().terminal().progress("Admitting the members")) {
            references.stream()
                    .map(reference -> Objects.requireNonNull(wallets.get(reference)))
                    .map(wallet -> Operation.admit(asset.symbol(), wallet.address()))
                    .gather(Gatherers.windowFixed(ADMITTED_AT_ONCE))
                    .forEach(some ->
                            issuer.perform(some).account(asset.issuerAccount()).sendAndWait(sending.timeout()));
        } catch (PaymentFailedException e) {
            throw new CommandFailure(
                    ExitStatus.REFUSED,
                    e.payment().reasonCode().orElse(e.payment().state().code()),
                    "The admission of the members has failed, so this run has issued no balance. "
                            + Display.sentence(String.valueOf(e.getMessage()))
                            + " Remove the cause, and repeat the command unchanged.");
        } catch (NotFinalException | UnknownOutcomeException e) {
            // The usual advice names the admission's key. As the key of the import, it would issue all balances again.
            sending.session().terminal().trace(e);
            throw new CommandFailure(
                            ExitStatus.OPEN,
                            e instanceof UnknownOutcomeException ? "unknown-outcome" : "not-final",
                            "The members are not admitted yet, so this run has issued no balance. Check the status, and"
                                    + " repeat the command unchanged.")
                    .with("idempotencyKey", sending.key());
        }
    }

    private static PayoutSummary issue(
            PayoutOrder order, RensaWallet issuer, List<Line> lines, String what, Sending sending) {
        try {
            return PayoutCommand.pay(order.idempotencyKey(sending.key()), issuer, lines, what, sending);
        } catch (RefusalException e) {
            throw e.reason() == RefusalReason.IDEMPOTENCY_KEY_REUSED ? otherTable(e, sending) : e;
        }
    }

    private static CommandFailure otherTable(RefusalException refusal, Sending sending) {
        return new CommandFailure(
                ExitStatus.REFUSED,
                refusal.code(),
                "No balance was issued now, because other lines were moved in with the key " + sending.key()
                        + ". If that was this table, read the same columns with --memo-column and --last-day-column."
                        + " A new --idempotency-key issues every line, so use it only for balances that are still missing.");
    }

    private String addressOf(Line line) {
        String former = formerAddresses.get(line.recipient());
        return former != null
                ? former
                : Objects.requireNonNull(wallets.get(line.recipient())).address();
    }

    private static String nameOf(Line line) {
        return line.json().findText("name").orElse(line.recipient());
    }

    private Optional<URI> linkOf(CustomerCard card, WalletSession session) {
        return publicUrl == null
                ? card.publicLink()
                        .or(() -> card.link(session.rensa().connection().url()))
                : card.link(publicUrl);
    }
}
