package dev.rensa.network.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tables of docs/reference/settings.md follow from the services' sources. */
class SettingsReferenceTest {

    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));
    private static final Path PAGE = ROOT.resolve("docs/reference/settings.md");
    private static final String MARKER = "<!-- SettingsReferenceTest generates the rest of this page. -->\n";

    @TempDir
    Path folder;

    @Test
    void shouldShowTheSettingsOfTheSources() throws IOException {
        String page = Files.readString(PAGE);
        String fresh = page.substring(0, page.indexOf(MARKER))
                + MARKER
                + section("Node", "node-service/src/main/java/dev/rensa/node/app/settings/NodeConfig.java")
                + section("Wallet", "wallet-service/src/main/java/dev/rensa/wallet/app/WalletConfig.java")
                + section("Explorer", "explorer-service/src/main/java/dev/rensa/explorer/app/ExplorerConfig.java");

        if (Boolean.getBoolean("settings.write")) {
            Files.writeString(PAGE, fresh);
        }

        assertThat(Files.readAllLines(PAGE))
                .as("The page is outdated. Rewrite it: ./rensa test SettingsReferenceTest -Dsettings.write")
                .containsExactlyElementsOf(fresh.lines().toList());
    }

    @Test
    void shouldNameSettingsAsQuarkusDoes() throws IOException {
        String table = tableOf("""
                /**
                 * How long, such as
                 * {@code 3s}.
                 *
                 * <p>For programmers.
                 */
                @WithDefault("5s") Duration maxWait();
                Peer peer();
                interface Peer {
                    /** Addresses. */
                    @WithName("static") Optional<String> staticPeers();
                }
                /** Names. */
                Map<String, String> labels();
                """);

        assertThat(table.lines().skip(2))
                .containsExactly(
                        "| `shop.max-wait` | `5s` | How long, such as `3s`. |",
                        "| `shop.peer.static` | | Addresses. |",
                        "| `shop.labels.\"NAME\"` | | Names. |");
    }

    @Test
    void shouldRefuseASettingWithoutADescription() {
        assertThatThrownBy(() -> tableOf("int port();")).hasMessageContaining("shop.port has no Javadoc");
    }

    private String tableOf(String members) throws IOException {
        String source = "@ConfigMapping(prefix = \"shop\") interface Shop {\n" + members + "}";
        return SettingsTable.of(Files.writeString(folder.resolve("Shop.java"), source));
    }

    private static String section(String service, String source) throws IOException {
        return "\n## " + service + "\n\n" + SettingsTable.of(ROOT.resolve(source));
    }
}
