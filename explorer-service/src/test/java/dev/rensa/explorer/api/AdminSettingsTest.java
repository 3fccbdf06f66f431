package dev.rensa.explorer.api;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.service.http.ProblemException;
import dev.rensa.service.origin.RequestOrigin;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Behind a proxy on the explorer's own machine, which passes the name on under which people call it. */
class AdminSettingsTest {

    private static final String KEY = "the explorer's key";

    private final AdminSettings guard = new AdminSettings(Optional.of(KEY), Set.of("explorer.example"));

    @Test
    void shouldObeyABrowserUnderAnAllowedNameWithTheKey() {
        assertThatCode(() -> guard.require(browser("explorer.example"), KEY)).doesNotThrowAnyException();
        assertThatCode(() -> guard.require(browser("Explorer.example:8070"), KEY))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> guard.require(browser("explorer.example"), "another"))
                .hasMessageContaining("admin key");
    }

    @Test
    void shouldNameTheSettingWhereTheNameIsNotAllowed() {
        assertThatThrownBy(() -> guard.require(browser("another.example"), KEY))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("rensa.explorer.allowed-hosts");
    }

    @Test
    void shouldObeyNobodyThroughAProxyWithoutAKey() {
        AdminSettings open = new AdminSettings(Optional.empty(), Set.of("explorer.example"));

        assertThatThrownBy(() -> open.require(browser("explorer.example"), null))
                .hasMessageContaining("not through a proxy");
    }

    private static RequestOrigin browser(String host) {
        return new RequestOrigin("127.0.0.1", host, Optional.of("https://" + host), true);
    }
}
