package dev.rensa.wallet.store.record;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.store.JdbcLeaseStore;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.Marks;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.step.StepKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Transfers and steps that are the same in each run. */
final class SampleTransfers {
    static final BlockHash NETWORK = BlockHash.fromHex("aa".repeat(32));
    static final WalletId TILL = new WalletId("till");
    static final ReplicaId REPLICA = new ReplicaId("replica");
    static final PublicKey SHOP = PublicKey.fromHex("22".repeat(32));
    static final AssetDefinition POINT = OutsideIssuer.definition(SHOP, "POINT");

    private static final PrivateKey KEY = PrivateKey.of(HexFormat.of().parseHex("11".repeat(32)));

    private SampleTransfers() {}

    /** Adds the wallet and the replica that the transfers need. */
    static WalletDatabase open(TestDatabase home) {
        WalletDatabase database = home.open();
        database.update("INSERT INTO wallet (id, label, created_at) VALUES ('till', 'till', 1)");
        new JdbcLeaseStore(database).join(REPLICA, Duration.ofMinutes(10));
        return database;
    }

    static List<AssetOperation> operations(String memo) {
        return List.of(
                new Issue(POINT.id(), SHOP, Day.NEVER, 5, memo),
                new Issue(POINT.id(), KEY.publicKey(), Day.NEVER, 6, "further"));
    }

    /** The two kinds also differ in the forms of the request's hash and of the mark. */
    static Transfer requested(int number, boolean ofAssets, String memo) {
        TransferId id = new TransferId("%032x".formatted(number));
        String key = "key " + number;
        Order assets = new Order.Assets(
                OperationList.of(Map.of(POINT.id(), POINT), operations("first"), 9_000), Amount.ofMon(1), memo);
        Order coins = new Order.Coins(SHOP, Amount.ofMon(500), Amount.ofMon(1), 300, memo, 9_000);
        return new Transfer(
                id,
                new Transfer.Payer(NETWORK, TILL, 0, KEY.publicKey()),
                ofAssets
                        ? new Transfer.Request(Transfer.ASSETS, assets, key, "text", Marks.ofLine(TILL, key, 1), 1_000)
                        : new Transfer.Request(
                                Transfer.PAYMENT, coins, key, "cd".repeat(32), Marks.of(TILL, key, id), 1_000),
                new Transfer.Status(TransferState.REQUESTED, 0, 1_000, null, 0),
                new Transfer.Signing(null, null, List.of()),
                null);
    }

    /** Passes every state, and changes the nonce, the transaction and the block after steps that name them. */
    static List<Transition> life(Transfer requested, long nonce) {
        List<Transition> steps = new ArrayList<>(List.of(new Transition(requested, "client", "accepted", null)));
        Transaction first = sign(requested, nonce + 1, 1);
        Transaction raised = sign(requested, nonce + 1, 2);
        add(steps, it -> it.reserved(nonce, 1_000), "assigned nonce " + nonce);
        add(steps, it -> it.released(2_000), "released its nonce");
        add(steps, it -> it.reserved(nonce + 1, 2_000), "assigned nonce " + (nonce + 1));
        add(steps, it -> it.signed(first, 2_000), "signed as " + first.id().toHex());
        add(steps, it -> it.submitted(1_500), "accepted by 1 node");
        add(steps, it -> it.signed(raised, 3_000), "signed as " + raised.id().toHex());
        add(steps, it -> it.submitted(3_000), "accepted by 2 nodes");
        mine(steps, raised, 7);
        add(steps, it -> it.submitted(5_000), "accepted by 3 nodes");
        mine(steps, raised, 8);
        mine(steps, raised, 9);
        add(steps, it -> it.settled(5_000), "1 confirmation");
        for (TransferState end : List.of(TransferState.FAILED, TransferState.REPLACED, TransferState.EXPIRED)) {
            add(steps, it -> it.ended(end, "code", "detail", 6_000), "終了");
        }
        mine(steps, first, 10);
        add(steps, it -> it.settled(7_000), "6 confirmations");
        return steps;
    }

    static List<TransferEvent> history(List<Transition> steps) {
        return steps.stream()
                .map(step -> new TransferEvent(
                        step.after().id(),
                        step.after().version(),
                        step.after().status().updatedAtMillis(),
                        step.after().state(),
                        step.actor(),
                        step.cause()))
                .toList();
    }

    private static void mine(List<Transition> steps, Transaction mined, long height) {
        BlockHash block = BlockHash.fromHex("%064x".formatted(height));
        add(steps, it -> it.mined(mined, height, block, 4_000), StepKind.minedIn(height, block));
    }

    private static void add(List<Transition> steps, UnaryOperator<Transfer> step, String cause) {
        Transfer before = steps.getLast().after();
        Transfer after = step.apply(before).withFormer(List.of());
        steps.add(new Transition(
                after, Transition.WALLET, cause, null, null, before.signing().equals(after.signing()), false));
    }

    private static Transaction sign(Transfer transfer, long nonce, long fee) {
        return transfer.order() instanceof Order.Assets assets
                ? AssetBody.of(
                                Genesis.networkId(NETWORK),
                                KEY.publicKey(),
                                nonce,
                                assets.operations().requested())
                        .withFee(Amount.ofMon(fee))
                        .sign(KEY, NETWORK, new byte[32])
                : transfer.order()
                        .withFee(Amount.ofMon(fee))
                        .toBody(Genesis.networkId(NETWORK), KEY.publicKey(), nonce)
                        .sign(KEY, NETWORK, new byte[32]);
    }
}
