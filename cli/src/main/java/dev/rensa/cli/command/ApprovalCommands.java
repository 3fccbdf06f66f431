package dev.rensa.cli.command;

import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.ApprovalDesk;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.HoldAmount;
import dev.rensa.client.view.OperationDetails;
import dev.rensa.client.view.PaymentApproval;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Payments that a policy holds for a second person. */
@Command(name = "approval", description = "Decide about payments that need a second person.")
public final class ApprovalCommands {

    private static final String ID = "the id of the approval";

    private ApprovalCommands() {}

    @Command(name = "list", description = "List what waits for a decision.", footer = "approval list")
    static void list(@Mixin Listing listing, @Mixin WalletSession session) {
        List<PaymentApproval> approvals =
                listing.take(session.rensa().approvals().waiting().all());
        listing.show(
                "approvals",
                approvals.stream().map(PaymentApproval::json).toList(),
                table(approvals, session),
                session.terminal());
    }

    @Command(
            name = "approve",
            description = {
                "Approve somebody else's request.",
                "It shows the request and asks first, unless you add --yes."
            },
            footer = "approval approve ID")
    static void approve(@Parameters(paramLabel = "ID", description = ID) String id, @Mixin WalletSession session) {
        Terminal terminal = session.terminal();
        ApprovalDesk desk = session.rensa().approvals();
        PaymentApproval request = desk.get(id);
        table(List.of(request), session).lines().forEach(terminal::note);
        terminal.confirm("Approve this?");
        boolean isHold =
                request.operations().stream().anyMatch(each -> each.hold().isPresent());
        PaymentApproval approval = isHold ? desk.approveHold(id) : desk.approve(id);
        terminal.result(approval.json());
        terminal.say("Approved."
                + approval.paymentId()
                        .map(payment -> " " + terminal.command("payment wait " + payment) + " waits for it.")
                        .orElse(""));
    }

    @Command(name = "refuse", description = "Refuse a request.", footer = "approval refuse ID")
    static void refuse(@Parameters(paramLabel = "ID", description = ID) String id, @Mixin WalletSession session) {
        session.terminal().result(session.rensa().approvals().refuse(id).json());
        session.terminal().say("Refused. It will not be paid.");
    }

    /** An approval holds the request as it was written, with its amount in mon or in coins. */
    private static JsonObject asPayment(PaymentApproval approval) {
        JsonObject request = approval.json().object("transfer");
        long mon = request.find("coins")
                .map(coins -> Coins.of(coins.toString()).mon())
                .orElseGet(() -> request.number("amount"));
        return request.with("amount", mon).with("operations", approval.json().list("operations", each -> each));
    }

    /** The policy counts the fee too, so it may be the reason for the approval. */
    private static String terms(PaymentApproval approval, WalletSession session) {
        JsonObject request = approval.json().object("transfer");
        String fee = request.findNumber("fee").isPresent()
                ? "fee " + Display.amount(session.quantity(Coins.ofMon(request.number("fee"))))
                : "usual fee";
        return approval.operations().stream()
                .map(ApprovalCommands::dates)
                .distinct()
                .reduce(fee, String::concat);
    }

    private static String dates(OperationDetails operation) {
        if (operation.kind().equals("issue")) {
            return operation.lastDay().map(day -> ", valid until " + day).orElse(", no expiry");
        }
        return operation
                .hold()
                .map(hold -> ", deadline " + HoldText.deadline(hold)
                        + hold.held()
                                .lastDay()
                                .map(day -> ", held asset valid until " + day)
                                .orElse("")
                        + hold.price()
                                .flatMap(HoldAmount::lastDay)
                                .map(day -> ", price valid until " + day)
                                .orElse(""))
                .orElse("");
    }

    private static TextTable table(List<PaymentApproval> approvals, WalletSession session) {
        TextTable table =
                new TextTable(3).row("ASKED BY", "WALLET", "WHAT", "AMOUNT", "", "FROM", "TO", "MEMO", "TERMS", "ID");
        for (PaymentApproval approval : approvals) {
            String wallet = NameBook.of(session.rensa().wallets().get(approval.walletId()));
            for (PaymentPart part : PaymentPart.of(asPayment(approval), session)) {
                table.row(
                        approval.requestedBy(),
                        wallet,
                        part.kind(),
                        part.amount(),
                        part.symbol(),
                        // A beginning or a name could be imitated.
                        part.from().orElse(part.kind().equals("release") ? "" : wallet),
                        part.to().orElse(""),
                        part.memo(),
                        terms(approval, session),
                        approval.id());
            }
        }
        return table;
    }
}
