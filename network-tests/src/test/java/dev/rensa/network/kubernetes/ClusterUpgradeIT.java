package dev.rensa.network.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The released chart and images, upgraded to this checkout and rolled back while a client pays. */
@Tag("cluster")
class ClusterUpgradeIT {

    /** Without it a wallet refuses a database that a newer version has migrated; see docs/kubernetes.md. */
    private static final String PERMIT_ROLLBACK =
            "--set=wallet.config.quarkus\\.flyway\\.ignore-future-migrations=true";

    @Test
    void shouldPayOnceThroughAnUpgradeAndARollback() {
        try (Namespace namespace = Namespace.create()) {
            Installation network = new Installation(namespace);
            String released = System.getProperty("cluster.released.tag");
            namespace.createSecret("wallet-admin", "admin-key", Installation.KEY);
            network.install(
                    Path.of(System.getProperty("cluster.released.chart")), released, ClusterIT.VALUES, PERMIT_ROLLBACK);
            network.awaitAgreement(3);
            Shop shop = new Shop(namespace, network);

            shop.payDuring(() -> network.install(ClusterIT.VALUES));

            assertThat(images(namespace)).hasSize(5).allMatch(image -> image.endsWith(Namespace.TAG));
            shop.assertEachPaidOnce(3);

            shop.payDuring(() -> namespace.helm("rollback", "rensa", "--wait", "--timeout=6m"));

            assertThat(images(namespace)).hasSize(5).allMatch(image -> image.endsWith(released));
            shop.assertEachPaidOnce(3);
            network.awaitIndex();
        }
    }

    private static List<String> images(Namespace namespace) {
        return namespace.ofPods(Installation.PODS, ".spec.containers[0].image");
    }
}
