package dev.rensa.wallet.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.ShopBench;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client reaches the replica that does not serve its account. */
@Tag("postgres")
class ChangeForwarderTest {

    private static final PublicKey RECIPIENT = PublicKey.fromHex("11".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private ShopBench holder;
    private ShopBench other;

    @BeforeEach
    void open() {
        TestDatabase database = TestDatabase.postgresql();
        holder = new ShopBench(database, directory, chain);
        other = new ShopBench(database, directory, chain);
        holder.wallet.round();
    }

    @AfterEach
    void close() {
        other.close();
        holder.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRaiseRefuseAndCancelThroughTheOtherReplica(boolean usesPoints) {
        Transfer transfer = submitted(usesPoints);
        Amount fee = Amount.ofCoins(2);

        assertThat(served(() -> other.editor.raiseFee(transfer, fee, "aiko")).highestFee())
                .isEqualTo(fee.mon());
        assertThatThrownBy(() -> served(() -> other.editor.raiseFee(transfer, fee, "aiko")))
                .isInstanceOfSatisfying(
                        TransferRefusedException.class,
                        e -> assertThat(e.problem()).isEqualTo(WalletProblem.FEE_NOT_RAISED));
        assertThat(served(() -> other.editor.cancel(transfer, "aiko")).isBeingCancelled())
                .isTrue();
    }

    @Test
    void shouldNeverMakeAChangeThatWasWithdrawn() {
        Transfer transfer = submitted(false);
        ChangeStore store = new ChangeStore(other.wallet.database());
        ChangeStore.Change change = new ChangeStore.Change("one", transfer.id(), null, "aiko");
        store.ask(change);

        assertThat(store.withdraw(change)).isTrue();
        holder.forwarder.round();

        assertThat(store.take(change)).isFalse();
        assertThat(holder.wallet.current(transfer).isBeingCancelled()).isFalse();
    }

    @Test
    void shouldMakeTheChangeItselfWhenTheOtherReplicaHasGone() {
        Transfer transfer = submitted(false);
        CompletableFuture<Transfer> answer =
                CompletableFuture.supplyAsync(() -> other.editor.cancel(transfer, "aiko"), Thread::startVirtualThread);
        Patience.await()
                .until(() -> answer.isDone()
                        || !new ChangeStore(other.wallet.database()).asked().isEmpty());

        holder.close();

        assertThat(answer.join().isBeingCancelled()).isTrue();
    }

    private Transfer submitted(boolean usesPoints) {
        Account payer = holder.wallet.faucet();
        Transfer transfer = usesPoints
                ? new AssetClient(holder.wallet, payer)
                        .request("key", new Define(OutsideIssuer.definition(payer.key(), "POINT"), ""))
                : holder.wallet.pay(payer, RECIPIENT, 5, "key").join().transfer();
        holder.wallet.lookUntil(() -> holder.wallet.isIn(transfer, TransferState.SUBMITTED));
        return holder.wallet.current(transfer);
    }

    private Transfer served(Supplier<Transfer> request) {
        CompletableFuture<Transfer> answer = CompletableFuture.supplyAsync(request, Thread::startVirtualThread);
        Patience.await().until(() -> {
            holder.forwarder.round();
            return answer.isDone();
        });
        return WriterReplies.await(answer);
    }
}
