package dev.rensa.wallet.shop.sale.model;

import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.node.Node;
import java.lang.reflect.Proxy;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.ReflectionSupport;

/** One of the operator's nodes. It can be down, or stale: ready, but without peers and so without new blocks. */
final class TownNode {

    private final String url;
    private final FakeChain network;
    private final boolean isValidator;

    private volatile FakeNode fake;
    private @Nullable FakeChain stale;

    /** A validator can tell the wallet that it is current. A follower shows that only with a new block. */
    TownNode(String url, FakeChain network, boolean isValidator) {
        this.url = url;
        this.network = network;
        this.isValidator = isValidator;
        fake = connected();
    }

    FakeNode fake() {
        return fake;
    }

    /** The wallet's connection. It hides the certificates, whose signatures would take much of the time. */
    @SuppressWarnings("ReferenceEquality") // The proxy equals only itself.
    Node client() {
        return (Node) Proxy.newProxyInstance(
                Node.class.getClassLoader(),
                new Class<?>[] {Node.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "equals" -> self == arguments[0];
                    case "hashCode" -> url.hashCode();
                    default -> ReflectionSupport.invokeMethod(method, fake, arguments);
                });
    }

    void freezeAt(long height) {
        stale = network.copyUpTo(height);
        fake = new FakeNode(url, stale);
    }

    void followLedgerTime() {
        if (stale != null) {
            stale.moveClockTo(Instant.ofEpochMilli(network.timeMillis()));
        }
    }

    /** Ends every fault. A stale node passes on the transactions that it has taken. */
    void rejoin() {
        if (stale != null) {
            network.submit(stale.waiting());
            stale = null;
        }
        fake = connected();
    }

    private FakeNode connected() {
        FakeNode node = new FakeNode(url, network);
        node.setHearsQuorum(isValidator);
        return node;
    }
}
