package dev.rensa.cli.session;

import dev.rensa.client.RensaWallet;
import org.jspecify.annotations.Nullable;

/** What a command is about to send. The advice after a refusal depends on it. */
public sealed interface Intent {

    /** A wallet spends what it has. The asset is null for coins, and for several assets. */
    record Spend(RensaWallet payer, @Nullable String asset) implements Intent {}

    /** A wallet pays the lines of a table, or issues them. The asset is null for coins. */
    record Payout(RensaWallet payer, @Nullable String asset, boolean issues) implements Intent {}

    /** The issuer moves what a holder has. */
    record Reclaim(String asset) implements Intent {}

    /** The faucet pays. */
    record TestCoins() implements Intent {}

    /** The wallet gets a receipt from a node. */
    record Proof() implements Intent {}

    /** Anything else. It costs at most a fee. */
    record Other() implements Intent {}
}
