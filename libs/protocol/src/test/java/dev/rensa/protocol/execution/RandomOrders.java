package dev.rensa.protocol.execution;

import dev.rensa.protocol.execution.AssetModel.Asset;
import dev.rensa.protocol.execution.AssetModel.Order;
import dev.rensa.protocol.execution.AssetModel.Pocket;
import dev.rensa.protocol.execution.AssetModel.Step;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;

/** Draws transactions that are mostly valid, and otherwise just beyond a limit. */
record RandomOrders(Random random) {
    static final int ACCOUNTS = 6;
    static final List<String> KINDS = List.of(
            "define",
            "issue",
            "transfer",
            "redeem",
            "admit",
            "freeze",
            "unfreeze",
            "reclaim",
            "hand-over",
            "clear",
            "certify",
            "refund",
            "revoke",
            "appoint");

    private static final long DAY_MILLIS = 86_400_000;
    private static final List<Integer> OFFSETS = List.of(0, 540, -720, 840, -210);

    /** The next block's time: often the last or the first millisecond of a day, sometimes years later. */
    long timeAfter(long nowMillis) {
        long offsetMillis = oneOf(OFFSETS) * 60_000L;
        long midnight = ((nowMillis + offsetMillis) / DAY_MILLIS + 1) * DAY_MILLIS - offsetMillis;
        return switch (random.nextInt(60)) {
            case 0, 1 -> Math.max(nowMillis + 1, midnight - 1);
            case 2, 3 -> midnight;
            case 4 -> nowMillis + random.nextLong(1, oneOf(List.of(3, 40, 1_100)) * DAY_MILLIS);
            default -> nowMillis + 1;
        };
    }

    Order next(AssetModel model) {
        Asset asset = model.issuers.isEmpty() || oneIn(15) ? newAsset() : oneOf(model.issuers.keySet());
        boolean isNew = !model.issuers.containsKey(asset);
        Pocket lot = pocketOf(asset, model.live.keySet(), model);
        boolean isGuardian = model.guardians.containsKey(asset) && oneIn(12);
        int sender = isGuardian
                ? model.guardians.get(asset)
                : oneIn(8)
                        ? account()
                        : oneIn(3) && !isNew ? lot.holder() : model.issuers.getOrDefault(asset, asset.creator());
        List<Step> steps = new ArrayList<>();
        if (isNew && !oneIn(6)) {
            steps.add(new Step("define", asset, 0, 0, 0, 0, List.of()));
        }
        for (int left = oneOf(List.of(0, 1, 1, 1, 1, 2, 3)); left > 0; left--) {
            boolean isHolder = sender == lot.holder() && !oneIn(3);
            String kind = isGuardian && !oneIn(3)
                    ? oneOf(List.of("hand-over", "appoint"))
                    : isHolder
                            ? oneOf(List.of("transfer", "redeem"))
                            : oneIn(2)
                                    ? oneOf(KINDS)
                                    : oneOf(List.of("issue", "issue", "issue", "admit", "refund", "revoke", "reclaim"));
            steps.add(step(
                    kind,
                    oneIn(10) && !isNew ? pocketOf(oneOf(model.issuers.keySet()), model.live.keySet(), model) : lot,
                    model));
        }
        long nonce = model.nonces.getOrDefault(sender, 0L) + (oneIn(20) ? oneOf(List.of(-1, 1)) : 0);
        long fee = isNew || oneIn(10) ? AssetModel.COIN - (oneIn(6) ? 1 : 0) : 0;
        return new Order(oneIn(25) ? random.nextInt(1, 4) : 4, sender, Math.max(0, nonce), fee, steps);
    }

    private Step step(String kind, Pocket lot, AssetModel model) {
        Asset asset = lot.asset();
        long today = model.today(asset);
        Pocket named = kind.equals("clear") || oneIn(10) ? pocketOf(asset, model.expired.keySet(), model) : lot;
        long day = switch (kind) {
            case "issue", "refund" ->
                oneIn(6) ? AssetModel.NEVER : today + oneOf(List.of(-1, 0, 0, 1, 2, 31, 400, 7_305, 7_306));
            case "certify" -> today - oneOf(List.of(0, 1, 1, 2, 33, 1_025));
            default -> named.lastDay();
        };
        long held = model.live.getOrDefault(named, BigInteger.ONE).longValueExact();
        long redeemed = model.totals(asset, AssetModel.NEVER).get(1).longValueExact();
        long amount = switch (kind) {
            case "issue" -> issueOf(asset, model);
            case "refund" -> oneIn(2) ? Math.min(redeemed, issueOf(asset, model)) : redeemed + random.nextInt(2);
            default -> oneIn(2) ? random.nextLong(held) + 1 : held + random.nextInt(2);
        };
        int recipient = kind.equals("appoint") && oneIn(6) ? AssetModel.NOBODY : account();
        List<BigInteger> totals = new ArrayList<>(model.totals(asset, day));
        if (oneIn(3)) {
            int wrong = random.nextInt(totals.size());
            totals.set(wrong, totals.get(wrong).flipBit(0));
        }
        return new Step(
                kind, asset, oneIn(3) ? account() : named.holder(), recipient, day, Math.max(1, amount), totals);
    }

    private long issueOf(Asset asset, AssetModel model) {
        if (!oneIn(6)) {
            return random.nextInt(1, 300);
        }
        long room = asset.cap() == 0
                ? Long.MAX_VALUE - model.credited(asset).longValueExact()
                : asset.cap() - model.outstanding(asset).longValueExact();
        return room + (asset.cap() == 0 && !oneIn(4) ? 1 : random.nextInt(2));
    }

    private Pocket pocketOf(Asset asset, Collection<Pocket> pockets, AssetModel model) {
        List<Pocket> own =
                pockets.stream().filter(pocket -> pocket.asset().equals(asset)).toList();
        return own.isEmpty() ? new Pocket(account(), asset, model.today(asset) - random.nextInt(2)) : oneOf(own);
    }

    Asset newAsset() {
        return new Asset(
                random.nextInt(3),
                oneOf(List.of("POINT", "GIFT", "A1", "B2", "MON", "RNS")),
                oneOf(OFFSETS),
                oneIn(2) ? 0 : 1_000,
                !oneIn(3),
                oneIn(3),
                !oneIn(3));
    }

    int account() {
        return random.nextInt(ACCOUNTS);
    }

    boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    <T> T oneOf(Collection<T> all) {
        return List.copyOf(all).get(random.nextInt(all.size()));
    }
}
