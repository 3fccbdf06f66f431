package dev.rensa.network.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packaged services follow the addresses of their machine without a restart. */
@Tag("long")
class ChangingAddressesIT {

    private static final String FIRST = "192.0.2.10";
    private static final String SECOND = "192.0.2.110";

    @TempDir
    Path work;

    @Test
    void shouldOpenALateAddressAndOthersOnlyOnRequest() throws IOException {
        try (Office office = new Office(work, "shop", "tablet")) {
            Computer shop = office.computer("shop");
            Computer tablet = office.computer("tablet");
            assertThat(shop.attempt("./rensa up --listen ledger.tablet.example").output())
                    .contains("Nothing was started");
            shop.run("./rensa up --quorum 1 --nodes 1 --listen " + FIRST + " --serve " + FIRST);
            assertThat(shop.run("./rensa status")).contains("node-1 listens on port 7401 at " + FIRST + ".");

            shop.wakeAt(SECOND);
            assertThat(shop.attempt("./rensa status").output()).contains("--listen ADDRESS", "--serve ADDRESS");
            assertThat(shop.run("./rensa down; ./rensa up")).doesNotContain("--join", "/till");
            assertThat(shop.openPorts()).isEmpty();

            shop.wakeAt(FIRST);
            shop.await(
                    "the peer port is open",
                    "http://127.0.0.1:9001/q/listening",
                    it -> it.toString().contains(FIRST));
            awaitTill(tablet, FIRST);

            shop.run("./rensa up --serve shop.example --all-addresses");
            shop.wakeAt(SECOND);
            awaitTill(tablet, SECOND);
            tablet.run("curl -fsS -o till.html -H 'Host: shop.example:8090' http://" + SECOND + ":8090/till");
        }
    }

    private static void awaitTill(Computer tablet, String host) {
        tablet.await(
                "the till answers",
                "-o till.html -w '%{size_download}' -f http://" + host + ":8090/till",
                bytes -> bytes.asInt() > 0);
    }
}
