package dev.rensa.service.listen;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The machine, its name server and its sockets are fakes. */
class ListeningPortTest {

    private static final InetAddress OFFICE = InetAddress.ofLiteral("192.0.2.10");
    private static final InetAddress OTHER = InetAddress.ofLiteral("2001:db8::1");

    private final List<InetAddress> named = new ArrayList<>(List.of(OFFICE));
    private final Set<InetAddress> present = new HashSet<>(Set.of(OFFICE, OTHER));
    private final Set<InetAddress> taken = new HashSet<>();
    private final List<InetAddress> open = new ArrayList<>();
    private final ListeningPort port = new ListeningPort("host", 7400, () -> named, present::contains, this::bind);

    @Test
    void shouldWaitForAMissingAddressAndOpenNoOther() {
        present.remove(OFFICE);
        assertThat(port.refresh()).isEmpty();
        assertThat(open).isEmpty();

        present.add(OFFICE);
        port.refresh();
        port.refresh();

        assertThat(open).containsExactly(OFFICE);
    }

    @Test
    void shouldCloseAnAddressThatIsNoLongerWanted() {
        named.add(OTHER);
        port.refresh();
        assertThat(open).containsExactly(OFFICE, OTHER);

        named.remove(OFFICE);
        port.refresh();

        assertThat(open).containsExactly(OTHER);
    }

    @Test
    void shouldKeepItsServerDuringAnOutageButNotReportALostAddress() {
        port.refresh();
        assertThat(port.addresses()).containsExactly("192.0.2.10");

        named.clear();
        present.clear();
        port.refresh();

        assertThat(open).containsExactly(OFFICE);
        assertThat(port.addresses()).isEmpty();
    }

    @Test
    void shouldReportATakenPortAndTryItAgain() {
        named.add(OTHER);
        taken.add(OFFICE);
        assertThat(port.refresh()).containsInstanceOf(BindException.class);

        taken.clear();

        assertThat(port.refresh()).isEmpty();
        assertThat(open).containsExactly(OTHER, OFFICE);
    }

    @Test
    void shouldStayClosed() {
        port.refresh();

        port.close();
        port.refresh();

        assertThat(open).isEmpty();
    }

    private Future<ListeningPort.OpenServer> bind(InetSocketAddress place) {
        if (taken.contains(place.getAddress())) {
            return Future.failedFuture(new BindException());
        }
        open.add(place.getAddress());
        return Future.succeededFuture(
                new ListeningPort.OpenServer(place.getPort(), () -> open.remove(place.getAddress())));
    }
}
