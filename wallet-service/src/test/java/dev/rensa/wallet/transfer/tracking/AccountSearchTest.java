package dev.rensa.wallet.transfer.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.mnemonic.AccountPath;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.ReceivedStore;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class AccountSearchTest {

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final FakeNode node = new FakeNode("a", chain);

    @Test
    void shouldBringBackAnAccountBehindManyUnusedOnesOnceANodeAnswers() {
        try (WalletBench bench = new WalletBench(directory, chain, List.of(node));
                Mnemonic words = Mnemonic.ofEntropy(new byte[32]);
                PrivateKey early = AccountPath.derive(words.toSeed(""), 3);
                PrivateKey late = AccountPath.derive(words.toSeed(""), 30)) {
            chain.fund(early.publicKey(), 50);
            chain.fund(late.publicKey(), 50);
            ReceivedStore store = new ReceivedStore(bench.database());
            WalletId wallet =
                    TestWallets.importMnemonic(bench.wallets(), "again", words).id();
            store.requestAccountSearch(wallet);
            AccountSearch search = new AccountSearch(bench.wallets(), store, bench.nodes(), Progress.monotonic());

            node.setDown(true);
            search.round();
            node.setDown(false);
            search.round();

            List<Account> accounts = bench.wallets().find(wallet).orElseThrow().accounts();
            assertThat(accounts).hasSize(31);
            assertThat(accounts.getLast().key()).isEqualTo(late.publicKey());
            assertThat(store.search(chain.network())).isPresent();
            assertThat(store.unsearchedWallets()).isEmpty();
        }
    }
}
