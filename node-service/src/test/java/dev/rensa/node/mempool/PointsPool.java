package dev.rensa.node.mempool;

import dev.rensa.node.chain.ChainView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Certify;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.transaction.Transaction;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** A mempool under rules 2 whose ledger has the asset POINT. Hanako has 500 points and no coins. */
public final class PointsPool {

    public static final PublicKey CAFE = Offers.key("cafe");
    public static final PublicKey HANAKO = Offers.key("hanako");
    static final PublicKey TARO = Offers.key("taro");
    static final long DAY_MILLIS = 86_400_000;
    static final Day TODAY = new Day(20_000);
    static final long CAP = 100_000;
    static final AssetDefinition POINT = definition("POINT");

    final FakeChain chain;
    final RecordingListener listener = new RecordingListener();
    public final Mempool mempool;
    public long timeMillis = TODAY.number() * DAY_MILLIS;
    int rules = RulesVersion.ASSETS;

    public PointsPool() {
        this(MempoolLimits.DEFAULT, 4 << 20);
    }

    PointsPool(MempoolLimits limits, int maxBlockBytes) {
        chain = new FakeChain(0, maxBlockBytes);
        mempool = new Mempool(chain, this::nextBlock, limits, listener);
        chain.fund(CAFE, Amount.ofCoins(10).mon());
        mine(signed(body(CAFE, 0, new Define(POINT, ""), issue(HANAKO, 500), issue(TARO, 500))
                .withFee(Amount.ofCoins(1))));
    }

    static AssetDefinition definition(String symbol) {
        return new AssetDefinition(
                CAFE, symbol, "Points", 0, 0, CAP, Set.of(AssetFlag.TRANSFERABLE, AssetFlag.CONTROLLABLE));
    }

    static AssetOperation issue(PublicKey recipient, long amount) {
        return new Issue(POINT.id(), recipient, TODAY, amount, "");
    }

    static AssetOperation send(PublicKey recipient, long amount) {
        return new Send(POINT.id(), recipient, TODAY, amount, "");
    }

    public static AssetOperation redeem(long amount) {
        return new Redeem(POINT.id(), CAFE, TODAY, amount, "");
    }

    public static AssetOperation freeze(PublicKey account) {
        return new SetStanding(OperationKind.FREEZE, POINT.id(), account, "");
    }

    static AssetOperation certify() {
        return new Certify(POINT.id(), new Day(TODAY.number() - 1), AssetTotals.of(0, 0, 0), "");
    }

    static AssetOperation[] hundred(AssetOperation operation) {
        return Collections.nCopies(AssetBody.MAX_OPERATIONS, operation).toArray(AssetOperation[]::new);
    }

    /** The mempool never checks the signature. */
    public static Transaction signed(AssetBody body) {
        return body.withSignature(Signature.of(new byte[Signature.LENGTH], 0));
    }

    public ChainView chain() {
        return chain;
    }

    public AssetBody body(PublicKey sender, long nonce, AssetOperation... operations) {
        return AssetBody.of(chain.networkId(), sender, nonce, List.of(operations));
    }

    public Transaction free(PublicKey sender, long nonce, AssetOperation... operations) {
        return signed(body(sender, nonce, operations));
    }

    public Admission admit(Transaction transaction) {
        return mempool.admit(transaction, 0);
    }

    /** Offers a transaction that must become pending. */
    public Transaction pending(Transaction transaction) {
        Admission admission = admit(transaction);
        if (!(admission instanceof Admission.Pending)) {
            throw new AssertionError(admission);
        }
        return transaction;
    }

    /** Accounts that the ledger knows, with 1 point and 1,000 mon each. */
    List<PublicKey> holders(int count) {
        List<PublicKey> keys = IntStream.range(0, count)
                .mapToObj(i -> Offers.key("holder" + i))
                .toList();
        for (PublicKey key : keys) {
            chain.fund(key, 1_000);
            mine(free(CAFE, chain.account(CAFE).nextNonce(), issue(key, 1)));
        }
        return keys;
    }

    /** A hundred costly operations, of which one fails. */
    static AssetOperation[] failingAt(int position) {
        AssetOperation[] operations = hundred(certify());
        operations[position] = redeem(CAP);
        return operations;
    }

    public void mine(Transaction... transactions) {
        mempool.chainChanged(chain.execute(List.of(transactions), nextBlock()), 0);
    }

    List<Transaction> select() {
        return mempool.select(chain.genesis().maxBlockBytes());
    }

    private BlockContext nextBlock() {
        return new BlockContext(rules, timeMillis, "RNS");
    }
}
