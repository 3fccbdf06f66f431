package dev.rensa.wallet.transfer.dbrestore;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.writer.Outbox;
import dev.rensa.wallet.transfer.writer.TransferJournal;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes an idle quorum network produce the block that the {@link RecoveryPhase} waits for, by sending an empty
 * transaction (the filler). A plain payment causes a block by itself. A sale or refund must wait for the block: with
 * data from a stale node, the wallet could choose other operations than in a transaction that the database has lost.
 * Thread-safe.
 */
public final class BlockTrigger {

    private final RecoveryPhase phase;
    private final TransferWriter writer;
    private final Outbox outbox;
    private final Nodes nodes;

    /**
     * The last filler. One filler per generation (one run of the recovery phase) is enough, because a filler never
     * expires. Written by the writer thread.
     */
    private volatile @Nullable Sent sent;

    private record Sent(long generation, TransferId filler) {}

    public BlockTrigger(RecoveryPhase phase, TransferWriter writer, Outbox outbox, Nodes nodes) {
        this.phase = phase;
        this.writer = writer;
        this.outbox = outbox;
        this.nodes = nodes;
    }

    /**
     * Like {@link RecoveryPhase#require(RecoveryNeed)}. If only a new block is missing, it first sends a transaction without
     * operations.
     *
     * @param sender an account that the ledger knows; called only if the transaction is needed
     */
    public void require(RecoveryNeed need, Supplier<Optional<Account>> sender) {
        phase.require(() -> {
            requestBlock(sender);
            return phase.allows(need);
        });
    }

    /** Sends an empty transaction if the phase waits only for a new block. Does not wait for the block. */
    public void requestBlock(Supplier<Optional<Account>> sender) {
        RecoveryPhase.State now = phase.state();
        if (now.waitsOnlyForNewBlock()
                && fillerOf(now.generation()).isEmpty()
                && nodes.requireNetwork().isQuorum()) {
            sender.get().ifPresent(account -> trigger(account, now.generation()));
        }
    }

    /** The filler of a generation. The filler's block was created after the generation began, despite clock skew. */
    public Optional<TransferId> fillerOf(long generation) {
        return Optional.ofNullable(sent)
                .filter(it -> it.generation() == generation)
                .map(Sent::filler);
    }

    private void trigger(Account from, long generation) {
        Network network = nodes.requireNetwork();
        AccountView view = nodes.ask(node -> node.account(new Address(network.addressPrefix(), from.key()).toString()));
        writer.run(network.hash(), state -> {
            if (fillerOf(generation).isPresent()
                    || view.balance() < network.minimumFee().mon()) {
                return;
            }
            TransferJournal journal = state.journal();
            TransferRequest request = new TransferRequest(
                    network.hash(), from, Order.Assets.empty(network.minimumFee()), null, "", Transition.WALLET);
            long now = journal.now();
            Transfer filler = Transfer.requested(journal.nextId(now), request, Transfer.GAP_FILLER, now);
            state.loader().claim(List.of(from.key()));
            if (state.leases().holds(from.key())) {
                state.nonceSync().apply(from.key(), view);
                state.open().add(filler);
            }
            outbox.add(state.sequencer()
                    .acceptAndSign(List.of(
                            new Transition(filler, Transition.WALLET, "makes an idle network produce a block", null))));
            sent = new Sent(generation, filler.id());
        });
    }
}
