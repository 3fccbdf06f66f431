package dev.rensa.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.cli.local.restore.NetworkRestore;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A setting of the user is used or refused. */
class LaunchSettingsTest {

    private static final ProcessName NODE = ProcessName.node(1);

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "QUARKUS_HTTP_HOST=0.0.0.0, only on this machine",
        "rensa_peer_port=1, --peer-port",
        "RENSA_DATA_DIR=elsewhere, RENSA_HOME",
        "RENSA_TRUSTED_BLOCK=, network/trusted-block",
        "RENSA_SERVICE_JAVA_TOOL_OPTIONS=-ea \"-Drensa.lab.enabled=true\", --lab"
    })
    void shouldRefuseAVariableThatItCannotUse(String variable, String advice) throws IOException {
        TestHome test = new TestHome(folder, variable);
        test.write("network/trusted-block", "7:ab:9\n");

        assertThatThrownBy(() -> settings(test)).hasMessageContainingAll("in the variable", advice);
    }

    @ParameterizedTest
    @CsvSource({
        "LISTEN, 192.0.2.1, 192.0.2.1, false, false",
        "LISTEN, 2001:db8::1, 192.0.2.1, true, false",
        "NETWORK, ab, 2001:db8::1, true, false",
        "SERVE, shop.example, 2001:db8::1, false, true",
        "NAME, cafe, 2001:db8::1, false, false"
    })
    void shouldKeepIpv6UnderWslOnlyForOtherMachines(
            LinkEntry link, String value, String own, boolean ofNode, boolean ofWallet) {
        OutsideLinks links = OutsideLinks.NONE.with(link, value);
        List<InetAddress> addresses = List.of(InetAddress.ofLiteral(own));

        assertThat(Wsl.needsIpv6(NODE, links, addresses)).isEqualTo(ofNode);
        assertThat(Wsl.needsIpv6(ProcessName.WALLET, links, addresses)).isEqualTo(ofWallet);
    }

    @Test
    void shouldOpenIpv4SocketsUnderWsl() throws IOException {
        assertThat(settings(new TestHome(folder, "WSL_DISTRO_NAME=Ubuntu"))).containsEntry(Wsl.ONLY_IPV4, "true");
    }

    @Test
    void shouldLeaveIpv6ToTheUserUnderWsl() throws IOException {
        TestHome test =
                new TestHome(folder, "WSL_DISTRO_NAME=Ubuntu", "JAVA_TOOL_OPTIONS=-Djava.net.preferIPv4Stack=false");

        assertThat(settings(test)).doesNotContainKey(Wsl.ONLY_IPV4);
    }

    @ParameterizedTest
    @CsvSource({
        "config/application.properties, quarkus.http.port",
        "config/application.properties, %prod.quarkus.http.port",
        ".env, QUARKUS_HTTP_PORT",
        "own.properties, quarkus.http.port"
    })
    void shouldRefuseAnotherPortInAFileAndAcceptTheSame(String name, String setting) throws IOException {
        TestHome test = new TestHome(folder, "QUARKUS_CONFIG_LOCATIONS=own.properties");

        Path file = test.write("node-1/" + name, setting + "=1");
        assertThatThrownBy(() -> settings(test)).hasMessageContainingAll(file.toString(), "--node-port");

        test.write("node-1/" + name, setting + "=8081");
        assertThat(settings(test)).containsEntry("quarkus.http.port", "8081");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLetAServiceKeepTheSlotOfARestoreUntilTheNextOne(boolean isWallet) throws IOException {
        ProcessName name = isWallet ? ProcessName.WALLET : ProcessName.EXPLORER;
        String setting = "rensa." + name + ".trusted-block";
        String hash = "ab".repeat(32);
        TestHome test = new TestHome(folder);
        test.write(name + "/config/application.properties", setting + "=7:" + hash + ":9");

        test.write("network/trusted-block", "20:" + hash);
        LaunchSettings settings = LaunchSettings.ofService(name, test.home, test.home.settings());
        assertThat(settings.toMap()).doesNotContainKey(setting);

        test.write("network/trusted-block", "20:" + hash + ":30");
        assertThatThrownBy(() -> LaunchSettings.ofService(name, test.home, test.home.settings()))
                .hasMessageContaining(setting);
    }

    @Test
    void shouldNameAllItsNodesAsOwnNodes() throws IOException {
        Map<String, String> settings = walletSettings(new TestHome(folder));

        assertThat(settings.get("rensa.wallet.own-nodes")).contains(",").isEqualTo(settings.get("rensa.wallet.nodes"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"RENSA_WALLET_NODES=http://partner:8080", "RENSA_WALLET_OWN_NODES=dns"})
    void shouldLeaveTheOwnNodesToAUserWhoNamesNodes(String variable) throws IOException {
        assertThat(walletSettings(new TestHome(folder, variable))).doesNotContainKey("rensa.wallet.own-nodes");
    }

    @Test
    void shouldGiveWayToSettingsThatItOnlyProposes() throws IOException {
        TestHome test = new TestHome(folder, "RENSA_PEER_GROUP=office");
        FolderGroup.createIfMissing(test.home);
        test.write("node-1/config/application.properties", "rensa.name=bank");

        assertThat(settings(test))
                .doesNotContainKeys("rensa.peer.group", "rensa.name")
                .containsEntry("rensa.peer.admit-ungrouped", "true");
    }

    @ParameterizedTest
    @CsvSource({
        "-Xmx2g, -Xmx256m",
        "-XX:MaxRAMPercentage=50, -Xmx256m",
        "-XX:+UseG1GC, -XX:+UseSerialGC",
        "-XX:-UseCompactObjectHeaders, -XX:+UseCompactObjectHeaders"
    })
    void shouldDropOnlyTheJvmOptionThatTheUserReplaces(String own, String replaced) {
        List<String> expected = new ArrayList<>(walletWith(""));
        assertThat(expected.remove(replaced)).isTrue();

        assertThat(walletWith(own)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "-XX:+UseZGC, true",
        "-Xmx48m, false",
        "-Xms256m, false",
        "-Xmn128m, false",
        "-XX:MinHeapSize=128m, false",
        "-XX:InitialRAMPercentage=2, false"
    })
    void shouldStartANodeWithASmallHeapUnlessTheUserSizesIt(String own, boolean isSmall) {
        ServiceCommand node = new ServiceCommand(ServiceKind.NODE, Map.of(), Map.of("JAVA_TOOL_OPTIONS", own));

        assertThat(node.ofJava(List.of()).contains("-Xms64m")).isEqualTo(isSmall);
    }

    @ParameterizedTest
    @CsvSource({"node-2, rensa.trusted-block", "node-2, rensa.lab.enabled", "wallet, rensa.wallet.trusted-block"})
    void shouldRefuseBeforeARestoreWhatItWouldRefuseAfterwards(String process, String setting) throws IOException {
        TestHome test = new TestHome(folder);
        Path backup = test.write("network/genesis.json", "{}").getParent();
        test.write(process + "/config/application.properties", setting + "=true");

        assertThatThrownBy(() -> new NetworkRestore(test.home, backup, test.terminal).run(Optional.empty()))
                .hasMessageContainingAll(setting, "Remove that setting");
    }

    private static List<String> walletWith(String options) {
        return new ServiceCommand(ServiceKind.WALLET, Map.of(), Map.of("JDK_JAVA_OPTIONS", options)).ofJava(List.of());
    }

    private static Map<String, String> settings(TestHome test) throws IOException {
        return LaunchSettings.ofService(NODE, test.home, test.home.settings()).toMap();
    }

    private static Map<String, String> walletSettings(TestHome test) throws IOException {
        return LaunchSettings.ofService(ProcessName.WALLET, test.home, test.home.settings())
                .toMap();
    }
}
