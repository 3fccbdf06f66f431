package dev.rensa.wallet.api.payment;

import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.node.NodeHealth;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Transfer;
import jakarta.inject.Singleton;
import java.util.Optional;

/** The states of the service and of the network that hold up all transfers. */
@Singleton
final class ServiceDelays implements Delays {
    private final Nodes nodes;
    private final Vault vault;

    ServiceDelays(Nodes nodes, Vault vault) {
        this.nodes = nodes;
        this.vault = vault;
    }

    @Override
    public Optional<Transfer.Reason> of(Transfer transfer) {
        if (transfer.transaction() == null && vault.isLocked()) {
            return reason(WalletProblem.LOCKED, "the vault is locked, so the wallet cannot sign");
        }
        if (nodes.usable().isEmpty()) {
            return reason(WalletProblem.NO_NODE, "the wallet has no usable node");
        }
        return NodeHealth.isStandstillConfirmed(nodes.health())
                ? reason(WalletProblem.STANDSTILL, "the network makes no blocks now")
                : Optional.empty();
    }

    private static Optional<Transfer.Reason> reason(WalletProblem problem, String detail) {
        return Optional.of(new Transfer.Reason(problem.code(), detail));
    }
}
