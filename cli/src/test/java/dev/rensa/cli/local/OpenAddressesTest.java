package dev.rensa.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenAddressesTest {

    @ParameterizedTest
    @CsvSource({
        "192.0.2.10, 192.0.2.10, listens on port 8090 at 192.0.2.10.",
        "shop-pc, 0.0.0.0, at all addresses. It announces shop-pc.",
        "localhost, 127.0.0.1, listens on port",
        ", 192.0.2.10, listens on port",
        "shop-pc, 127.0.1.1, No other machine reaches wallet at shop-pc",
        "192.0.2.10, , ./rensa up --serve ADDRESS"
    })
    void shouldSayWhereAServiceListensOrWhatToDo(String announced, String bound, String text) {
        List<InetAddress> addresses =
                Stream.ofNullable(bound).map(InetAddress::ofLiteral).toList();

        OpenAddresses open = new OpenAddresses(ProcessName.WALLET, Optional.ofNullable(announced), 8090, addresses);

        assertThat(open.describe().orElseThrow()).contains(text);
    }
}
