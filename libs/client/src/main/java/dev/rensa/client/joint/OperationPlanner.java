package dev.rensa.client.joint;

import dev.rensa.client.error.JointException;
import dev.rensa.client.joint.Step.Kind;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.Operation;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Turns requested operations into those of the ledger, and refuses what the ledger would refuse. For example, a transfer
 * of 50 POINT becomes one step for each lot that it takes from.
 */
final class OperationPlanner {

    private static final int MAX_STEPS = 100;

    /**
     * What a request says about an existing asset.
     *
     * @param units empty for everything that the holder has
     * @param lastDay empty for the lots that expire first
     */
    private record Request(
            Kind kind,
            AssetBook book,
            Optional<Party> namedHolder,
            Optional<Party> namedRecipient,
            Optional<Long> units,
            Optional<Day> lastDay,
            String memo) {

        Party holder() {
            return namedHolder.orElseThrow(() -> new IllegalArgumentException("this operation needs a holder"));
        }

        Party recipient() {
            return namedRecipient.orElseThrow(() -> new IllegalArgumentException("this operation needs a recipient"));
        }

        long namedUnits() {
            return units.orElseThrow(() -> new IllegalArgumentException("this operation needs an amount"));
        }

        Day namedDay() {
            return lastDay.orElseThrow(() -> new IllegalArgumentException("an issue needs its last day, or never"));
        }
    }

    private final LedgerView ledger;
    private final Party sender;
    private final List<Step> steps = new ArrayList<>();

    private OperationPlanner(LedgerView ledger) {
        this.ledger = ledger;
        this.sender = ledger.sender();
    }

    static List<Step> plan(LedgerView ledger, List<Operation> operations) {
        OperationPlanner planner = new OperationPlanner(ledger);
        for (Operation operation : operations) {
            planner.add(operation.json());
            if (planner.steps.size() > MAX_STEPS) {
                throw new IllegalArgumentException("a proposal has at most " + MAX_STEPS
                        + " operations, and each lot needs one: propose a smaller amount");
            }
        }
        return planner.steps;
    }

    private void add(JsonObject json) {
        Kind kind = Kind.parse(json.text("kind"));
        String memo = json.findText("memo").orElse("");
        if (kind == Kind.DEFINE) {
            if (json.has("validity")) {
                throw new IllegalArgumentException(
                        "a joint issuer has no default validity: give each issue its last day");
            }
            Definition definition = Definition.of(json.object("definition"), sender);
            ledger.define(definition);
            steps.add(new Step.Define(definition, memo));
            return;
        }
        AssetBook book = ledger.asset(json.text("asset"));
        add(new Request(
                kind,
                book,
                json.findText("holder").map(ledger::party),
                json.findText("recipient").map(ledger::party),
                json.findText("quantity").map(BigDecimal::new).map(book.definition()::units),
                json.findText("lastDay").map(Day::parse),
                memo));
    }

    private void add(Request request) {
        AssetBook book = request.book();
        switch (request.kind()) {
            case ISSUE -> {
                book.requireIssuer(sender);
                book.issue(request.recipient(), request.namedDay(), request.namedUnits());
                move(request, List.of(request.recipient()), request.namedDay(), request.namedUnits());
            }
            case TRANSFER -> {
                book.requireTransferable();
                book.requireUnfrozen(sender);
                spend(request, sender, List.of(request.recipient()))
                        .forEach((lastDay, units) -> book.credit(request.recipient(), lastDay, units));
            }
            case REDEEM -> {
                book.requireUnfrozen(sender);
                book.requireUnfrozen(request.recipient());
                spend(request, sender, List.of(request.recipient())).values().forEach(book::destroy);
            }
            case RECLAIM -> {
                book.requireIssuer(sender);
                book.requireControllable();
                spend(request, request.holder(), List.of(request.holder(), request.recipient()))
                        .forEach((lastDay, units) -> book.credit(request.recipient(), lastDay, units));
            }
            case REVOKE -> {
                book.requireIssuer(sender);
                book.requireControllable();
                spend(request, request.holder(), List.of(request.holder()))
                        .values()
                        .forEach(book::destroy);
            }
            case ADMIT -> {
                book.requireIssuer(sender);
                book.holding(request.holder()).isMember = true;
                decide(request, request.holder());
            }
            case FREEZE, UNFREEZE -> {
                book.requireIssuer(sender);
                book.requireControllable();
                book.holding(request.holder()).isFrozen = request.kind() == Kind.FREEZE;
                decide(request, request.holder());
            }
            case HAND_OVER -> {
                book.handOver(sender, request.recipient());
                decide(request, request.recipient());
            }
            case APPOINT -> {
                book.appoint(sender, request.recipient());
                decide(request, request.recipient());
            }
            case DEFINE, HOLD, TAKE, RELEASE ->
                throw new IllegalArgumentException("an operation on a hold needs a proposal of its own");
        }
    }

    /** Debits the lot that the request names, or else those that expire first. Returns the units by last day. */
    private Map<Day, Long> spend(Request request, Party holder, List<Party> parties) {
        Map<Day, Long> lots = request.lastDay().isPresent()
                ? Map.of(request.namedDay(), request.namedUnits())
                : firstLots(request, holder);
        lots.forEach((lastDay, units) -> {
            request.book().debit(holder, lastDay, units);
            move(request, parties, lastDay, units);
        });
        return lots;
    }

    private Map<Day, Long> firstLots(Request request, Party holder) {
        AssetBook book = request.book();
        Holding holding = book.holding(holder);
        Map<Day, Long> lots = holding.choose(request.units().orElseGet(holding::total), book.today(), 1);
        if (lots.isEmpty()) {
            throw new JointException(
                    "insufficient-funds",
                    holder + " has only " + book.definition().quantity(holding.total()) + "."
                            + (ledger.isNext()
                                    ? ""
                                    : " To spend what an earlier proposal brings, name the expiry date of that lot."));
        }
        return lots;
    }

    private void move(Request request, List<Party> parties, Day lastDay, long units) {
        steps.add(new Step.Movement(
                request.kind(), request.book().definition(), parties, lastDay, units, request.memo()));
    }

    private void decide(Request request, Party party) {
        steps.add(new Step.Decision(request.kind(), request.book().definition(), party, request.memo()));
    }
}
