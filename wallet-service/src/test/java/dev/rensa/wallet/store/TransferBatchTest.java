package dev.rensa.wallet.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.TestOrders;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.TransferStore.RequestKey;
import dev.rensa.wallet.transfer.Transition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Statements that read or change many transfers at once. */
class TransferBatchTest {

    private static final PublicKey KEY = PublicKey.fromHex("11".repeat(32));
    private static final WalletId TILL = new WalletId("till");
    static final ReplicaId REPLICA = new ReplicaId("replica");

    /** More than one statement takes. */
    private static final int TRANSFERS = 520;

    @TempDir
    Path directory;

    WalletDatabase database;
    JdbcTransferStore store;

    TestDatabase database(Path home) {
        return TestDatabase.sqlite(home);
    }

    @BeforeEach
    void insertTransfers() {
        database = database(directory).open();
        new JdbcWalletStore(database)
                .add(
                        new Wallet(TILL, "till", null, 1, false, List.of(new Account(TILL, 0, KEY, 2, null))),
                        Optional.of("sealed"));
        new JdbcLeaseStore(database).join(REPLICA, Duration.ofMinutes(10));
        store = new JdbcTransferStore(database);
        store.record(REPLICA, steps(number -> transfer(number, 0, TransferState.SIGNED, null)));
    }

    @Test
    void shouldWriteSharedAndSingleStepsAlike() {
        List<Transition> mined = steps(number -> transfer(number, 1, TransferState.MINED, number == 9 ? 8L : 7L));

        store.record(REPLICA, mined);

        assertThat(store.open(BlockHash.ZERO, KEY))
                .isEqualTo(mined.stream().map(Transition::after).toList());
    }

    @Test
    void shouldWriteNothingIfOneOfManyIsOutdated() {
        List<Transition> outdated = steps(number -> transfer(number, 1, TransferState.MINED, 7L));
        store.record(REPLICA, outdated.subList(510, 511));

        assertThatThrownBy(() -> store.record(REPLICA, outdated)).rootCause().hasMessageContaining("another writer");

        assertThat(store.open(BlockHash.ZERO, KEY))
                .filteredOn(transfer -> transfer.version() == 1)
                .hasSize(1);
    }

    @Test
    void shouldFindExactKeysAndNotTheirNeighbours() {
        List<String> keys = List.of("key-1", "key-", "key-10x", "KEY-2", "key-1", "key-519", "z", "\"{a,b}\\");

        assertThat(store.findByIdempotencyKeys(BlockHash.ZERO, TILL, keys))
                .extracting(each -> each.request().idempotencyKey())
                .containsExactlyInAnyOrder("key-1", "key-519");
        assertThat(store.findByIdempotencyKeys(BlockHash.ZERO, new WalletId("shop"), List.of("key-0")))
                .isEmpty();
    }

    @Test
    void shouldFindEachKeyOnlyInItsOwnWallet() {
        Set<RequestKey> keys = IntStream.range(0, TRANSFERS)
                .mapToObj(number -> new RequestKey(number % 2 == 0 ? TILL : new WalletId("shop"), "key-" + number))
                .collect(Collectors.toSet());

        assertThat(store.findByIdempotencyKeys(BlockHash.ZERO, keys))
                .extracting(each -> new RequestKey(each.wallet(), each.request().idempotencyKey()))
                .containsExactlyInAnyOrderElementsOf(
                        keys.stream().filter(key -> key.wallet().equals(TILL)).toList());
    }

    static List<Transition> steps(IntFunction<Transfer> after) {
        return IntStream.range(0, TRANSFERS)
                .mapToObj(number ->
                        new Transition(after.apply(number), Transition.WALLET, "test", null, null, true, false))
                .toList();
    }

    static Transfer transfer(int number, int version, TransferState state, Long height) {
        return new Transfer(
                new TransferId("%032x".formatted(number)),
                new Transfer.Payer(BlockHash.ZERO, TILL, 0, KEY),
                new Transfer.Request("payment", TestOrders.coins(KEY, 1), "key-" + number, "hash", null, 1),
                new Transfer.Status(state, version, 2L + version, null, 0),
                new Transfer.Signing((long) number, null, List.of()),
                height == null ? null : new FollowedBlock(height, BlockHash.ZERO));
    }
}
