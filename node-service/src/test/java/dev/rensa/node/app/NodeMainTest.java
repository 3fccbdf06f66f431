package dev.rensa.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.runtime.ApplicationLifecycleManager;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class NodeMainTest {

    @Test
    void shouldLeaveItsEndToTheHandlerThatDevModeSets() {
        var usual = ApplicationLifecycleManager.getDefaultExitCodeHandler();
        AtomicInteger handed = new AtomicInteger();
        ApplicationLifecycleManager.setDefaultExitCodeHandler((status, _) -> handed.set(status));
        try {
            NodeMain.exit(7, null);
        } finally {
            ApplicationLifecycleManager.setDefaultExitCodeHandler(usual);
        }

        assertThat(handed).hasValue(7);
    }
}
