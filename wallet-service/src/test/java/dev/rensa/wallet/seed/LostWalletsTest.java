package dev.rensa.wallet.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletExistsException;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.store.JdbcWalletNumberStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.recovery.Loss;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each story restores a backup that is older than the wallets that it is about. */
@Tag("slow")
class LostWalletsTest {

    private static final String PASSPHRASE = "correct horse battery staple";

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.quorum();
    private WalletBench wallet;
    private byte[] backup;
    private int restores;

    TestDatabase into(Path home) {
        return TestDatabase.sqlite(home);
    }

    @BeforeEach
    void backUpBeforeTheFirstWallet() throws IOException {
        chain.setRules(RulesVersion.HOLDS);
        wallet = new WalletBench(directory, chain, List.of(new FakeNode("a", chain)));
        wallet.round();
        backup = wallet.backup(PASSPHRASE);
    }

    @AfterEach
    void close() {
        wallet.close();
    }

    @Test
    void shouldFindWalletsWithoutAReferenceByTheirCoinsPointsHoldsAndFurtherAccounts() throws IOException {
        OutsideIssuer issuer = new OutsideIssuer(chain);
        Wallet withCoins = wallet.createWallet("coins", null);
        List<Wallet> unpaid = IntStream.range(0, 30)
                .mapToObj(_ -> wallet.createWallet("unpaid", null))
                .toList();
        Wallet withPoints = create(null, 24, "").wallet();
        Wallet withHold = wallet.createWallet("hold", null);
        Wallet shop = wallet.createWallet("shop", null);
        Account further = wallet.wallets().addAccount(shop, null);
        Wallet paidLater = wallet.createWallet("paid later", null);
        chain.fund(keyOf(withCoins), 10);
        chain.fund(further.key(), 10);
        issuer.issue(keyOf(withPoints), 5, Day.NEVER);
        offerHold(issuer, keyOf(withHold));

        restore();
        assertThatThrownBy(() -> wallet.createWallet("too early", null)).hasMessageContaining("searching");
        wallet.findLostWallets();

        assertThat(List.of(withCoins, withPoints, withHold, shop))
                .allSatisfy(lost -> assertThat(wallet.wallets().find(lost.id()).map(LostWalletsTest::keyOf))
                        .contains(keyOf(lost)));
        assertThat(wallet.wallets().canPayFrom(further.key())).isTrue();
        assertThat(wallet.wallets().find(paidLater.id())).isEmpty();
        assertThat(wallet.createWallet("new", null).id())
                .isNotIn(unpaid.stream().map(Wallet::id).toList())
                .isNotEqualTo(paidLater.id());
        Transfer payment = wallet.pay(withCoins.accounts().getFirst(), keyOf(shop), 3, "k")
                .join()
                .transfer();
        wallet.runUntil(() -> wallet.isIn(payment, TransferState.FINAL));

        chain.fund(keyOf(paidLater), 10);
        new JdbcWalletNumberStore(wallet.database())
                .change(numbers -> numbers.searchAgain(paidLater.createdAtMillis(), 0));
        wallet.findLostWallets();
        assertThat(wallet.wallets().find(paidLater.id())).isPresent();
    }

