package dev.rensa.explorer.traffic;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.observe.ObservedNode;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.NodeUnavailableException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Sends a few payments each second for a minute. One thread calls {@link #tick}; any thread may start and stop. */
public final class SampleTraffic {

    private static final int SECONDS = 60;
    private static final int MAX_PAYMENTS_PER_ACCOUNT = 3;
    private static final long CENT_MON = Amount.ofCoins("0.01").mon();
    private static final int MAX_CENTS = 100;
    private static final Amount LOW_BALANCE = Amount.ofCoins(10);
    private static final Amount FUNDING = Amount.ofCoins(1_000);
    private static final List<SampleAccount> SHOPS =
            List.of(SampleAccount.BAKERY, SampleAccount.BOOKSHOP, SampleAccount.FLORIST, SampleAccount.TEA_HOUSE);
    private static final Logger LOG = Logger.getLogger(SampleTraffic.class);

    private final NodeDirectory directory;
    private final Supplier<Optional<Genesis>> network;
    private final RandomGenerator random;
    private final AtomicInteger secondsLeft = new AtomicInteger();
    private volatile @Nullable String problem;

    public SampleTraffic(NodeDirectory directory, Supplier<Optional<Genesis>> network, RandomGenerator random) {
        this.directory = directory;
        this.network = network;
        this.random = random;
    }

    /** The state of the sample payments. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record TrafficInfo(
            boolean available, boolean running, @Nullable String problem) {}

    public TrafficInfo info() {
        return new TrafficInfo(testNetwork().isPresent(), secondsLeft.get() > 0, problem);
    }

    public void start() {
        problem = null;
        secondsLeft.set(SECONDS);
    }

    public void stop() {
        secondsLeft.set(0);
    }

    /** Sends the payments of one second. */
    public void tick() {
        if (secondsLeft.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            testNetwork().ifPresent(this::send);
        }
    }

    private Optional<Genesis> testNetwork() {
        return network.get().filter(SampleAccount::existOn);
    }

    private void send(Genesis genesis) {
        List<ObservedNode> nodes = directory.reachable().stream()
                .flatMap(node -> directory.client(node).stream())
                .toList();
        String failure = nodes.isEmpty() ? "No node answers." : null;
        for (int i = 0; i < SHOPS.size() && !nodes.isEmpty(); i++) {
            try {
                // An account always uses the same node, because that node knows its pending nonces first.
                fund(genesis, SHOPS.get(i), nodes.getFirst());
                spend(genesis, i, nodes.get(i % nodes.size()));
            } catch (NodeUnavailableException | NodeRefusalException e) {
                LOG.debug("A sample payment failed", e);
                failure = e.getMessage();
            }
        }
        problem = failure;
    }

    private static void fund(Genesis genesis, SampleAccount shop, ObservedNode node) throws NodeRefusalException {
        String address = shop.address(genesis);
        // A pending balance excludes incoming payments. The mempool is read first, because a block may arrive.
        boolean underWay = node.mempoolOf(SampleAccount.FAUCET.address(genesis)).transactions().stream()
                .anyMatch(payment -> address.equals(payment.recipient()));
        if (!underWay && node.account(address).pendingBalance() < LOW_BALANCE.mon()) {
            long nonce = node.account(SampleAccount.FAUCET.address(genesis)).pendingNextNonce();
            node.submit(SampleAccount.FAUCET.pay(genesis, nonce, shop, FUNDING));
        }
    }

    private void spend(Genesis genesis, int index, ObservedNode node) throws NodeRefusalException {
        SampleAccount shop = SHOPS.get(index);
        AccountView account = node.account(shop.address(genesis));
        if (Math.min(account.balance(), account.pendingBalance()) < LOW_BALANCE.mon()) {
            return;
        }
        int payments = 1 + random.nextInt(MAX_PAYMENTS_PER_ACCOUNT);
        for (int i = 0; i < payments; i++) {
            SampleAccount recipient = SHOPS.get((index + random.nextInt(1, SHOPS.size())) % SHOPS.size());
            Amount amount = Amount.ofMon(CENT_MON * (1 + random.nextInt(MAX_CENTS)));
            node.submit(shop.pay(genesis, account.pendingNextNonce() + i, recipient, amount));
        }
    }
}
