package dev.rensa.wallet.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.store.JdbcPayoutStore;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("postgres")
class PostgresAssetReplicasTest {

    private static final PublicKey FROZEN = PublicKey.fromHex("22".repeat(32));

    @Test
    void shouldKeepTheOrderOfLostPaymentsThatTwoReplicasMade(@TempDir Path directory) {
        FakeChain chain = FakeChain.quorum();
        List<FakeNode> nodes = List.of(new FakeNode("a", chain));
        TestDatabase database = TestDatabase.postgresql();
        try (WalletBench office = new WalletBench(database, directory, chain, nodes);
                WalletBench till = new WalletBench(database, directory, chain, nodes)) {
            Account cafe = office.faucet();
            Account holder = till.newAccount("hanako");
            AssetDefinition points = OutsideIssuer.definition(cafe.key(), "BONUS");
            Consumer<Transfer> finish = transfer -> office.runUntil(() -> {
                till.round();
                return office.isIn(transfer, TransferState.FINAL);
            });
            AssetClient issuer = new AssetClient(office, cafe);
            chain.mine(2);
            office.round();
            finish.accept(issuer.request(
                    "open", new Define(points, ""), new Issue(points.id(), holder.key(), Day.NEVER, 500, "")));
            long backupHeight = chain.height();
            Transfer spent = new AssetClient(till, holder)
                    .request(
                            "spend",
                            chain.timeMillis() + 3_600_000,
                            new Redeem(points.id(), cafe.key(), Day.NEVER, 120, ""));
            finish.accept(spent);
            Transfer frozen =
                    issuer.request("freeze", new SetStanding(OperationKind.FREEZE, points.id(), holder.key(), ""));
            finish.accept(frozen);

            chain.restore(backupHeight, Duration.ofHours(2));
            office.round();
            office.round();
            chain.mine();
            finish.accept(frozen);

            assertThat(issuer.lots(holder.key())).containsExactly(380L);
            finish.accept(spent);
            assertThat(office.lost()).isEmpty();
            // The office stores the received payments, and the till has sent the redemption.
            assertThat(office.events(NoticeType.ASSET_RECEIVED_MINED))
                    .extracting(each -> ((ReceivedNotice) each).payment())
                    .filteredOn(each -> each.recipient().equals(cafe.key()))
                    .extracting(ReceivedPayment::requestId)
                    .hasSize(2)
                    .doesNotContainNull()
                    .satisfies(ids -> assertThat(ids.getFirst()).isEqualTo(ids.getLast()));
        }
    }

    @Test
    void shouldKeepTheReservationsOfEachAccountApartInOneCommit(@TempDir Path directory) {
        FakeChain chain = FakeChain.development();
        List<FakeNode> nodes = List.of(new FakeNode("a", chain));
        OutsideIssuer issuer = new OutsideIssuer(chain);
        TestDatabase database = TestDatabase.postgresql();
        try (WalletBench serving = new WalletBench(database, directory, chain, nodes);
                WalletBench other = new WalletBench(database, directory, chain, nodes)) {
            Account hanako = serving.newAccount("hanako");
            Account taro = serving.newAccount("taro");
            PublicKey friend = serving.faucet().key();
            for (Account holder : List.of(hanako, taro)) {
                chain.fund(holder.key(), 100);
                issuer.issue(holder.key(), 100, Day.NEVER);
            }
            serving.round();
            other.round();
            LongFunction<AssetOperation> gift = points -> new Send(issuer.asset(), friend, Day.NEVER, points, "");
            // Taro's payment is in a block, but still open. Hanako's transfers are in no block.
            serving.pay(taro, friend, 95, "paid").join();
            serving.lookUntil(() -> chain.mempoolSize() == 1);
            chain.mine();
            serving.pay(hanako, friend, 96, "coins").join();
            new AssetClient(serving, hanako).request("points", gift.apply(60));
            AssetClient hanakoElsewhere = new AssetClient(other, hanako, Amount.ofMon(5));
            AssetClient taroElsewhere = new AssetClient(other, taro, Amount.ofMon(5));
            List<TransferRequest> requests = List.of(
                    hanakoElsewhere.prepare("too much", 0, gift.apply(41)),
                    taroElsewhere.prepare("all", 0, gift.apply(100)),
                    hanakoElsewhere.prepare("the rest", 0, gift.apply(40)));

            TransferWriter writer = other.engine().writer();
            CompletableFuture<Void> free = new CompletableFuture<>();
            CompletableFuture<Void> busy = new CompletableFuture<>();
            var _ = writer.submit(chain.network(), _ -> {
                busy.complete(null);
                return free.join();
            });
            busy.join();
            List<CompletableFuture<Acceptance>> answers = requests.stream()
                    .map(request -> writer.accept(
                                    request, other.account(request.from().key()))
                            .toCompletableFuture())
                    .toList();
            free.complete(null);

            assertThatThrownBy(answers.getFirst()::join).hasMessageContaining("reserved");
            // The wallet lowers its own fee only for an account whose free coins do not cover it.
            assertThat(answers.get(1).join().transfer().order().fee()).isEqualTo(Amount.ofMon(5));
            assertThat(answers.get(2).join().transfer().order().fee()).isEqualTo(Amount.ZERO);
        }
    }

    @Test
    void shouldShareLotsAndRequestsBetweenReplicas(@TempDir Path directory) {
        FakeChain chain = FakeChain.development();
        List<FakeNode> nodes = List.of(new FakeNode("a", chain));
        OutsideIssuer issuer = new OutsideIssuer(chain);
        TestDatabase database = TestDatabase.postgresql();
        try (WalletBench serving = new WalletBench(database, directory, chain, nodes);
                WalletBench other = new WalletBench(database, directory, chain, nodes)) {
            Account holder = serving.newAccount("hanako");
            PublicKey friend = serving.faucet().key();
            serving.round();
            other.round();
            issuer.issue(holder.key(), 50, issuer.day(1));
            issuer.issue(holder.key(), 50, Day.NEVER);
            issuer.setFrozen(FROZEN, true);
            Function<PublicKey, AssetOperation> thirty = to -> new Send(issuer.asset(), to, Day.NEVER, 30, "");
            Transfer first = new AssetClient(serving, holder).request("gift", thirty.apply(friend));
            AssetClient elsewhere = new AssetClient(other, holder);

            assertThat(elsewhere.request("gift", thirty.apply(friend)).id()).isEqualTo(first.id());
            Payout payout = elsewhere.payout("bonus", List.of(thirty.apply(FROZEN), thirty.apply(friend)));
            assertThatThrownBy(() -> elsewhere.request("more", thirty.apply(friend)))
                    .hasMessageContaining("reserved");
            serving.runUntil(() -> {
                other.round();
                return other.events(NoticeType.ASSET_TRANSFER_FINAL, NoticeType.ASSET_RECEIVED_FINAL)
                                .size()
                        == 6;
            });

            assertThat(elsewhere.states(payout))
                    .containsOnly(Map.entry(TransferState.FINAL, 1), Map.entry(TransferState.FAILED, 1));
            assertThat(new JdbcPayoutStore(other.database()).lines(payout.id(), 1, 1))
                    .hasSize(1);
            assertThat(elsewhere.lots(friend)).containsExactly(50L, 10L);
        }
    }
}
