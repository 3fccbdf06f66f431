package dev.rensa.protocol.execution;

import java.math.BigInteger;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rules of docs/internals/protocol-assets.md and protocol-holds.md, written again with maps and big integers. It uses
 * no class of the protocol. Unlike the real state, it searches for expired lots whenever time passes, and adds up a journal for its
 * totals.
 */
final class AssetModel {
    static final long NEVER = Long.MAX_VALUE;
    static final long COIN = 100_000_000;
    static final long MONTH_MILLIS = 31 * 86_400_000L;
    static final String OK = "ok";

    /** The recipient of an appointment that leaves no guardian. */
    static final int NOBODY = -1;

    record Asset(
            int creator,
            String symbol,
            int offsetMinutes,
            long cap,
            boolean transferable,
            boolean membersOnly,
            boolean controllable) {}

    /** An operation uses the fields of its kind. */
    record Step(
            String kind,
            Asset asset,
            int holder,
            int recipient,
            long day,
            long amount,
            List<BigInteger> totals,
            Hold hold) {

        Step(String kind, Asset asset, int holder, int recipient, long day, long amount, List<BigInteger> totals) {
            this(kind, asset, holder, recipient, day, amount, totals, null);
        }

        Step(String kind, Hold hold, long amount) {
            this(kind, hold.held().asset(), 0, 0, 0, amount, List.of(), hold);
        }

        long coinsSpent() {
            Side paid = kind.equals("hold") ? hold.held() : kind.equals("take") ? hold.price() : Side.FREE;
            return paid.asset() == null ? paid.amount() : 0;
        }
    }

    /** One side of a hold. Coins have no asset. */
    record Side(Asset asset, long day, long amount) {
        static final Side FREE = new Side(null, NEVER, 0);
    }

    record Hold(int payer, int payee, Side held, Side price, long deadline) {}

    record Order(int rules, int sender, long nonce, long fee, List<Step> steps) {}

    record Pocket(int holder, Asset asset, long lastDay) {}

    private record Mark(String what, int account, Asset asset) {}

    private record Line(Asset asset, long day, String what, BigInteger amount) {}

    final Map<Integer, Long> coins = new HashMap<>();
    final Map<Integer, Long> nonces = new HashMap<>();
    final Map<Asset, Integer> issuers = new LinkedHashMap<>();
    final Map<Asset, Integer> guardians = new HashMap<>();
    final Map<Pocket, BigInteger> live = new LinkedHashMap<>();
    final Map<Pocket, BigInteger> expired = new LinkedHashMap<>();

    /** The open holds, and whether their points have expired. */
    final Map<Hold, Boolean> holds = new LinkedHashMap<>();

    private final Set<Integer> known = new HashSet<>();
    private final Set<Mark> marks = new HashSet<>();
    private final List<Line> journal = new ArrayList<>();
    long nowMillis;

    AssetModel copy() {
        AssetModel copy = new AssetModel();
        copy.coins.putAll(coins);
        copy.nonces.putAll(nonces);
        copy.issuers.putAll(issuers);
        copy.guardians.putAll(guardians);
        copy.live.putAll(live);
        copy.expired.putAll(expired);
        copy.holds.putAll(holds);
        copy.known.addAll(known);
        copy.marks.addAll(marks);
        copy.journal.addAll(journal);
        copy.nowMillis = nowMillis;
        return copy;
    }

    void fund(int account, long mon) {
        coins.put(account, mon);
        known.add(account);
    }

    long today(Asset asset) {
        return dayAt(nowMillis, asset);
    }

    private static long dayAt(long timeMillis, Asset asset) {
        return Instant.ofEpochMilli(timeMillis)
                .atOffset(ZoneOffset.ofTotalSeconds(asset.offsetMinutes() * 60))
                .toLocalDate()
                .toEpochDay();
    }

