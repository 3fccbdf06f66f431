package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.OutsideIssuer;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Keys that no wallet service has. They pay each other in coins and points, so only the blocks tell of it. */
final class Traders {

    static final List<PrivateKey> SIGNERS = IntStream.rangeClosed(1, 4)
            .mapToObj(number -> PrivateKey.of(Sha256.hash(new byte[] {(byte) number})))
            .toList();
    static final List<PublicKey> KEYS =
            SIGNERS.stream().map(PrivateKey::publicKey).toList();

    private static final long DAY_MILLIS = 86_400_000;

    final OutsideIssuer issuer;
    private final FakeChain chain;
    private long salt;

    /** Gives each key the reward of a block. */
    Traders(FakeChain chain) {
        this.chain = chain;
        this.issuer = new OutsideIssuer(chain);
        for (PublicKey key : KEYS) {
            chain.setMiner(key);
            chain.mine();
        }
        chain.setMiner(PublicKey.ZERO);
    }

    void pay(int from, int to, long mon, long fee, String memo) {
        chain.submit(List.of(TransferBody.of(
                        Genesis.networkId(chain.network()),
                        KEYS.get(from),
                        chain.nextNonce(KEYS.get(from)),
                        KEYS.get(to),
                        Amount.ofMon(mon))
                .withFee(Amount.ofMon(fee))
                .withMemo(memo)
                .sign(SIGNERS.get(from), chain.network(), new byte[32])));
        chain.mine();
    }

    /** Terms that last until a second before the end of today. */
    HoldTerms terms(int payer, int payee, Leg held, Leg price) {
        long deadline = chain.timeMillis() - chain.timeMillis() % DAY_MILLIS + DAY_MILLIS - 1_000;
        return new HoldTerms(KEYS.get(payer), KEYS.get(payee), held, price, deadline, salt++, "booking");
    }

    /** Mines operations, unless the ledger refuses them. */
    void attempt(PublicKey sender, AssetOperation... operations) {
        chain.submit(List.of(
                AssetBody.of(Genesis.networkId(chain.network()), sender, chain.nextNonce(sender), List.of(operations))
                        .withFee(Amount.ofMon(3))
                        .sign(SIGNERS.get(KEYS.indexOf(sender)), chain.network(), new byte[32])));
        chain.mine();
        chain.loseMempool();
    }

    /** One operation of any kind. */
    void playAny(Random random) {
        int from = random.nextInt(KEYS.size());
        int to = (from + random.nextInt(1, KEYS.size())) % KEYS.size();
        PublicKey sender = KEYS.get(from);
        Day day = random.nextInt(3) == 0 ? Day.NEVER : issuer.day(0);
        AssetId asset = issuer.asset();
        Leg points = new Leg(asset, day, random.nextInt(2, 20));
        Leg coins = Leg.ofCoins(random.nextInt(2, 500));
        switch (random.nextInt(9)) {
            case 0 ->
                pay(from, random.nextInt(KEYS.size()), coins.amount(), random.nextInt(3), "order " + random.nextInt(3));
            case 1 ->
                issuer.carryOut(KEYS.stream()
                        .map(key -> new AssetOperation.Issue(asset, key, day, 50, ""))
                        .toArray(AssetOperation[]::new));
            case 2 -> attempt(sender, new AssetOperation.Send(asset, KEYS.get(to), day, points.amount(), "gift"));
            case 3 ->
                attempt(
                        sender,
                        new AssetOperation.Redeem(asset, KEYS.get(to), day, points.amount(), "4711 part 1 of 300"));
            case 4 ->
                attempt(
                        sender,
                        new HoldOperation.Place(terms(from, to, random.nextBoolean() ? coins : points, Leg.NONE)));
            case 5 -> attempt(sender, new HoldOperation.Place(terms(from, to, coins, points)));
            case 6 -> {
                issuer.refusalsOf(new AssetOperation.Reclaim(asset, sender, KEYS.get(to), day, points.amount(), ""));
                chain.mine();
                chain.loseMempool();
            }
            default -> endAnyHold(random);
        }
    }

    private void endAnyHold(Random random) {
        List<HoldTerms> holds = chain.holds().stream().sorted().toList();
        if (holds.isEmpty()) {
            return;
        }
        HoldTerms hold = holds.get(random.nextInt(holds.size()));
        long amount = hold.hasPrice() || random.nextBoolean() ? hold.held().amount() : 1;
        boolean isReleased = hold.isLateAt(chain.timeMillis()) || random.nextInt(4) == 0;
        attempt(hold.payee(), isReleased ? new HoldOperation.Release(hold) : new HoldOperation.Take(hold, amount));
    }
}
