package dev.rensa.wallet.joint;

import dev.rensa.service.database.Database;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs each {@link AccountEdit} in a transaction of its own. Thread-safe. */
@Singleton
public final class AccountEditor {

    private final Database database;
    private final JointAccountStore accounts;
    private final ProposalStore proposals;
    private final Nodes nodes;
    private final Clock clock;

    public AccountEditor(
            Database database, JointAccountStore accounts, ProposalStore proposals, Nodes nodes, Clock clock) {
        this.database = database;
        this.accounts = accounts;
        this.proposals = proposals;
        this.nodes = nodes;
        this.clock = clock;
    }

    /** Runs a person's step. The account may have been removed meanwhile. */
    <T> T get(JointAccount account, Function<AccountEdit, T> work) {
        return attempt(account, work).orElseThrow(JointAccounts::unknown);
    }

    /** Runs a job's step, unless the account was removed. */
    void run(JointAccount account, Consumer<AccountEdit> work) {
        var _ = attempt(account, edit -> {
            work.accept(edit);
            return true;
        });
    }

    private <T> Optional<T> attempt(JointAccount account, Function<AccountEdit, T> work) {
        Network network = nodes.requireNetwork();
        if (!network.hash().equals(account.network())) {
            return Optional.empty();
        }
        return accounts.locked(account.id(), present -> {
            AccountEdit edit = new AccountEdit(present, accounts, proposals, network, clock.millis());
            T result = work.apply(edit);
            if (!edit.steps().isEmpty()) {
                database.write(sql -> ProposalEvents.append(sql, edit.steps()));
            }
            return result;
        });
    }
}
