package dev.rensa.network.deploy;

import static dev.rensa.network.document.OperatorPage.PRODUCTION;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The values of docs/operate/production.md fit the chart and the guide's other steps. The rehearsal installs them. */
@Tag("system")
class ProductionGuideTest {

    /** Stands for the objects of {@code ./rensa genesis}. */
    private static final String GENERATED = "generated";

    @TempDir
    Path folder;

    private List<Manifest> release;

    @BeforeEach
    void render() throws IOException {
        Path values = Files.writeString(folder.resolve("production.yaml"), PRODUCTION.block("keepAll"));
        release = Manifest.allOf(KubeTools.helm(
                        "template",
                        "rensa",
                        KubeTools.CHART.toString(),
                        "--values=" + values,
                        "--set=production=true,genesis.existingConfigMap=" + GENERATED,
                        "--set=node.validators.ownAdminKeys=true,node.validators.existingSecret=" + GENERATED,
                        "--set=wallet.admin.existingSecret=" + GENERATED,
                        "--set=wallet.masterSecret.existingSecret=" + GENERATED)
                .orFail());
    }

    @Test
    void shouldCreateEverySecretThatThePodsMount() {
        Stream.of("/CN=rensa-ca", "/CN=rensa-node", "openssl rand", "create secret")
                .forEach(words -> PRODUCTION.run(folder, words));

        assertThat(mounted("secretName").filter(name -> !name.equals(GENERATED)))
                .isNotEmpty()
                .allSatisfy(name ->
                        assertThat(folder.resolve("secrets/" + name + ".yaml")).isNotEmptyFile());
    }

    @Test
    void shouldCreateEveryVolumeThatThePodsMount() {
        List<Manifest> volumes = Manifest.allOf(PRODUCTION.block("kind: PersistentVolumeClaim"));

        assertThat(Stream.concat(release.stream(), volumes.stream())
                        .filter(manifest -> manifest.kind().equals("PersistentVolumeClaim"))
                        .map(Manifest::name))
                .containsAll(mounted("claimName").toList());
    }

    private Stream<String> mounted(String field) {
        return release.stream().flatMap(manifest -> manifest.pod().findValuesAsText(field).stream());
    }
}
