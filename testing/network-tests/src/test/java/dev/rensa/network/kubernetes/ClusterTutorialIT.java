package dev.rensa.network.kubernetes;

import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.document.Tutorial;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tutorial's part for Kubernetes, in a namespace of its own and with the images of the test. */
@Tag("cluster")
class ClusterTutorialIT {

    @Test
    void shouldDoWhatTheTutorialSays(@TempDir Path work, @TempDir Path home) throws IOException {
        try (Namespace namespace = Namespace.create()) {
            String preparation = """
                # A forwarded port is open only in the network in which kubectl runs.
                [ -z "${RENSA_CLUSTER_EXEC:-}" ] || [ -n "${INSIDE:-}" ] || INSIDE=yes exec $RENSA_CLUSTER_EXEC bash "$PWD/tutorial.sh"
                shopt -s expand_aliases
                alias kubectl='kubectl --namespace=%1$s'
                helm() { command helm "$@" --namespace=%1$s --set=image.registry=,image.tag=%2$s; }
                """.formatted(namespace.name(), Namespace.TAG);

            Tutorial.read("shop/tutorial.md")
                    .sections("On Kubernetes")
                    .replacing("18090", Integer.toString(LocalPorts.free(1).getFirst()))
                    .play(work, home, preparation);
        }
    }
}
