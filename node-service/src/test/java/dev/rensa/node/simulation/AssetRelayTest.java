package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.mempool.Admission;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.ShortIds;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Transactions of version 2 between nodes. */
class AssetRelayTest {

    private static final PrivateKey CAFE = Money.account(0);
    private static final PrivateKey HANAKO = Money.account(1);
    private static final AssetDefinition POINT =
            new AssetDefinition(CAFE.publicKey(), "POINT", "Points", 0, 0, 0, Set.of(AssetFlag.CONTROLLABLE));
    private static final AssetOperation DEFINE = new Define(POINT, "");
    private static final AssetOperation ISSUE = new Issue(POINT.id(), HANAKO.publicKey(), Day.NEVER, 5, "");
    private static final AssetOperation REDEEM = new Redeem(POINT.id(), CAFE.publicKey(), Day.NEVER, 1, "");

    private World world = World.ofLargeBlocks(1);

    @Test
    void shouldBringAPayoutOfTheLargestTransactionsFromAFollowerIntoBlocks() {
        SimulatedNode follower = startWithFollower();
        AssetOperation line = new Issue(POINT.id(), HANAKO.publicKey(), Day.NEVER, 1, "x".repeat(256));
        int lines = AssetBody.MAX_OPERATIONS;

        submit(follower, sign(CAFE, 0, DEFINE));
        for (int nonce = 1; nonce <= 70; nonce++) {
            submit(follower, sign(CAFE, nonce, Collections.nCopies(lines, line).toArray(AssetOperation[]::new)));
        }

        world.await(
                "all are final",
                () -> follower.chain().account(CAFE.publicKey()).nextNonce() == 71);
        assertThat(follower.chain().asset(POINT.id()).orElseThrow().issued()).isEqualTo(70L * lines);
    }

    @Test
    void shouldDropAFrozenPaymentEverywhereAndSpreadItAgainAfterTheUnfreeze() {
        SimulatedNode follower = startWithFollower();
        finalise(follower, sign(CAFE, 0, DEFINE, ISSUE));
        Transaction payment = sign(HANAKO, 1, REDEEM);
        submit(follower, payment);
        finalise(follower, sign(CAFE, 1, new SetStanding(OperationKind.FREEZE, POINT.id(), HANAKO.publicKey(), "")));
        finalise(follower, sign(HANAKO, 0));
        long height = follower.chain().head().height();

        world.runFor(10_000);

        assertThat(follower.chain().head().height()).isEqualTo(height);
        assertThat(world.nodes())
                .extracting(node ->
                        node.mempool().fate(payment.id()).orElseThrow().cause().reason())
                .containsOnly(RejectionReason.ACCOUNT_FROZEN);
        finalise(follower, sign(CAFE, 2, new SetStanding(OperationKind.UNFREEZE, POINT.id(), HANAKO.publicKey(), "")));
        finalise(follower, payment);
    }

    @Test
    void shouldBlameNoPeerForAnOperationAndRetryItAfterTheNextBlock() {
        SimulatedNode follower = startWithFollower();
        ScriptedPeer peer = new ScriptedPeer(follower, 1, follower.chain().head());
        Transaction early = sign(HANAKO, 0, REDEEM);
        Transaction unpaid =
                sign(body(CAFE, 0, DEFINE).withFee(world.money().genesis().minimumFee()), CAFE);

        peer.says(new Message.Transactions(List.of(early, unpaid)));
        assertThat(follower.mempool().view().transactions()).isZero();
        submit(follower, sign(CAFE, 0, DEFINE, ISSUE));

        world.await("it is final", () -> follower.chain().position(early.id()).isPresent());
        assertThat(peer.blames()).isEmpty();
    }

    @Test
    void shouldBlameForVersion2OnlyWhereItCanNeverBeValid() {
        assertThat(blamesForVersion2(World.ofValidators(1, 1))).isEmpty();
        assertThat(blamesForVersion2(new World(1))).containsExactly(RejectionReason.UNKNOWN_VERSION);
    }

    private List<RejectionReason> blamesForVersion2(World underRules1) {
        world = underRules1;
        SimulatedNode node = world.addNode(Mischief.NONE);
        ScriptedPeer peer = new ScriptedPeer(node, 1, node.chain().head());
        Transaction transaction = sign(CAFE, 0);
        peer.says(new Message.AnnounceTransactions(ShortIds.of(List.of(transaction.id()))));
        peer.says(new Message.Transactions(List.of(transaction)));
        return peer.blames();
    }

    private SimulatedNode startWithFollower() {
        world.network().mesh().start();
        world.addNodes(2).runFor(5_000);
        return world.nodes().getLast();
    }

    private void finalise(SimulatedNode node, Transaction transaction) {
        submit(node, transaction);
        world.await("it is final", () -> node.chain().position(transaction.id()).isPresent());
    }

    private static void submit(SimulatedNode node, Transaction transaction) {
        node.core()
                .submit(
                        List.of(transaction),
                        answers -> assertThat(answers).noneMatch(Admission.Refused.class::isInstance));
    }

    private AssetBody body(PrivateKey sender, long nonce, AssetOperation... operations) {
        int networkId = Genesis.networkId(world.money().genesis().networkHash());
        return AssetBody.of(networkId, sender.publicKey(), nonce, List.of(operations))
                .withFee(Amount.ofCoins(1));
    }

    private Transaction sign(PrivateKey sender, long nonce, AssetOperation... operations) {
        return sign(body(sender, nonce, operations), sender);
    }

    private Transaction sign(AssetBody body, PrivateKey sender) {
        return body.sign(sender, world.money().genesis().networkHash(), new byte[32]);
    }
}
