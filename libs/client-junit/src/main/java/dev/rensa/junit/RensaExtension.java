package dev.rensa.junit;

import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import java.lang.reflect.Parameter;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Carries out {@link RensaTest}. It uses only what JUnit 5 and 6 have in common. */
final class RensaExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback, ParameterResolver {

    private static final ExtensionContext.Namespace OURS = ExtensionContext.Namespace.create(RensaExtension.class);
    private static final Coins FUNDS = Coins.of(1_000);

    /** Not closeable, because JUnit would close the shared network together with a store. */
    private record Lease(RensaNetwork network, boolean shared) {}

    @Override
    public void beforeAll(ExtensionContext context) {
        // The start does not count against the time limit of the first test.
        network(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        Supplier<String> logs = network(context).logsFromNow();
        context.getStore(OURS).put("logs", logs);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        boolean failed = context.getExecutionException()
                .filter(e -> !(e instanceof TestAbortedException))
                .isPresent();
        if (failed && context.getStore(OURS).get("logs") instanceof Supplier<?> logs) {
            System.err.println("Rensa's logs during " + context.getDisplayName() + ":\n" + logs.get());
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (context.getStore(OURS).remove(context.getUniqueId()) instanceof Lease lease) {
            if (context.getExecutionException().isPresent()) {
                System.err.println("Rensa's logs:\n" + lease.network().logs());
            }
            if (!lease.shared()) {
                lease.network().close();
            }
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == RensaNetwork.class || type == Rensa.class || type == RensaWallet.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameterContext, ExtensionContext context) {
        Parameter parameter = parameterContext.getParameter();
        RensaNetwork network = network(context);
        if (parameter.getType() == RensaWallet.class) {
            return network.newWallet(parameter.getName(), FUNDS);
        }
        return parameter.getType() == Rensa.class ? network.client() : network;
    }

    /** The network of the nearest class with the annotation. Nested classes use that of their outer class. */
    @SuppressWarnings("deprecation") // JUnit 5 lacks the successor of getOrComputeIfAbsent.
    private static RensaNetwork network(ExtensionContext context) {
        Optional<RensaTest> annotation = AnnotationSupport.findAnnotation(context.getElement(), RensaTest.class);
        if (annotation.isEmpty()) {
            return network(context.getParent().orElseThrow());
        }
        boolean shared = annotation.get().shared();
        Lease lease = context.getStore(OURS)
                .getOrComputeIfAbsent(
                        context.getUniqueId(),
                        id -> new Lease(shared ? RensaNetwork.shared() : RensaNetwork.start(), shared),
                        Lease.class);
        return Objects.requireNonNull(lease).network();
    }
}
