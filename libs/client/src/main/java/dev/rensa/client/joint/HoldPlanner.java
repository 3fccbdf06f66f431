package dev.rensa.client.joint;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.JointException;
import dev.rensa.client.joint.HoldTerms.Leg;
import dev.rensa.client.joint.Step.Kind;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.NewHold;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Plans one operation on a hold (docs/internals/protocol-holds.md), and refuses what the ledger would refuse. */
final class HoldPlanner {

    private static final long MAX_AHEAD_MILLIS = Duration.ofDays(31).toMillis();

    /** @param spent the coins that the step takes from the account */
    record Plan(Step step, Coins spent) {}

    private final LedgerView ledger;
    private final Party sender;

    HoldPlanner(LedgerView ledger) {
        this.ledger = ledger;
        this.sender = ledger.sender();
    }

    /** R-O4. The salt is the proposal's nonce, which the account uses once. */
    Plan place(NewHold hold, String memo, long nonce) {
        JsonObject request = hold.json();
        Party payee = ledger.party(request.text("recipient"));
        if (payee.equals(sender)) {
            throw new JointException("invalid-hold", "Payer and payee must be different accounts.");
        }
        long deadline = deadline(request);
        HoldTerms terms = new HoldTerms(
                sender,
                payee,
                leg(request, deadline),
                request.findObject("price").map(price -> leg(price, deadline)).orElse(Leg.NONE),
                deadline,
                nonce,
                memo);
        requireLegs(terms);
        return new Plan(new Step.OnHold(Kind.HOLD, terms, 0), spend(terms.held()));
    }

    Plan take(String id, Coins coins) {
        return take(takeable(id), Id.ZERO, positive(coins.mon()));
    }

    Plan take(String id, Quantity quantity) {
        HoldTerms terms = takeable(id);
        Definition asset = ledger.asset(quantity.asset()).definition();
        return take(terms, asset.id(), asset.units(quantity.value()));
    }

    /** It never pays a price. */
    private Plan take(HoldTerms terms, Id asset, long amount) {
        if (terms.hasPrice()) {
            throw new JointException("hold-has-price", "This hold has a price, so it can only be accepted.");
        }
        if (!asset.equals(terms.held().assetId())) {
            throw new JointException("other-asset", "The hold has another asset.");
        }
        if (amount > terms.held().amount()) {
            throw new JointException("more-than-held", "The hold has less than this amount.");
        }
        requireLegs(terms);
        return new Plan(new Step.OnHold(Kind.TAKE, terms, amount), Coins.ZERO);
    }

    Plan accept(String id) {
        HoldTerms terms = takeable(id);
        requireLegs(terms);
        return new Plan(new Step.OnHold(Kind.TAKE, terms, terms.held().amount()), spend(terms.price()));
    }

    /** R-O6: the payee releases at any time, anybody after the deadline, and an issuer if it has frozen the payer. */
    Plan release(String id) {
        HoldTerms terms = ledger.hold(id);
        if (!terms.payee().equals(sender)
                && !isLate(terms)
                && book(terms.held())
                        .filter(it -> it.letsRelease(sender, terms.payer()))
                        .isEmpty()) {
            throw new JointException("hold-not-late", "Until its deadline, only the payee can release this hold.");
        }
        return new Plan(new Step.OnHold(Kind.RELEASE, terms, 0), Coins.ZERO);
    }

    private long deadline(JsonObject request) {
        if (!request.has("seconds") && !request.has("deadlineMillis")) {
            throw new IllegalArgumentException("a hold needs a duration or a deadline");
        }
        long now = ledger.timeMillis();
        // The bounds keep extreme numbers from overflowing.
        long ahead = request.has("seconds")
                ? Math.max(0, Math.min(request.number("seconds"), MAX_AHEAD_MILLIS)) * 1000
                : Math.max(0, request.number("deadlineMillis")) - now;
        if (ahead <= 0) {
            throw new JointException(
                    "deadline-passed", "The deadline must be after " + Instant.ofEpochMilli(now) + ".");
        }
        if (ahead > MAX_AHEAD_MILLIS) {
            throw new JointException("deadline-too-far", "The deadline may be at most 31 days ahead.");
        }
        return now + ahead;
    }

    /** Without a last day it takes the account's first lot that covers the amount and outlasts the deadline. */
    private Leg leg(JsonObject request, long deadline) {
        Optional<Day> named = request.findText("lastDay").map(Day::parse);
        if (!request.has("asset")) {
            if (named.isPresent()) {
                throw new IllegalArgumentException("coins have no expiry date");
            }
            return Leg.ofCoins(positive(request.number("amount")));
        }
        AssetBook book = ledger.asset(request.text("asset"));
        Definition asset = book.definition();
        long units = asset.units(new BigDecimal(request.text("quantity")));
        book.requireTransferable();
        Day earliest = asset.dayAt(deadline);
        Day lastDay = named.or(() -> book.holding(sender).choose(units, earliest, units).keySet().stream()
                        .findFirst())
                .orElseThrow(() -> new JointException(
                        "insufficient-lot",
                        "No lot of " + asset.symbol() + " covers this amount and outlasts the deadline."));
        if (lastDay.isBefore(earliest)) {
            throw new JointException(
                    "deadline-too-far", asset.symbol() + " of " + lastDay + " expires before the deadline.");
        }
        return new Leg(asset, lastDay, units);
    }

    /** R-O7: both legs obey the rules of a transfer. */
    private void requireLegs(HoldTerms terms) {
        if (terms.hasPrice() && terms.price().assetId().equals(terms.held().assetId())) {
            throw new JointException("invalid-hold", "Both sides of this offer are coins, or the same asset.");
        }
        requireTransfer(terms.held(), terms.payer(), terms.payee());
        requireTransfer(terms.price(), terms.payee(), terms.payer());
    }

    private void requireTransfer(Leg leg, Party from, Party to) {
        book(leg).ifPresent(book -> {
            book.requireUnfrozen(from);
            book.requireRecipient(to);
        });
    }

    /** Checks that the account has a leg's asset, or returns its coins. */
    private Coins spend(Leg leg) {
        book(leg).ifPresent(book -> book.debit(sender, leg.lastDay(), leg.amount()));
        return leg.asset() == null ? Coins.ofMon(leg.amount()) : Coins.ZERO;
    }

    /** Empty for coins. */
    private Optional<AssetBook> book(Leg leg) {
        return Optional.ofNullable(leg.asset())
                .map(asset -> ledger.asset(asset.id().toString()));
    }

    /** R-O5. */
    private HoldTerms takeable(String id) {
        HoldTerms terms = ledger.hold(id);
        if (!terms.payee().equals(sender)) {
            throw new JointException("not-payee", "Only the payee of a hold can take it.");
        }
        if (isLate(terms)) {
            throw new JointException("deadline-passed", "This hold is late, and can only be released.");
        }
        return terms;
    }

    private boolean isLate(HoldTerms terms) {
        return ledger.timeMillis() > terms.deadlineMillis();
    }

    private static long positive(long mon) {
        if (mon <= 0) {
            throw new IllegalArgumentException("the amount must be above 0");
        }
        return mon;
    }
}
