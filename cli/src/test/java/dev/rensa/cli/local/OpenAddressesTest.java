package dev.rensa.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenAddressesTest {

    @ParameterizedTest
    @CsvSource({
        "192.0.2.10, 192.0.2.10, listens on port 8090 at 192.0.2.10.",
        "shop-pc, 0.0.0.0, at all addresses. It announces shop-pc.",
        "localhost, 127.0.0.1, at 127.0.0.1. It announces localhost.",
        ", 192.0.2.10, at 192.0.2.10.",
        "2001:db8::1, 2001:db8::1, at 2001:db8:0:0:0:0:0:1.",
        "shop-pc, 127.0.1.1, --serve shop-pc --all-addresses opens the port in every network of this machine.",
        "192.0.2.10, , ./rensa up --serve ADDRESS chooses another address."
    })
    void shouldSayWhereAServiceListensOrWhatToDo(String announced, String bound, String text) {
        List<InetAddress> addresses =
                Stream.ofNullable(bound).map(InetAddress::ofLiteral).toList();

        OpenAddresses open = new OpenAddresses(ProcessName.WALLET, Optional.ofNullable(announced), 8090, addresses);

        assertThat(open.describe().orElseThrow()).endsWith(text);
    }

    @Test
    void shouldNotTakeASilentServiceForReachable(@TempDir Path folder) throws IOException {
        NetworkHome home = new TestHome(folder).home;
        home.remember(NetworkSettings.defaults(-33).with(OutsideLinks.NONE.with(LinkEntry.SERVE, "203.0.113.7")));

        assertThat(OpenAddresses.askOrExpect(ProcessName.WALLET, home).problem())
                .isPresent();
    }
}
