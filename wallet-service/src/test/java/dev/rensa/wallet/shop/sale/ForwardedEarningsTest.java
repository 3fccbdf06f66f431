package dev.rensa.wallet.shop.sale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation.HandOver;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.asset.Validity;
import dev.rensa.wallet.books.BookStore;
import dev.rensa.wallet.books.Bookkeeper;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.store.JdbcValidityStore;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A customer spends 120 of 500 points. Her account is recovered before the 50 earned points arrive. */
@Tag("slow")
class ForwardedEarningsTest {

    private static final PublicKey OUTSIDE = PublicKey.fromHex("22".repeat(32));

    private Cafe cafe;
    private Account fresh;

    @BeforeEach
    void open(@TempDir Path directory) {
        cafe = new Cafe(TestDatabase.sqlite(directory), directory, FakeChain.quorum());
        cafe.shop.register(cafe.till);
        new JdbcValidityStore(cafe.shop.wallet.database()).save(cafe.points.id(), new Validity(0, 30, false));
        fresh = cafe.shop.wallet.newAccount("fresh");
    }

    @AfterEach
    void close() {
        cafe.close();
    }

    @Test
    void shouldFollowTwoRecoveriesAndUndoTheSaleThere() {
        pay();
        recover(cafe.hanako.key(), fresh.key());
        recover(fresh.key(), OUTSIDE);

        assertThat(advance().earning().reason()).isNull();
        cafe.settled("1");
        assertThat(balance(OUTSIDE)).isEqualTo(430);
        assertThat(cafe.totals().earned()).isEqualTo(50);

        cafe.undo("1", null, null, null);
        assertThat(balance(OUTSIDE)).isEqualTo(500);
    }

    /** The restored wallet knows no recovery, and the former account can receive points again. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotRepeatForgottenPoints(boolean knowsSale) {
        if (knowsSale) {
            pay();
        }
        TestDatabase snapshot = cafe.snapshot();
        forwardTo(fresh.key());
        cafe.shop.carryOut(cafe.issuer, standing(OperationKind.UNFREEZE));
        cafe.putBack(snapshot);

        cafe.shop.runUntil(
                () -> cafe.shop.wallet.database().number("SELECT COUNT(*) FROM sale WHERE reconcile_at IS NULL") == 1);

        assertThat(cafe.sell("1", 120, 50).earning().isFinal()).isTrue();
        assertThat(cafe.balance()).isZero();
        assertThat(balance(fresh.key())).isEqualTo(430);
        recover(cafe.hanako.key(), fresh.key());
        cafe.undo("1", null, null, null);
        assertThat(balance(fresh.key())).isEqualTo(500);
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "false, true"})
    void shouldNotRepeatWhatAFormerIssuerHasGiven(boolean isForwarded, boolean hasReadBlocks) {
        Account next = cafe.shop.wallet.newAccount("next");
        pay();
        if (isForwarded) {
            recover(cafe.hanako.key(), fresh.key());
        }
        TestDatabase snapshot = cafe.snapshot();
        cafe.settled("1");
        cafe.shop.carryOut(cafe.issuer, new HandOver(cafe.points.id(), next.key(), ""));
        cafe.putBack(snapshot);
        cafe.shop.pass(Duration.ofMinutes(1));
        if (hasReadBlocks) {
            cafe.shop.wallet.round();
        }

        advance();

        assertThat(cafe.settled("1").earning().isFinal()).isTrue();
        // Any issue of the new issuer is final before this transfer.
        cafe.shop.carryOut(next, standing(OperationKind.FREEZE));
        assertThat(cafe.balance() + balance(fresh.key())).isEqualTo(430);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "0, true", "120, true"})
    void shouldNotGivePointsAgainWhenATillRepeatsTheSaleOfAFormerIssuer(long spent, boolean hasReadBlocks) {
        sellHandOverAndRestore(spent);
        if (hasReadBlocks) {
            cafe.shop.wallet.round();
        }

        Cafe.assertRefused("busy", () -> cafe.charge("1", spent, 50));

        cafe.shop.runUntil(
                () -> cafe.shop.wallet.database().number("SELECT COUNT(*) FROM sale WHERE reconcile_at IS NULL") == 1);
        assertThat(cafe.sell("1", spent, 50).earning().isFinal()).isTrue();
        cafe.sell("2", 0, 1);
        assertThat(cafe.balance()).isEqualTo(551 - spent);
    }

    @Test
    void shouldRefuseTheOrderOfAFormerIssuerWhoseSaleCannotReturn() {
        sellHandOverAndRestore(0);
        cafe.shop.wallet.round();
        cafe.shop.wallet.database().update("UPDATE unknown_transaction SET due_at = NULL");
        cafe.shop.recover();

        Cafe.assertRefused("order-paid", () -> cafe.charge("1", 0, 50));
    }

    @Test
    void shouldNotRepeatOwedPointsAfterTheAssetHasReturnedToItsCreator() {
        cafe.shop.carryOut(cafe.issuer, new HandOver(cafe.points.id(), fresh.key(), ""));
        pay();
        TestDatabase snapshot = cafe.snapshot();
        cafe.settled("1");
        cafe.shop.carryOut(fresh, new HandOver(cafe.points.id(), cafe.issuer.key(), ""));
        cafe.putBack(snapshot);
        cafe.shop.pass(Duration.ofMinutes(1));

        advance();

        cafe.settled("1");
        cafe.sell("2", 0, 1);
        assertThat(cafe.balance()).isEqualTo(431);
    }

    private void sellHandOverAndRestore(long spent) {
        TestDatabase snapshot = cafe.snapshot();
        cafe.sell("1", spent, 50);
        cafe.shop.carryOut(cafe.issuer, new HandOver(cafe.points.id(), fresh.key(), ""));
        cafe.putBack(snapshot);
    }

    /** The second attempt has given the points, so a repetition of the first one does not find them. */
    @Test
    void shouldNotForwardWhatTheFormerAccountHasGot() {
        pay();
        TestDatabase snapshot = cafe.snapshot();
        new AssetClient(cafe.shop.wallet, cafe.issuer).request("stop", standing(OperationKind.FREEZE));
        advance();
        cafe.shop.runUntil(() -> cafe.sale("1").isPostponed());
        cafe.shop.carryOut(cafe.issuer, standing(OperationKind.UNFREEZE));
        cafe.settled("1");
        cafe.putBack(snapshot);
        cafe.shop.wallet.round();
        recover(cafe.hanako.key(), fresh.key());

        advance();

        assertThat(cafe.settled("1").earning().isFinal()).isTrue();
        assertThat(balance(fresh.key())).isEqualTo(430);
    }

