package dev.rensa.service.listen;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BoundHostTest {

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, 192.0.2.1 2001:db8::1, 192.0.2.1",
        "192.0.2.1, 192.0.2.2 192.0.2.1, 192.0.2.1",
        "192.0.2.1, 2001:db8::1, 192.0.2.1",
        "192.0.2.1, 198.51.100.1, 192.0.2.1",
        "2001:db8::1, 198.51.100.1, 2001:db8::1",
        "127.0.0.2, 192.0.2.1, 192.0.2.1",
        "169.254.7.7, 192.0.2.1, 192.0.2.1",
        "2001:db8::1, 192.0.2.1 2001:db8::1, 192.0.2.1",
        "203.0.113.7, 192.0.2.1 203.0.113.7, 192.0.2.1"
    })
    void shouldKeepTheFirstAddressOfANameThatTheMachineHas(String before, String after, String chosen) {
        Iterator<String> answers = List.of(before, after).iterator();
        BoundHost host = new BoundHost(
                () -> parse(answers.next()), address -> !address.equals(InetAddress.ofLiteral("203.0.113.7")));

        assertThat(host.addresses()).isEqualTo(parse(before));
        assertThat(host.addresses()).isEqualTo(parse(chosen));
    }

    private static List<InetAddress> parse(String addresses) {
        return Stream.of(addresses.split(" ")).map(InetAddress::ofLiteral).toList();
    }
}
