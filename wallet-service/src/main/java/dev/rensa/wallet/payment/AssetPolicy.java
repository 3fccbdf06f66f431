package dev.rensa.wallet.payment;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Order;
import java.util.List;
import java.util.Optional;

/** Applies a wallet's policy to requests for assets. Single requests and payouts both pass here. Thread-safe. */
final class AssetPolicy {

    private AssetPolicy() {}

    /** A policy counts only coins, so a wallet with any limit refuses assets. */
    static void requireAllowed(Optional<Policy> policy, List<Order> orders) {
        if (orders.getFirst().assets() != null
                && policy.filter(limits -> !limits.equals(Policy.NONE)).isPresent()) {
            throw new ProblemException(
                    WalletProblem.ASSET_NOT_ALLOWED, "this wallet's policy has limits, and none of them is for assets");
        }
    }
}
