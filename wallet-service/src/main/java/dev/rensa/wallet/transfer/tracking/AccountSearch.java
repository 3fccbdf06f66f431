package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.UsedAccounts;
import dev.rensa.wallet.received.ReceivedStore;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jboss.logging.Logger;

/**
 * Adds the accounts of imported or lost wallets that the chain knows, and all before them. It asks for every account that a wallet
 * can have. A gap limit would miss the accounts of a shop that handed out many addresses of which few were paid. Not
 * thread-safe.
 */
@Singleton
public final class AccountSearch {

    private static final Logger LOG = Logger.getLogger(AccountSearch.class);

    private final Wallets wallets;
    private final ReceivedStore store;
    private final Nodes nodes;
    private final Task task;

    public AccountSearch(Wallets wallets, ReceivedStore store, Nodes nodes, Progress progress) {
        this.task = progress.task("account-search");
        this.wallets = wallets;
        this.store = store;
        this.nodes = nodes;
    }

    /** Searches for all wallets that need it. A search that is interrupted starts again in the next round. */
    public void round() {
        task.run(() -> {
            for (WalletId wallet : store.unsearchedWallets()) {
                Optional<Network> network = nodes.network();
                Optional<CanonicalChain> chain = nodes.chain();
                if (network.isPresent()
                        && chain.isPresent()
                        && chain.get().status().ready()) {
                    search(wallet, network.get());
                } else {
                    task.waitsFor(Dependency.NODES, "no ready node can be asked for the accounts of imported words");
                }
            }
        });
    }

    private void search(WalletId wallet, Network network) {
        List<Account> possible = wallets.possibleAccounts(wallet, Wallet.MAX_ACCOUNTS);
        Set<PublicKey> used = new UsedAccounts(nodes)
                .among(possible.stream().skip(1).map(Account::key).toList());
        int count = 1
                + possible.stream()
                        .filter(account -> used.contains(account.key()))
                        .mapToInt(Account::index)
                        .max()
                        .orElse(0);
        if (count > 1) {
            wallets.addAll(possible.subList(0, count));
            LOG.infof("the words of wallet %s have %s accounts", wallet, count);
            store.requestSearch(network.hash());
        }
        store.endAccountSearch(wallet);
        task.succeeded();
    }
}