    void moveTo(long timeMillis) {
        nowMillis = timeMillis;
        for (Pocket pocket : List.copyOf(live.keySet())) {
            if (pocket.lastDay() < today(pocket.asset())) {
                BigInteger rest = live.remove(pocket);
                expired.put(pocket, rest);
                journal.add(new Line(pocket.asset(), pocket.lastDay(), "expired", rest));
            }
        }
        for (Map.Entry<Hold, Boolean> hold : holds.entrySet()) {
            Side held = hold.getKey().held();
            if (!hold.getValue() && held.asset() != null && held.day() < today(held.asset())) {
                hold.setValue(true);
                journal.add(new Line(held.asset(), held.day(), "expired", BigInteger.valueOf(held.amount())));
            }
        }
    }

    /** Issued, redeemed, expired and outstanding, as far as they have happened up to the end of a day. */
    List<BigInteger> totals(Asset asset, long day) {
        BigInteger issued = sum(asset, day, "issued").subtract(sum(asset, day, "revoked"));
        BigInteger redeemed = sum(asset, day, "redeemed").subtract(sum(asset, day, "refunded"));
        BigInteger lapsed = sum(asset, day, "expired");
        return List.of(issued, redeemed, lapsed, issued.subtract(redeemed).subtract(lapsed));
    }

    /** All issues and refunds. */
    BigInteger credited(Asset asset) {
        return sum(asset, NEVER, "issued").add(sum(asset, NEVER, "refunded"));
    }

