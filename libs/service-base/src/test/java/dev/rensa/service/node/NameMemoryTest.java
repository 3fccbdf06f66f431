package dev.rensa.service.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.Security;
import org.junit.jupiter.api.Test;

class NameMemoryTest {

    @Test
    void shouldSetTheLimitsThatTheJvmReads() {
        NameMemory.limit(2, 0);

        assertThat(Security.getProperty("networkaddress.cache.ttl")).isEqualTo("2");
        assertThat(Security.getProperty("networkaddress.cache.negative.ttl")).isEqualTo("0");
    }
}
