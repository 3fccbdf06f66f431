package dev.rensa.protocol.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountKey;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.HashedKey;
import dev.rensa.protocol.state.KnownAccount;
import dev.rensa.protocol.state.KnownAccountKey;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateTransitionTest {
    private static final Genesis GENESIS = DevelopmentGenesis.get();
    private static final BlockContext CONTEXT = BlockContext.of(GENESIS.block0().header(), GENESIS);
    private static final PrivateKey SIGNER = PrivateKey.of(HexFormat.of().parseHex("01".repeat(32)));
    private static final PublicKey ALICE = SIGNER.publicKey();
    private static final PublicKey BOB = PublicKey.fromHex("02".repeat(32));
    private static final PublicKey MINER = PublicKey.fromHex("03".repeat(32));
    private static final AssetId ASSET = AssetId.fromHex("04".repeat(32));

    private final Map<StateKey, StateEntry> stored = new HashMap<>();
    private final List<StateKey> reads = new ArrayList<>();
    private final StateOverlay state = new StateOverlay(key -> {
        reads.add(key);
        return stored.getOrDefault(key, key.absent());
    });

    @Test
    void shouldApplyATransferAndYieldItsEffects() {
        store(account(ALICE, 100, 4));

        ExecutionResult result = StateTransition.apply(transfer(4, BOB, 97, 3), CONTEXT, state);

        assertThat(result)
                .isEqualTo(new ExecutionResult.Applied(List.of(
                        new Effect.Debit(ALICE, Amount.ofMon(97), Amount.ofMon(3)),
                        new Effect.Credit(BOB, Amount.ofMon(97)))));
        assertThat(state.changed()).containsExactlyInAnyOrder(account(ALICE, 0, 5), account(BOB, 97, 0));
        assertThat(state.previous()).containsExactlyInAnyOrder(account(ALICE, 100, 4), account(BOB, 0, 0));
    }

    @ParameterizedTest
    @CsvSource({"3, 1, NONCE_TOO_LOW", "5, 1, NONCE_GAP", "4, 98, INSUFFICIENT_FUNDS", "4, 11, MONEY_OVERFLOW"})
    void shouldChangeNothingWhenItRejects(long nonce, long amount, RejectionReason reason) {
        store(account(ALICE, 100, 4));
        store(account(BOB, Long.MAX_VALUE - 10, 0));

        ExecutionResult result = StateTransition.apply(transfer(nonce, BOB, amount, 3), CONTEXT, state);

        assertThat(((ExecutionResult.Rejected) result).rejection().reason()).isEqualTo(reason);
        assertThat(state.changed()).isEmpty();
    }

    @Test
    void shouldRequireTheWholeAmountOfASelfPaymentAndTakeOnlyItsFee() {
        store(account(ALICE, 100, 0));
        Transaction covered = transfer(0, ALICE, 97, 3);

        assertThat(StateTransition.apply(transfer(0, ALICE, 98, 3), CONTEXT, state))
                .isInstanceOf(ExecutionResult.Rejected.class);
        StateTransition.apply(covered, CONTEXT, state);

        assertThat(state.changed()).containsExactly(account(ALICE, 97, 1));
        assertThat(Effect.changeMon(covered, ALICE)).isEqualTo(-3);
    }

    @Test
    void shouldPayTheMinerAndReadEachAccountOnce() {
        store(account(ALICE, 100, 0));
        Block block = block(transfer(0, BOB, 10, 1), transfer(1, BOB, 20, 2));

        assertThat(StateTransition.apply(block, GENESIS, state)).isEmpty();

        assertThat(state.changed())
                .containsExactlyInAnyOrder(
                        account(ALICE, 67, 2),
                        account(BOB, 30, 0),
                        account(MINER, GENESIS.subsidy().mon() + 3, 0));
        assertThat(reads).hasSize(3);
    }

    @Test
    void shouldRollBackAWholeBlockButNotWhatCameBefore() {
        store(account(ALICE, 100, 0));
        StateTransition.apply(transfer(0, BOB, 10, 0), CONTEXT, state);
        Transaction uncovered = transfer(2, BOB, 70, 1);

        Optional<Rejection> rejection =
                StateTransition.apply(block(transfer(1, BOB, 20, 0), uncovered), GENESIS, state);

        assertThat(rejection)
                .contains(new Rejection(
                        RejectionReason.INVALID_TRANSACTION,
                        "transaction 1 (" + uncovered.id() + ") is rejected as insufficient-funds:"
                                + " amount and fee are 71 mon, its sender has 70 mon"));
        assertThat(state.changed()).containsExactlyInAnyOrder(account(ALICE, 90, 1), account(BOB, 10, 0));
    }

    @Test
    void shouldReadACreditedLotOnlyWhenItsAmountIsNeeded() {
        LotKey lot = new LotKey(BOB, ASSET, Day.NEVER);
        stored.put(lot, new Lot(lot, 100));
        Optional<Rejection> failure = Optional.of(new Rejection(RejectionReason.INSUFFICIENT_LOT, "rolled back"));

        state.add(lot, 1);
        state.atomically(() -> {
            state.add(lot, 20);
            return failure;
        });
        state.add(lot, 2);
        assertThat(reads).isEmpty();
        state.atomically(() -> {
            state.add(lot, 40);
            assertThat(state.lot(lot).amount()).isEqualTo(143);
            state.add(lot, -143);
            return failure;
        });

        assertThat(state.changed()).containsExactly(new Lot(lot, 103));
        assertThat(state.previous()).containsExactly(new Lot(lot, 100));
        assertThat(reads).containsExactly(lot);
    }

    @Test
    void shouldReadTheMarkerOnlyOfARecipientWhoseLotIsNew() {
        LotKey held = new LotKey(BOB, ASSET, Day.NEVER);
        LotKey first = new LotKey(MINER, ASSET, Day.NEVER);
        stored.put(held, new Lot(held, 5));
        stored.put(new KnownAccountKey(BOB), marker(BOB));

        for (LotKey lot : List.of(held, first)) {
            state.add(lot, 1);
            state.put(marker(lot.holder()));
        }

        assertThat(state.changed()).containsExactlyInAnyOrder(new Lot(held, 6), new Lot(first, 1), marker(MINER));
        assertThat(reads).containsExactlyInAnyOrder(held, first, new KnownAccountKey(MINER));
    }

    private static KnownAccount marker(PublicKey account) {
        return new KnownAccount(new KnownAccountKey(account), true);
    }

    @Test
    void shouldRejectARewardThatOverflows() {
        store(account(MINER, Long.MAX_VALUE - 1, 0));
        store(account(ALICE, 100, 0));

        Optional<Rejection> rejection = StateTransition.apply(block(transfer(0, BOB, 1, 1)), GENESIS, state);

        assertThat(rejection.map(Rejection::reason)).contains(RejectionReason.MONEY_OVERFLOW);
        assertThat(state.changed()).isEmpty();
    }

    @Test
    void shouldKeepEveryKindOfKeyComparableToItself() {
        assertThat(Stream.concat(Stream.of(AccountKey.class), Stream.of(HashedKey.class.getPermittedSubclasses())))
                .allSatisfy(kind -> assertThat(kind.getGenericInterfaces())
                        .extracting(type -> type.getTypeName())
                        .contains("java.lang.Comparable<" + kind.getName() + ">"));
    }

    private void store(AccountState account) {
        stored.put(account.stateKey(), account);
    }

    private static AccountState account(PublicKey key, long mon, long nextNonce) {
        return new AccountState(key, Amount.ofMon(mon), nextNonce);
    }

    private static Transaction transfer(long nonce, PublicKey to, long amount, long fee) {
        return new TransferBody(0, ALICE, nonce, to, Amount.ofMon(amount), Amount.ofMon(fee), 0, "")
                .sign(SIGNER, GENESIS.networkHash(), new byte[32]);
    }

    private static Block block(Transaction... transactions) {
        BlockHeader parent = GENESIS.block0().header();
        return new Block(
                new BlockHeader(1, parent.hash(), Hash.ZERO, Hash.ZERO, 1, parent.target(), MINER, 0),
                List.of(transactions));
    }
}
