package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.money.Amount;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.CoinDraft;
import dev.rensa.wallet.payment.CoinPreparer;
import dev.rensa.wallet.payment.PayoutSubmitter.PreparedPayout;
import dev.rensa.wallet.payment.PreparedTransfer;
import dev.rensa.wallet.payment.RequestHashes;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.transfer.RequestNote;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads transfers and payouts of coins, and passes their drafts to {@link CoinPreparer}. Thread-safe. */
@Singleton
final class CoinReader {

    private final Nodes nodes;
    private final CoinPreparer preparer;

    CoinReader(Nodes nodes, CoinPreparer preparer) {
        this.nodes = nodes;
        this.preparer = preparer;
    }

    PreparedTransfer transfer(Wallet wallet, PaymentBodies.NewTransfer body, @Nullable String key, String actor) {
        Account from = WalletLookup.payingAccount(wallet, RequestReader.index(body.account()));
        return preparer.transfer(from, draft(body, prefix()), key, actor);
    }

    String hash(PaymentBodies.NewTransfer body) {
        return RequestHashes.of(RequestReader.index(body.account()), draft(body, prefix()));
    }

    String hash(int index, List<PayoutReader.Line> lines) {
        List<CoinDraft> drafts = new ArrayList<>();
        List<RequestNote> notes = new ArrayList<>();
        String prefix = prefix();
        PayoutReader.readEach(lines, line -> {
            drafts.add(draft(line, prefix));
            notes.add(NoteReader.read(line));
        });
        return RequestHashes.ofCoinPayout(index, drafts, notes);
    }

    /** Reads the request that an approval has stored. */
    PreparedTransfer approved(Wallet wallet, Approval approval, PaymentBodies.NewTransfer stored) {
        Account from = WalletLookup.payingAccount(wallet, RequestReader.index(stored.account()));
        CoinDraft draft = draft(stored, prefix());
        return preparer.approved(from, draft.until(approval.coinsValidUntilMillis()), approval);
    }

    PreparedPayout payout(Wallet wallet, int index, List<PayoutReader.Line> lines, String key, String actor) {
        CoinPreparer.PayoutLines payout = preparer.payout(WalletLookup.payingAccount(wallet, index));
        String prefix = prefix();
        PayoutReader.readEach(lines, line -> payout.add(draft(line, prefix), NoteReader.read(line)));
        return payout.prepare(key, actor);
    }

    static CoinDraft draft(PaymentBodies.NewTransfer body, String prefix) {
        if (RequestReader.isGiven(body.quantity())) {
            throw ProblemException.malformed("`quantity` needs an `asset`: give the symbol of the coin or of an asset");
        }
        if (body.lastDay() != null) {
            throw ProblemException.malformed("coins have no `lastDay`; it belongs to a line that issues an asset");
        }
        String memo = RequestReader.memo(body.memo());
        if (RequestReader.isGiven(body.fee()) && body.urgency() != null) {
            throw ProblemException.malformed("give either `fee` or `urgency`, not both");
        }
        if (RequestReader.isGiven(body.validUntil()) && RequestReader.isGiven(body.validUntilMillis())) {
            throw ProblemException.malformed("give either `validUntilMillis` or `validUntil`, not both");
        }
        Amount fee = RequestReader.optionalFee(body.fee());
        Amount amount = RequestReader.amount(body.amount(), body.coins());
        return new CoinDraft(
                RequestReader.address(body.recipient(), "recipient", prefix),
                amount,
                memo,
                fee,
                body.urgency(),
                RequestReader.optionalInteger(body.validUntil(), "validUntil"),
                RequestReader.optionalInteger(body.validUntilMillis(), "validUntilMillis"));
    }

    /** The fee of a replacement, in mon. */
    static Amount fee(PaymentBodies.NewFee request) {
        if (!RequestReader.isGiven(request.fee())) {
            throw ProblemException.malformed("the field `fee` is missing: give the new fee in mon");
        }
        return Amount.ofMon(RequestReader.integer(request.fee(), "fee", 0));
    }

    private String prefix() {
        return nodes.requireNetwork().addressPrefix();
    }
}
