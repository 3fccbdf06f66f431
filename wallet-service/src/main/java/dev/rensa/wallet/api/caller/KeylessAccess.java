package dev.rensa.wallet.api.caller;

import dev.rensa.service.http.HttpProblem;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.problem.WalletProblem;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Decides whether a wallet that has no key serves its own machine. Only a test network permits that, because every
 * local process, and every proxy that adds no header, would be an administrator.
 *
 * @param network empty until a node has answered
 */
record KeylessAccess(Supplier<Optional<Network>> network) {

    /** A wallet that has just started learns its network within this time. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private static final Duration PAUSE = Duration.ofMillis(20);

    boolean isUndecided() {
        return network.get().isEmpty();
    }

    boolean isPermitted() {
        return network.get().filter(Network::development).isPresent();
    }

    /** Blocks for a short time while the network is unknown. */
    void awaitDecision() {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (isUndecided() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** Why a call without a key was not admitted. */
    ProblemException refusal() {
        return network.get().filter(known -> !known.development()).isPresent()
                ? new ProblemException(
                        HttpProblem.ADMIN_KEY_REQUIRED,
                        "this network has no public faucet, so every call needs a key, and this wallet has none: set"
                                + " rensa.wallet.access.admin-key, and restart the wallet")
                : new ProblemException(
                        WalletProblem.NO_NODE,
                        "this wallet has no API key, so it serves only a test network, and it has reached no node"
                                + " yet: start a node, or set rensa.wallet.access.admin-key");
    }
}