    @ParameterizedTest
    @CsvSource({"true, 20", "false, 0"})
    void shouldTakeBackOnlyTheSpentPartOfExpiredPoints(boolean staysHere, long spent) {
        forwardTo(staysHere ? fresh.key() : OUTSIDE);
        if (staysHere) {
            cafe.shop.carryOut(fresh, new Redeem(cafe.points.id(), Cafe.BAKERY, Placeholders.NO_LOT, spent, ""));
        }
        cafe.passDays(40);
        new Bookkeeper(cafe.shop.wallet.nodes(), new BookStore(cafe.shop.wallet.database()), Progress.monotonic())
                .round();

        assertThat(cafe.undo("1", null, null, null).takenBack()).isEqualTo(spent);
    }

    private void forwardTo(PublicKey account) {
        pay();
        recover(cafe.hanako.key(), account);
        assertThat(advance().earning().reason()).isNull();
        cafe.settled("1");
    }

    private void pay() {
        cafe.charge("1", 120, 50);
        cafe.shop.wallet.runUntil(() -> cafe.sale("1").spending().isFinal());
    }

    private Sale advance() {
        return cafe.shop.progress.advance(cafe.sale("1").terms().id());
    }

    /** Runs no job that orders points. */
    private void recover(PublicKey from, PublicKey to) {
        String id = cafe.shop
                .recoveries
                .start(cafe.points, from, to, "local")
                .recovery()
                .id();
        cafe.shop.wallet.runUntil(() -> cafe.shop.recoveries.advance(id).state().equals("final"));
    }

    private long balance(PublicKey account) {
        return cafe.shop.lots(account, cafe.points.id()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private SetStanding standing(OperationKind kind) {
        return new SetStanding(kind, cafe.points.id(), cafe.hanako.key(), "");
    }
}