    BigInteger sum(Asset asset, long day, String what) {
        return journal.stream()
                .filter(line -> line.day() <= day
                        && line.what().equals(what)
                        && line.asset().equals(asset))
                .map(Line::amount)
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    BigInteger outstanding(Asset asset) {
        long held = holds.keySet().stream()
                .filter(hold -> asset.equals(hold.held().asset()) && !holds.get(hold))
                .mapToLong(hold -> hold.held().amount())
                .sum();
        return live.entrySet().stream()
                .filter(lot -> lot.getKey().asset().equals(asset))
                .map(Map.Entry::getValue)
                .reduce(BigInteger.valueOf(held), BigInteger::add);
    }

    /** Returns {@link #OK}, or a reason with the position of its operation. After a reason, discard this model. */
    String play(Order order) {
        int sender = order.sender();
        long next = nonces.getOrDefault(sender, 0L);
        long cost =
                order.fee() + order.steps().stream().mapToLong(Step::coinsSpent).sum();
        String reason = first(
                unless(order.rules() >= 2, "unknown-version"),
                unless(known.contains(sender), "unknown-sender"),
                unless(order.nonce() >= next, "nonce-too-low"),
                unless(order.nonce() <= next, "nonce-gap"),
                unless(cost <= coins.getOrDefault(sender, 0L), "insufficient-funds"));
        nonces.put(sender, next + 1);
        coins.merge(sender, -order.fee(), Long::sum);
        long definitions = 0;
        for (int i = 0; reason.equals(OK) && i < order.steps().size(); i++) {
            Step step = order.steps().get(i);
            definitions += step.kind().equals("define") ? 1 : 0;
            String own = first(
                    unless(order.fee() >= definitions * COIN, "fee-below-minimum"),
                    unless(
                            order.rules() >= 3
                                    || !Set.of("refund", "revoke", "appoint").contains(step.kind()),
                            "unknown-version"),
                    unless(order.rules() >= 4 || step.hold() == null, "unknown-version"),
                    step.hold() == null ? check(step, sender) : checkHold(step.kind(), step.hold(), sender));
            if (!own.equals(OK)) {
                reason = own + " " + i;
            } else if (step.hold() == null) {
                change(step, sender);
            } else {
                changeHold(step, step.hold());
            }
        }
        return reason;
    }

    private String check(Step step, int sender) {
        Asset asset = step.asset();
        if (step.kind().equals("define")) {
            boolean isTaken = Set.of("MON", "RNS").contains(asset.symbol())
                    || issuers.keySet().stream()
                            .anyMatch(other -> other.symbol().equals(asset.symbol()));
            return first(unless(asset.creator() == sender, "not-issuer"), unless(!isTaken, "symbol-taken"));
        }
        if (!issuers.containsKey(asset)) {
            return "unknown-asset";
        }
        String issuer = unless(issuers.get(asset) == sender, "not-issuer");
        boolean isGuardian = guardians.getOrDefault(asset, NOBODY) == sender;
        String control = unless(asset.controllable(), "not-controllable");
        String over = unless(step.day() < today(asset), "day-not-over");
        String alive = unless(step.day() >= today(asset), "last-day-passed");
        return switch (step.kind()) {
            case "issue" -> first(issuer, room(step), alive, receives(step));
            case "transfer" ->
                first(
                        unless(asset.transferable(), "not-transferable"),
                        unfrozen(sender, asset),
                        alive,
                        covers(sender, step),
                        receives(step));
            case "redeem" ->
                first(unfrozen(sender, asset), unfrozen(step.recipient(), asset), alive, covers(sender, step));
            case "reclaim" -> first(issuer, control, alive, covers(step.holder(), step), receives(step));
            case "refund" -> first(issuer, refundable(step), room(step), alive, receives(step));
            case "revoke" -> first(issuer, control, alive, covers(step.holder(), step));
            case "appoint" -> guardians.containsKey(asset) ? unless(isGuardian, "not-guardian") : issuer;
            case "hand-over" -> isGuardian ? OK : issuer;
            case "admit" -> issuer;
            case "freeze", "unfreeze" -> first(issuer, control);
            case "clear" -> over;
            default -> first(over, unless(step.totals().equals(totals(asset, step.day())), "wrong-totals"));
        };
    }

    private String checkHold(String kind, Hold hold, int sender) {
        String open = unless(holds.containsKey(hold), "unknown-hold");
        String inTime = unless(nowMillis <= hold.deadline(), "deadline-passed");
        String sides = first(
                canMove(hold.held(), hold.payer(), hold.payee(), hold.deadline()),
                canMove(hold.price(), hold.payee(), hold.payer(), hold.deadline()));
        Asset asset = hold.held().asset();
        boolean frozePayer = issuers.getOrDefault(asset, NOBODY) == sender && is("frozen", hold.payer(), asset);
        return switch (kind) {
            case "hold" ->
                first(
                        unless(sender == hold.payer(), "invalid-hold"),
                        unless(hold.deadline() <= nowMillis + MONTH_MILLIS, "deadline-too-far"),
                        inTime,
                        unless(!holds.containsKey(hold), "hold-exists"),
                        sides,
                        covers(sender, hold.held()));
            case "take" ->
                first(open, unless(sender == hold.payee(), "not-payee"), inTime, sides, covers(sender, hold.price()));
            default ->
                first(
                        open,
                        unless(sender == hold.payee() || nowMillis > hold.deadline() || frozePayer, "hold-not-late"));
        };
    }

    private String canMove(Side side, int from, int to, long deadline) {
        Asset asset = side.asset();
        return asset == null
                ? OK
                : first(
                        unless(issuers.containsKey(asset), "unknown-asset"),
                        unless(dayAt(deadline, asset) <= side.day(), "deadline-too-far"),
                        unless(asset.transferable(), "not-transferable"),
                        unfrozen(from, asset),
                        unfrozen(to, asset),
                        unless(!asset.membersOnly() || is("member", to, asset), "not-member"));
    }

    private String covers(int holder, Side side) {
        BigInteger has = live.getOrDefault(new Pocket(holder, side.asset(), side.day()), BigInteger.ZERO);
        return unless(side.asset() == null || has.longValueExact() >= side.amount(), "insufficient-lot");
    }

    private void changeHold(Step step, Hold hold) {
        if (step.kind().equals("hold")) {
            holds.put(hold, false);
            known.add(hold.payee());
            add(hold.payer(), hold.held(), -hold.held().amount());
            return;
        }
        holds.remove(hold);
        long taken = step.kind().equals("take") ? step.amount() : 0;
        long paid = step.kind().equals("take") ? hold.price().amount() : 0;
        add(hold.payee(), hold.price(), -paid);
        add(hold.payer(), hold.price(), paid);
        add(hold.payee(), hold.held(), taken);
        add(hold.payer(), hold.held(), hold.held().amount() - taken);
    }

    private void add(int account, Side side, long amount) {
        if (side.asset() == null) {
            coins.merge(account, amount, Long::sum);
            return;
        }
        Pocket pocket = new Pocket(account, side.asset(), side.day());
        Map<Pocket, BigInteger> lots = side.day() < today(side.asset()) ? expired : live;
        lots.merge(pocket, BigInteger.valueOf(amount), BigInteger::add);
        lots.remove(pocket, BigInteger.ZERO);
    }

    private String refundable(Step step) {
        return unless(step.amount() <= totals(step.asset(), NEVER).get(1).longValueExact(), "refund-too-large");
    }

    private String room(Step step) {
        Asset asset = step.asset();
        BigInteger amount = BigInteger.valueOf(step.amount());
        return first(
                unless(step.day() == NEVER || step.day() <= today(asset) + 7_305, "last-day-too-far"),
                unless(credited(asset).add(amount).bitLength() <= 63, "total-overflow"),
                unless(
                        asset.cap() == 0
                                || outstanding(asset).add(amount).compareTo(BigInteger.valueOf(asset.cap())) <= 0,
                        "cap-exceeded"));
    }

    private String covers(int holder, Step step) {
        return covers(holder, new Side(step.asset(), step.day(), step.amount()));
    }

    private String receives(Step step) {
        return first(
                unfrozen(step.recipient(), step.asset()),
                unless(!step.asset().membersOnly() || is("member", step.recipient(), step.asset()), "not-member"));
    }

    private String unfrozen(int account, Asset asset) {
        return unless(!is("frozen", account, asset), "account-frozen");
    }

    boolean is(String what, int account, Asset asset) {
        return marks.contains(new Mark(what, account, asset));
    }

    private void change(Step step, int sender) {
        Asset asset = step.asset();
        BigInteger amount = BigInteger.valueOf(step.amount());
        switch (step.kind()) {
            case "define" -> issuers.put(asset, sender);
            case "issue", "refund" -> {
                add(step.recipient(), step, amount);
                journal.add(new Line(asset, today(asset), step.kind().equals("issue") ? "issued" : "refunded", amount));
            }
            case "revoke" -> {
                add(step.holder(), step, amount.negate());
                journal.add(new Line(asset, today(asset), "revoked", amount));
            }
            case "appoint" -> {
                guardians.put(asset, step.recipient());
                guardians.remove(asset, NOBODY);
                known.add(step.recipient());
            }
            case "transfer", "reclaim" -> {
                add(step.kind().equals("transfer") ? sender : step.holder(), step, amount.negate());
                add(step.recipient(), step, amount);
            }
            case "redeem" -> {
                add(sender, step, amount.negate());
                journal.add(new Line(asset, today(asset), "redeemed", amount));
            }
            case "admit" -> marks.add(new Mark("member", step.holder(), asset));
            case "freeze" -> marks.add(new Mark("frozen", step.holder(), asset));
            case "unfreeze" -> marks.remove(new Mark("frozen", step.holder(), asset));
            case "hand-over" -> {
                issuers.put(asset, step.recipient());
                known.add(step.recipient());
            }
            case "clear" -> expired.remove(new Pocket(step.holder(), asset, step.day()));
            default -> {}
        }
    }

    private void add(int holder, Step step, BigInteger amount) {
        Pocket pocket = new Pocket(holder, step.asset(), step.day());
        live.merge(pocket, amount, BigInteger::add);
        live.remove(pocket, BigInteger.ZERO);
        known.add(holder);
    }

    private static String unless(boolean holds, String reason) {
        return holds ? OK : reason;
    }

    private static String first(String... reasons) {
        return Stream.of(reasons)
                .filter(reason -> !reason.equals(OK))
                .findFirst()
                .orElse(OK);
    }
}
