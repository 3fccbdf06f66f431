package dev.rensa.client;

import dev.rensa.client.http.HttpCall;
import dev.rensa.client.http.RetryPauses;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.CustomerCard;
import dev.rensa.client.view.RecoveryReport;
import java.time.Duration;
import java.util.List;

/** The cards that customers show at a till. The role enroller reaches only enrollers' and permitted wallets. */
public final class CardDesk {

    private final WalletCalls calls;

    CardDesk(WalletCalls calls) {
        this.calls = calls;
    }

    /** Creates a card for a wallet. Its other cards stay valid. Only this answer has the code and the link. */
    public CustomerCard create(String walletId) {
        return calls.http.send(HttpCall.of("POST", "wallets", walletId, "cards"), CardDesk::withCode);
    }

    /** Revokes all cards of a wallet at once, and creates a new one. The points stay in the wallet. */
    public CustomerCard replaceLost(String walletId) {
        // A repetition revokes the card whose code was lost with the first answer.
        HttpCall call = HttpCall.of("POST", "wallets", walletId, "cards", "lost");
        return calls.http.send(call.repeatable(), CardDesk::withCode);
    }

    /** Lets enrollers manage the cards of a customer whom none of them has created. It needs the role admin. */
    public void permitEnrollers(String walletId) {
        calls.http.json(HttpCall.of("POST", "wallets", walletId, "enrollers").repeatable());
    }

    /** Withdraws that permission. The cards stay valid. */
    public void excludeEnrollers(String walletId) {
        calls.http.json(HttpCall.of("DELETE", "wallets", walletId, "enrollers").repeatable());
    }

    /** Up to 100 cards of a wallet without their codes, the valid ones first. */
    public List<CustomerCard> list(String walletId) {
        return calls.http.json(HttpCall.get("wallets", walletId, "cards")).list("cards", CustomerCard::new);
    }

    /** Revokes one card and its link. */
    public void revoke(String walletId, String cardId) {
        calls.http.json(HttpCall.of("DELETE", "wallets", walletId, "cards", cardId));
    }

    /**
     * Helps a holder who has lost the key of an account: freezes the account, and then moves all its points to another
     * address. It needs the role admin and a controllable asset. A repetition finds the recovery that is still open.
     *
     * @param limit how long to wait for its end
     * @return its last known state, which may be open or failed
     */
    public RecoveryReport recover(String asset, String holder, String recipient, Duration limit) {
        RetryPauses time = new RetryPauses(limit);
        JsonObject body = JsonObject.EMPTY.with("holder", holder).with("recipient", recipient);
        HttpCall call = HttpCall.of("POST", "assets", asset, "recoveries").body(body);
        RecoveryReport accepted =
                calls.http.send(call.repeatable(), json -> new RecoveryReport(WalletCalls.accepted(json, false)));
        HttpCall read = HttpCall.get("assets", asset, "recoveries", accepted.id());
        return WalletCalls.await(
                        accepted,
                        time,
                        report -> report.isFinal() || report.hasFailed(),
                        hold -> new RecoveryReport(calls.http.json(read.waitFor(hold))))
                .last();
    }

    private static CustomerCard withCode(JsonObject answer) {
        return new CustomerCard(answer.with("code", answer.text("code")));
    }
}
