package dev.rensa.node.simulation;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** Honest accounts that pay without a pause. Each has its own node, and repeats a payment that this node has lost. */
final class Customers {

    /** They are the first accounts of {@link Money}. The other funded ones are free for other roles. */
    static final int COUNT = 4;

    /** At least one payment per block, so that no leader is ever idle. */
    private static final long PAUSE_MILLIS = QuorumRules.DEFAULT_SPACING_MILLIS;

    /**
     * A customer waits while it has this many open payments. The simulation's blocks are small, so distant validators under
     * a flood carry fewer payments than are offered, and an unlimited backlog would outgrow every deadline.
     */
    private static final int MAX_OPEN = 50;

    /** All seeds of a genesis send the same payments, so each is signed once. */
    private static final Map<List<Object>, Transaction> SIGNED = new ConcurrentHashMap<>();

    private final World world;
    private final List<Customer> customers;
    private int turn;

    /** The times are those of the first attempts, by nonce. */
    private record Customer(int account, SimulatedNode node, List<Long> sentMillis) {

        PublicKey key() {
            return Money.account(account).publicKey();
        }
    }

    /** Begins to pay at these nodes. */
    Customers(World world, List<SimulatedNode> nodes) {
        this.world = world;
        this.customers = IntStream.range(0, COUNT)
                .mapToObj(account -> new Customer(account, nodes.get(account % nodes.size()), new ArrayList<>()))
                .toList();
        payNext();
    }

    private void payNext() {
        world.schedule().after(PAUSE_MILLIS, this::payNext);
        Customer customer = customers.get(turn++ % COUNT);
        if (customer.node().isUp()) {
            long nonce = customer.node().nextNonceOf(customer.key());
            if (nonce - customer.node().chain().account(customer.key()).nextNonce() >= MAX_OPEN) {
                return;
            }
            if (nonce == customer.sentMillis().size()) {
                customer.sentMillis().add(world.schedule().nowMillis());
            }
            world.submit(customer.node(), payment(customer.account(), nonce));
        }
    }

    private Transaction payment(int account, long nonce) {
        PublicKey shop = Money.account(Money.FUNDED).publicKey();
        return SIGNED.computeIfAbsent(
                List.of(world.nodes().getFirst().chain().networkHash(), account, nonce),
                _ -> world.money().sign(Money.account(account), nonce, shop, 1, 10, 0));
    }

    /** When the oldest payment was sent that its customer's node does not show as final. */
    OptionalLong oldestOpenMillis() {
        return customers.stream()
                .flatMap(customer -> customer.sentMillis().stream()
                        .skip(customer.node().chain().account(customer.key()).nextNonce())
                        .limit(1))
                .mapToLong(millis -> millis)
                .min();
    }
}
