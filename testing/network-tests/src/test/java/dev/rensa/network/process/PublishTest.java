package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Publishes the real chart with fake build tools. The digest of a fake image is its service's number. */
class PublishTest {

    private static final String TOOLS = """
            unset RENSA_TAG
            chart=$root/helm root=$home/checkout
            mkdir -p "$root"/{node,wallet,explorer}-service/target
            cp -R "$chart" "$root"
            echo 'appVersion: 7.0.0' >"$root/helm/rensa/Chart.yaml"
            digest() { case $1 in *node*) set 1 ;; *wallet*) set 2 ;; *) set 3 ;; esac; printf 'sha256:%064d' "$1"; }
            build() {
                for each in node wallet explorer; do
                    echo '{}' >"$root/$each-service/target/$each-cyclonedx.json"
                    [ "$1" != jib ] || digest "$each" >"$root/$each-service/target/jib-image.digest"
                done
            }
            build_maven() { echo "maven $*"; build jib; }
            images_build() { echo "images $*"; build engine; }
            images_revision() { echo commit; }
            kind_tools() { helm=helm; }
            jdk_use() { :; }
            build_prepare() { :; }
            helm() { [ "$1" = push ] && echo "Pushed the chart to ${*: -1}" || cp "$2/values.yaml" "$home"; }
            docker() {
                echo "docker $*" >&2
                case $1 in
                    --version) echo 'Docker version 28' ;;
                    push) printf '%s\\n' 'layer: Pushed' "tag: digest: $(digest "$2") size: 1" ;;
                esac
            }
            podman() { echo "podman $*" >&2; [ "$1" != push ] || digest "${*: -1}" >"${*: -2:1}"; }
            """;

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({
        "none, '', Building and pushing",
        "docker, --aot, docker push registry.example/team/rensa/node:7.0.0",
        "podman, --aot --own-base, images --aot --own-base",
        "podman, --aot --plain-http, --tls-verify=false",
        "podman, --native, tag rensa/node:7.0.0-native registry.example/team/rensa/node:7.0.0-native"
    })
    void shouldNameEachImageByItsDigest(String engine, String options, String step) throws IOException {
        RensaScript.Outcome outcome =
                run("container_program=%s; publish registry.example/team %s".formatted(engine, options));

        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
        assertThat(outcome.output()).contains(step, "Pushed the chart");
        assertThat(home.resolve("values.yaml"))
                .content()
                .containsSubsequence(
                        "registry: \"registry.example/team\"",
                        "repository: rensa/node",
                        "digest: " + digest(1),
                        "repository: rensa/wallet",
                        "digest: " + digest(2),
                        "repository: rensa/explorer",
                        "digest: " + digest(3));
        assertThat(home.resolve("publish/wallet.image")).hasContent("registry.example/team/rensa/wallet@" + digest(2));
    }

    @ParameterizedTest
    @CsvSource({"docker, Docker version 28", "podman, podman version 4"})
    void shouldPublishNoChartIfAnImageIsRefused(String engine, String version) throws IOException {
        RensaScript.Outcome outcome = run("""
                container_program=%s
                %s() { [ "$1" != push ] && echo '%s'; }
                publish registry.example --aot
                """.formatted(engine, engine, version));

        assertThat(outcome.succeeded()).isFalse();
        assertThat(outcome.output()).contains(engine + " login").doesNotContain("Pushed the chart");
    }

    @ParameterizedTest
    @CsvSource({"'', -Dquarkus.container-image.name=rensa-wallet", "--aot, docker push docker.io/me/rensa-wallet:7.0.0"
    })
    void shouldUseNoNestedPathsOnDockerHub(String options, String step) throws IOException {
        RensaScript.Outcome outcome = run("container_program=docker; publish docker.io/me " + options);

        assertThat(outcome.output())
                .contains(step, "Pushed the chart to oci://registry-1.docker.io/me\n")
                .doesNotContain("group=me/");
        assertThat(home.resolve("values.yaml"))
                .content()
                .contains("registry: \"docker.io/me\"", "repository: rensa-wallet");
        assertThat(home.resolve("publish/wallet.image")).hasContent("docker.io/me/rensa-wallet@" + digest(2));
    }

    @Test
    void shouldLeaveIgnoredFilesOutOfTheChart() throws IOException {
        RensaScript.Outcome outcome = run("""
                unset "${!GIT_@}"
                cd "$root" && git init --quiet && echo owner.key >.gitignore && git add .
                touch helm/rensa/owner.key
                helm() { [ "$1" = push ] || ls "$2" >&2; }
                publish registry.example
                """);

        assertThat(outcome.output()).contains("Chart.yaml", "Published").doesNotContain("owner.key");
    }

    @Test
    void shouldRefuseAPathBelowANamespaceOfDockerHub() throws IOException {
        assertThat(run("publish docker.io/me/chain").output()).startsWith("Docker Hub takes one namespace");
    }

    @Test
    void shouldRefuseTwoKindsOfImages() throws IOException {
        RensaScript.Outcome outcome = run("publish registry.example --aot --native");

        assertThat(outcome.succeeded()).isFalse();
        assertThat(outcome.output()).startsWith("Usage");
    }

    private static String digest(int number) {
        return "sha256:%064d".formatted(number);
    }

    private RensaScript.Outcome run(String lines) throws IOException {
        return ScriptParts.run(home, "console images tracked publish", TOOLS + lines);
    }
}