    @Test
    void shouldFindTheNewerAccountsOfAWalletThatTheBackupHas() throws IOException {
        Wallet old = TestWallets.create(wallet.wallets(), "old").wallet();
        backup = wallet.backup(PASSPHRASE);
        wallet.wallets().addAccount(old, null);
        Account paid = wallet.wallets().addAccount(old, null);
        chain.fund(paid.key(), 10);

        restore();
        new JdbcWalletNumberStore(wallet.database()).change(numbers -> numbers.searchedUpTo(Long.MAX_VALUE, 0, 0));
        wallet.findLostWallets();

        assertThat(wallet.wallets().canPayFrom(paid.key())).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"12, ''", "24, secret"})
    void shouldReturnTheSameWalletAndWordsForAReference(int words, String passphrase) throws IOException {
        NewWallets.Made before = create("cafe", words, passphrase);
        chain.fund(keyOf(before.wallet()), 10);

        restore();
        NewWallets.Made after = create("cafe", words, passphrase);

        assertThat(List.of(before.returned(), after.returned())).containsExactly(false, true);
        assertThat(after.wallet().id()).isEqualTo(before.wallet().id());
        assertThat(after.words().words()).isEqualTo(before.words().words());
        assertThat(wallet.wallets().holds(after.wallet(), before.words(), passphrase.toCharArray()))
                .isTrue();
        assertThat(keyOf(create("bakery", words, passphrase).wallet())).isNotEqualTo(keyOf(before.wallet()));
    }

    @Test
    void shouldBringAWalletBackThoughTheRequestNamesAnotherNumberOfWords() throws IOException {
        Wallet before = create("cafe", 24, "").wallet();
        chain.fund(keyOf(before), 10);

        restore();

        assertThatThrownBy(() -> create("cafe", 12, "")).isInstanceOf(WalletExistsException.class);
        assertThat(wallet.wallets().find(before.id()).map(Wallet::reference)).contains("cafe");
    }

    @Test
    void shouldReturnTheLastOwnerOfAReferenceAndKeepWhatAnErasedOneHas() throws IOException {
        Wallet paid = wallet.createWallet("Aiko", "0901");
        chain.fund(keyOf(paid), 10);
        wallet.wallets().eraseName(paid.id());
        wallet.wallets().eraseName(wallet.createWallet("never paid", "0901").id());
        Wallet last = wallet.createWallet("Ren", "0901");
        chain.fund(keyOf(last), 10);

        restore();

        assertThat(wallet.createWallet("Ren", "0901").id()).isEqualTo(last.id());
        assertThat(wallet.wallets().find(paid.id()).map(Wallet::label)).contains("erased-" + paid.id());
    }

    @Test
    void shouldNeverShowTheWordsOfAnErasedOwnerToTheNextOne() {
        NewWallets.Made former = create("0901", 12, "secret");
        wallet.wallets().eraseName(former.wallet().id());

        assertThat(create("0901", 12, "").words().words())
                .isNotEqualTo(former.words().words());
    }

    @Test
    void shouldRefuseAPassphraseThatNoReferenceCouldFindAgain() {
        assertThatThrownBy(() -> create(null, 12, "secret")).hasMessageContaining("needs a `reference`");
    }

    @Test
    void shouldReturnAWalletWhoseKeyboardNowEncodesThePassphraseDifferently() throws IOException {
        Wallet before = create("cafe", 12, "caf\u00e9").wallet();

        restore();

        assertThat(create("cafe", 12, "cafe\u0301").wallet().id()).isEqualTo(before.id());
    }

    @Test
    void shouldNotGiveOutTheNumberThatAFailoverHasJustLost() {
        wallet.createWallet("lost", null);
        wallet.database().update("DELETE FROM audit_entry");
        wallet.database().update("DELETE FROM wallet_number");

        assertThatThrownBy(() -> wallet.createWallet("next", null)).hasMessageContaining("searching");
    }

    @Test
    void shouldOpenTheReviewIfTheLedgerKnowsTheNextWallet() {
        // A number far ahead of the clock is given again in any minute.
        wallet.createWallet("first", null);
        wallet.database().update("UPDATE audit_entry SET at = 1000");
        wallet.database().update("UPDATE wallet_number SET last_number = last_number + 100");
        Wallet lost = wallet.createWallet("lost", null);
        chain.fund(keyOf(lost), 5);
        wallet.round();
        wallet.database().update("UPDATE wallet_number SET last_number = last_number - 1");

        assertThatThrownBy(() -> wallet.createWallet("next", null)).hasMessageContaining("searching");

        assertThat(wallet.engine().review().last().map(Loss::fromMillis)).contains(1000L);
    }

    @Test
    void shouldSearchNoOldBlocksForANewWallet() {
        wallet.createWallet("named", "cafe");
        wallet.createWallet("numbered", null);

        assertThat(new ReceivedStore(wallet.database()).search(chain.network())).isEmpty();
    }

    private NewWallets.Made create(@Nullable String reference, int words, String passphrase) {
        return wallet.newWallets().create(new WalletName("a", reference), words, passphrase.toCharArray(), "key:me");
    }

    private void offerHold(OutsideIssuer issuer, PublicKey payee) {
        PrivateKey payer = PrivateKey.of(HexFormat.of().parseHex("08".repeat(32)));
        chain.fund(payer.publicKey(), 100);
        Leg held = new Leg(AssetId.ZERO, Day.NEVER, 7);
        long deadline = chain.timeMillis() + Duration.ofDays(1).toMillis();
        issuer.carryOutAs(
                payer,
                new HoldOperation.Place(
                        new HoldTerms(payer.publicKey(), payee, held, Leg.NONE, deadline, Placeholders.NO_SALT, "")));
    }

    private void restore() throws IOException {
        wallet.close();
        Path home = Files.createDirectory(directory.resolve("restore " + restores++));
        wallet = new WalletBench(into(home), home, chain, List.of(new FakeNode("a", chain)));
        wallet.restore(backup, PASSPHRASE);
        wallet.runUntil(() -> wallet.engine().phase().allows(RecoveryNeed.EVERYTHING));
    }

    private static PublicKey keyOf(Wallet wallet) {
        return wallet.accounts().getFirst().key();
    }
}
