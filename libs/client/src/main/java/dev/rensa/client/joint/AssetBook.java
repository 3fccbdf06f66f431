package dev.rensa.client.joint;

import dev.rensa.client.error.JointException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One asset as a proposal's earlier operations leave it, with the ledger's rules for it. Mutable, for the thread that
 * makes the proposal.
 */
final class AssetBook {

    /** Twenty years. */
    private static final int MAX_DAYS_AHEAD = 7_305;

    /**
     * An asset as a node reports it.
     *
     * @param issued less what was revoked
     */
    record State(
            Definition definition, Party issuer, @Nullable Party guardian, long issued, long outstanding) {}

    private final Definition definition;
    private final Day today;
    private final boolean isNext;
    private final Function<Party, Holding> reader;
    private final Map<Party, Holding> holdings = new HashMap<>();

    /** Credits that no holding has yet. Most recipients are never read from the node. */
    private final Map<Party, Map<Day, Long>> credits = new HashMap<>();

    private Party issuer;
    private @Nullable Party guardian;
    private long issued;
    private long outstanding;

    /** @param isNext see {@link LedgerView} */
    AssetBook(State state, long timeMillis, boolean isNext, Function<Party, Holding> reader) {
        this.definition = state.definition();
        this.today = definition.dayAt(timeMillis);
        this.isNext = isNext;
        this.reader = reader;
        this.issuer = state.issuer();
        this.guardian = state.guardian();
        this.issued = state.issued();
        this.outstanding = state.outstanding();
    }

    Definition definition() {
        return definition;
    }

    Day today() {
        return today;
    }

    Holding holding(Party holder) {
        Holding holding = holdings.computeIfAbsent(holder, reader);
        credits.getOrDefault(holder, Map.of()).forEach(holding::add);
        credits.remove(holder);
        return holding;
    }

    /** R-A7. */
    void requireIssuer(Party sender) {
        requireNow(issuer.equals(sender), "not-issuer", "This account is not the issuer of " + symbol() + ".");
    }

    /** R-A8. */
    void requireTransferable() {
        require(definition.transferable(), "not-transferable", symbol() + " cannot be transferred.");
    }

    /** R-A8. */
    void requireControllable() {
        require(
                definition.controllable(),
                "not-controllable",
                symbol() + " is not controllable, so its issuer cannot freeze, reclaim or revoke.");
    }

    /** R-A9. */
    void requireUnfrozen(Party party) {
        requireNow(
                !definition.controllable() || !holding(party).isFrozen,
                "account-frozen",
                "The issuer of " + symbol() + " has frozen " + party + ".");
    }

    /** R-A9. */
    void requireRecipient(Party party) {
        requireUnfrozen(party);
        requireNow(
                !definition.membersOnly() || holding(party).isMember,
                "not-member",
                symbol() + " is for members only, and its issuer has not admitted " + party + ".");
    }

    /** R-O6: whether an account may release a payer's holds before their deadline. */
    boolean letsRelease(Party sender, Party payer) {
        return definition.controllable() && (!isNext || (issuer.equals(sender) && holding(payer).isFrozen));
    }

    /** R-A10. */
    void debit(Party holder, Day lastDay, long units) {
        requireValid(lastDay);
        requireNow(
                holding(holder).units(lastDay) >= units,
                "insufficient-funds",
                holder + " has too little " + symbol() + " with the expiry date " + lastDay + ".");
        holding(holder).add(lastDay, -units);
    }

    void credit(Party recipient, Day lastDay, long units) {
        requireRecipient(recipient);
        credits.computeIfAbsent(recipient, party -> new HashMap<>()).merge(lastDay, units, Long::sum);
    }

    /** R-A11. The ledger's sum also counts what was revoked and refunded, which a node does not report. */
    void issue(Party recipient, Day lastDay, long units) {
        requireValid(lastDay);
        require(
                lastDay.equals(Day.NEVER) || lastDay.number() - today.number() <= MAX_DAYS_AHEAD,
                "last-day-too-far",
                "The expiry date " + lastDay + " is more than twenty years ahead.");
        require(
                units <= Long.MAX_VALUE - issued,
                "total-overflow",
                "All issues together would exceed " + definition.quantity(Long.MAX_VALUE) + ".");
        requireNow(
                definition.cap() == 0 || outstanding + units <= definition.cap(),
                "cap-exceeded",
                definition.quantity(outstanding) + " are outstanding, and the cap is "
                        + definition.quantity(definition.cap()) + ".");
        credit(recipient, lastDay, units);
        issued += units;
        outstanding += units;
    }

    /** Notes that debited units were redeemed or revoked, which makes room under the cap. */
    void destroy(long units) {
        outstanding -= units;
    }

    /** R-A18: the guardian hands over like the issuer. */
    void handOver(Party sender, Party successor) {
        if (!sender.equals(guardian)) {
            requireIssuer(sender);
        }
        issuer = successor;
    }

    /** R-A18: the issuer names the first guardian, and only a guardian names the next. */
    void appoint(Party sender, Party successor) {
        if (guardian == null) {
            requireIssuer(sender);
        } else {
            requireNow(
                    sender.equals(guardian), "not-guardian", "This account is not the guardian of " + symbol() + ".");
        }
        guardian = successor.key().equals(Id.ZERO) ? null : successor;
    }

    private void requireValid(Day lastDay) {
        require(
                !lastDay.isBefore(today),
                "last-day-passed",
                "The expiry date " + lastDay + " has passed. The day of " + symbol() + " is " + today + ".");
    }

    private String symbol() {
        return definition.symbol();
    }

    /** Checks what an earlier proposal could change. */
    private void requireNow(boolean holds, String code, String message) {
        require(holds || !isNext, code, message);
    }

    private static void require(boolean holds, String code, String message) {
        if (!holds) {
            throw new JointException(code, message);
        }
    }
}
