package dev.rensa.cli.session;

import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * Says why the wallet has refused a command, and what helps. It reads the code and the fields of the problem. The
 * wallet's own sentence changes between releases, so it is shown whole or not at all.
 */
final class RefusalAdvice {

    private final WalletSession session;
    private final Terminal terminal;
    private final RefusalException refusal;
    private final JsonObject problem;

    RefusalAdvice(WalletSession session, RefusalException refusal) {
        this.session = session;
        this.terminal = session.terminal();
        this.refusal = refusal;
        this.problem = refusal.json();
    }

    String message() {
        return (cause() + " " + wayOut()).strip();
    }

    /** The wallet writes for programmers. Where it lacks the coin's symbol or names a route, these sentences replace its own. */
    private String cause() {
        return switch (refusal.code()) {
            case "credentials-required" -> "This wallet needs a key.";
            case "credentials-refused" -> "The wallet does not accept the key in RENSA_API_KEY.";
            case "role-missing" -> "The role of the key in RENSA_API_KEY does not permit this.";
            case "idempotency-key-reused" -> "This --idempotency-key belongs to a different request.";
            case "locked" -> "The wallet service is locked.";
            case "approval-needed" -> "The wallet's policy asks for a second person for this amount.";
            case "unknown-transfer" -> "No sent payment has this id.";
            case "unknown-payment" -> "No received payment has this id.";
            case "unknown-approval" -> "No approval has this id.";
            case "unknown-key" -> "No active key has this id.";
            case "more-than-held" -> "The hold has less than this amount.";
            case "other-asset" -> "The hold has another asset.";
            case "hold-has-price" -> "This hold has a price, so nothing was taken.";
            case String code when code.equals("insufficient-funds") && problem.has("availableMon") -> coinShortage();
            case String code when problem.has("limitMon") -> coinLimit(code);
            default -> Display.sentence(problem.findText("cause").orElse(refusal.detail()));
        };
    }

    private String coinShortage() {
        String payer = session.intent() instanceof Intent.TestCoins ? "the faucet" : "the account";
        return "This needs " + coins("neededMon") + " including fees, but " + payer + " has only "
                + coins("availableMon") + " available."
                + (problem.findNumber("reservedMon").orElse(0) > 0
                        ? " Open payments reserve another " + coins("reservedMon") + "."
                        : "");
    }

    private String coinLimit(String code) {
        String limit = coins("limitMon");
        return switch (code) {
            case "faucet-limit" -> "The faucet pays at most " + limit + " at once. Ask for less.";
            case "faucet-recipient-limit" ->
                "The faucet pays one recipient at most " + limit + " a day. Ask for less, or later.";
            case "day-limit" ->
                "This needs " + coins("neededMon") + " including fees, which exceeds the rest of the wallet's limit of "
                        + limit + " within 24 hours. Wait, or ask an administrator to raise it.";
            case "transfer-limit" ->
                "This needs " + coins("neededMon") + " including fees, but the wallet's limit for one payment is "
                        + limit + ". An administrator can raise it.";
            default -> Display.sentence(refusal.detail());
        };
    }

    private String wayOut() {
        return switch (refusal.code()) {
            case "credentials-required" -> "Put it into the environment variable RENSA_API_KEY.";
            case "credentials-refused" -> "It is mistyped, revoked, or for another wallet service.";
            case "role-missing", "key-limited" -> "Put another key into RENSA_API_KEY.";
            case "idempotency-key-reused" -> "Repeat that one unchanged, or choose a new key.";
            case "locked" -> "An administrator can unlock it on its page.";
            case "approval-needed" -> withApproval();
            case "insufficient-funds" -> withFunds();
            case "watch-only" -> terminal.command("wallet import") + " adds a wallet with its recovery words.";
            case "account-frozen" -> "The issuer can end that with " + terminal.command("unfreeze") + ".";
            case "unknown-sender" ->
                "Pay it any amount first. A shop proves its sales without that: "
                        + terminal.command("statement ASSET --shop SHOP --proof FILE") + ".";
            case "not-member" -> "The issuer can change that with " + terminal.command("admit") + ".";
            case "not-guardian" ->
                terminal.command("guardian appoint") + " does that with the guardian's recovery words.";
            case "not-a-sale" -> terminal.command("history --sent --ids") + " shows the ids of payments.";
            case "not-transferable" -> withoutTransfer();
            case "not-controllable" -> "Only an asset that was created with --controllable permits this.";
            case "symbol-taken" -> terminal.command("asset list") + " shows the symbols that are in use.";
            case "unknown-transfer" -> terminal.command("history --sent --ids") + " shows the ids.";
            case "unknown-approval" -> terminal.command("approval list") + " shows the ids.";
            case "order-undone" -> "Give a new --order.";
            case "order-cancelled" -> "A new purchase needs a new --order.";
            case "order-taken" -> "Repeat that sale unchanged, or give a new --order.";
            case "unknown-order" -> terminal.command("sales") + " shows the order numbers.";
            case "unknown-hold" -> terminal.command("hold list WALLET") + " shows the open ones.";
            case "more-than-held", "other-asset" -> terminal.command("hold show") + " shows what it has.";
            case "hold-has-price" -> terminal.command("hold accept") + " shows the price, and pays it.";
            case "unknown-key" -> terminal.command("key list") + " shows the ids.";
            default -> "";
        };
    }

    private String withFunds() {
        boolean lacksCoins = problem.has("availableMon");
        return switch (session.intent()) {
            case Intent.TestCoins _ -> "Ask for less.";
            case Intent.Reclaim it
            when !lacksCoins -> terminal.command("reclaim all " + it.asset()) + " moves whatever the holder has.";
            case Intent.Spend it when !lacksCoins || it.asset() == null -> balance(it.payer(), it.asset());
            case Intent.Payout it when !lacksCoins || it.asset() == null -> balance(it.payer(), it.asset());
            default ->
                lacksCoins
                        ? "The sending wallet pays the fee in coins. "
                                + terminal.command(session.knowsFaucet() ? "faucet" : "pay") + " gives it some."
                        : "";
        };
    }

    private String balance(RensaWallet payer, @Nullable String asset) {
        String name = Sending.quoted(payer.reference().orElse(payer.id()));
        return terminal.command("balance " + name + (asset == null ? "" : " " + asset)) + " shows what it has.";
    }

    /** Only a single payment can wait for an approval. */
    private String withApproval() {
        return session.intent() instanceof Intent.Payout payout
                ? "Take the large lines out of the table, and send each with "
                        + terminal.command(payout.issues() ? "issue" : "pay") + "."
                : "Ask for less.";
    }

    private String withoutTransfer() {
        return session.intent() instanceof Intent.Payout
                ? "Its issuer can pay this table with --issue."
                : "Holders spend it with " + terminal.command("redeem") + ", and its issuer gives it with "
                        + terminal.command("issue") + ".";
    }

    private String coins(String field) {
        return Display.number(Coins.ofMon(problem.findNumber(field).orElse(0)).value()) + " " + session.coinName();
    }
}
