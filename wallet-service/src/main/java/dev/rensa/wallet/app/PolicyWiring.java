package dev.rensa.wallet.app;

import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.Deadlines;
import dev.rensa.wallet.payment.Faucet;
import dev.rensa.wallet.payment.TransferSubmitter;
import dev.rensa.wallet.policy.PolicyStore;
import dev.rensa.wallet.policy.Quota;
import dev.rensa.wallet.policy.RememberedPolicies;
import dev.rensa.wallet.store.JdbcPolicyStore;
import dev.rensa.wallet.store.WalletDatabase;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;

/** Creates the components that handle transfer requests: policies and the faucet. */
@Singleton
class PolicyWiring {

    private final WalletConfig.Faucet config;

    PolicyWiring(WalletConfig config) {
        this.config = config.faucet();
    }

    @Produces
    @Singleton
    PolicyStore policyStore(WalletDatabase database) {
        PolicyStore store = new JdbcPolicyStore(database);
        return database.isShared() ? store : new RememberedPolicies(store, database::afterTransaction);
    }

    @Produces
    @Singleton
    Deadlines deadlines(WalletConfig settings, Clock clock) {
        return new Deadlines(settings.validFor(), settings.validBlocks().orElse(Deadlines.DEFAULT_BLOCKS), clock);
    }

    @Produces
    @Singleton
    Faucet faucet(Wallets wallets, Nodes nodes, TransferSubmitter transfers, Clock clock) {
        return new Faucet(
                wallets,
                nodes,
                transfers,
                config.enabled(),
                Amount.ofMon(config.maxAmount()),
                new Quota(config.recipientPerDay(), Duration.ofDays(1), clock),
                new Quota(config.clientPerHour(), Duration.ofHours(1), clock));
    }
}
