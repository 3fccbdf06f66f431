package dev.rensa.protocol.execution;

import dev.rensa.protocol.execution.AssetModel.Asset;
import dev.rensa.protocol.execution.AssetModel.Hold;
import dev.rensa.protocol.execution.AssetModel.Order;
import dev.rensa.protocol.execution.AssetModel.Pocket;
import dev.rensa.protocol.execution.AssetModel.Side;
import dev.rensa.protocol.execution.AssetModel.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Draws transactions that place and end holds, and that freeze their parties. Many are just beyond a limit. */
record RandomHolds(RandomOrders draw) {
    static final List<String> KINDS = List.of("hold", "take", "release");

    private static final long MONTH = AssetModel.MONTH_MILLIS;

    Order next(AssetModel model) {
        boolean isNew = model.holds.isEmpty() || draw.oneIn(2);
        Hold hold = isNew ? newHold(model) : draw.oneOf(model.holds.keySet());
        List<Asset> assets = Stream.of(hold.held().asset(), hold.price().asset())
                .filter(model.issuers::containsKey)
                .toList();
        List<Step> steps = new ArrayList<>();
        int sender;
        if (!isNew && !assets.isEmpty() && draw.oneIn(3)) {
            Asset asset = draw.oneOf(assets);
            sender = draw.oneIn(6) ? draw.account() : model.issuers.get(asset);
            int party = draw.oneIn(2) ? hold.payer() : hold.payee();
            String kind = model.is("frozen", party, asset) ? "unfreeze" : "freeze";
            steps.add(draw.oneIn(3) ? step("release", hold) : new Step(kind, asset, party, 0, 0, 0, List.of()));
        } else {
            String kind = draw.oneIn(8) ? draw.oneOf(KINDS) : isNew ? "hold" : draw.oneIn(3) ? "release" : "take";
            sender = draw.oneIn(6) ? draw.account() : kind.equals("hold") ? hold.payer() : hold.payee();
            steps.add(step(kind, hold));
        }
        if (draw.oneIn(6)) {
            steps.add(step(draw.oneOf(KINDS), hold));
        }
        return new Order(
                draw.oneIn(40) ? 3 : 4, sender, model.nonces.getOrDefault(sender, 0L), draw.oneIn(8) ? 1 : 0, steps);
    }

    private Step step(String kind, Hold hold) {
        long held = hold.held().amount();
        boolean isWhole = hold.price().amount() > 0 || draw.oneIn(3);
        return new Step(kind, hold, isWhole ? held : draw.random().nextLong(held) + 1);
    }

    private Hold newHold(AssetModel model) {
        Pocket held = pocket(model);
        Pocket price = pocket(model);
        int payer = held.holder();
        int payee = price.holder() == payer || draw.oneIn(5)
                ? (payer + draw.random().nextInt(1, RandomOrders.ACCOUNTS)) % RandomOrders.ACCOUNTS
                : price.holder();
        Pocket expiring = draw.oneIn(2) ? held : price;
        long deadline = expiring.lastDay() != AssetModel.NEVER && draw.oneIn(3)
                ? (expiring.lastDay() + 1) * 86_400_000
                        - expiring.asset().offsetMinutes() * 60_000L
                        - draw.oneOf(List.of(0, 1, 1))
                : model.nowMillis + draw.oneOf(List.of(-1L, 0L, 2L, 5L, 30L, MONTH / 10, MONTH, MONTH, MONTH + 1));
        return new Hold(payer, payee, side(held, model), draw.oneIn(3) ? Side.FREE : side(price, model), deadline);
    }

    /** A lot, or without an asset the coins of an account. */
    private Pocket pocket(AssetModel model) {
        if (draw.oneIn(40)) {
            return new Pocket(draw.account(), draw.newAsset(), AssetModel.NEVER);
        }
        List<Pocket> lots = model.live.keySet().stream()
                .filter(lot -> lot.asset().transferable() || draw.oneIn(4))
                .toList();
        return lots.isEmpty() || draw.oneIn(3)
                ? new Pocket(draw.oneOf(model.coins.keySet()), null, AssetModel.NEVER)
                : draw.oneOf(lots);
    }

    private Side side(Pocket pocket, AssetModel model) {
        long has = pocket.asset() == null
                ? Math.min(model.coins.get(pocket.holder()), AssetModel.COIN / 10)
                : model.live.containsKey(pocket) ? model.live.get(pocket).longValueExact() : 0;
        long amount =
                draw.oneIn(4) ? has + draw.random().nextInt(2) : draw.random().nextLong(has / 2 + 1);
        return new Side(pocket.asset(), pocket.lastDay(), Math.max(1, amount));
    }
}
