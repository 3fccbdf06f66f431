package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ./rensa kind} and {@code ./rensa minikube} with stand-ins. {@code ClusterQuickStartIT} has a real cluster. */
class LocalClusterTest {

    private static final String STAND_INS = """
            unset RENSA_TAG GRAALVM_HOME
            export RENSA_CONTAINERS=docker
            memory=8000 exists=false loads=true volumes='' stored='' rendered='' attempt='' pays=true
            : >"$home/calls"
            note() { echo "$*" >>"$home/calls"; }
            docker() {
                case $1 in
                    info) echo $((memory * 1048576)) ;;
                    image) echo sha256:new ;;
                    save) note "save $*" && printf '%s\\n' "$@" | tee "$home/saved" >"$home/images.tar" ;;
                esac
            }
            podman() { docker "$@"; }
            kind() { note "kind $* with $KIND_EXPERIMENTAL_PROVIDER" && if [ "$1" = get ] && $exists; then echo rensa; fi; }
            minikube() {
                note "minikube $*"
                case "$1 $2" in
                    status*) $exists ;;
                    'image ls') if $loads; then cat "$home/saved"; else grep -E 'node|wallet|explorer' "$home/saved"; fi ;;
                esac
            }
            kubectl() {
                case $* in
                    *'get nodes'*) echo 10.244.0.0/24 10.244.1.0/24 ;;
                    *'get pvc'*) echo "$volumes" ;;
                    *data.validators*) echo "$stored" ;;
                    *pending-install*) echo "$attempt" ;;
                    *apply*) cat >/dev/null ;;
                esac
            }
            helm() {
                case $* in
                    *--unknown*) false ;;
                    *--help*) ;;
                    *--dry-run*) echo "$rendered" ;;
                    test*) $pays ;;
                    *) printf '%s\\n' "$@" >"$home/helm-arguments" ;;
                esac
            }
            jdk_use() { :; }
            build_if_needed() { :; }
            build_check_nothing_runs() { :; }
            local_release_genesis() { note "genesis $quorum" && mkdir "$1" && touch "$1"/{secrets,values}.yaml; }
            images_build() { note "build $RENSA_TAG $*"; }
            """;

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RENSA_TAG=mine kind_up          | mine             | ''
            kind_up --native                | .+-native        | --native
            minikube_up --no-aot --own-base | [0-9.]+[-A-Z]*   | --no-aot --own-base
            """)
    void shouldInstallTheImagesThatItHasBuiltAndLoaded(String command, String pattern, String options)
            throws IOException {
        succeed(command);

        String values = read(command.contains("kind") ? "kind/cluster.yaml" : "minikube/cluster.yaml");
        String tag = values.replaceAll("(?s).*tag: \"(.*)\".*", "$1");
        assertThat(tag).matches(pattern);
        assertThat(values).contains("cidrs: [10.244.0.0/24, 10.244.1.0/24]");
        assertThat(read("calls")).contains("build " + tag + " " + options + "\n", "docker.io/rensa/node:" + tag + "\n");
        assertThat(home.resolve("images.tar")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kind_up                              | kind create cluster      | --multi-image-archive
            RENSA_CONTAINERS=podman kind_up      | --wait 180s with podman  | with docker
            exists=true kind_up                  | kind load image-archive  | kind create
            RENSA_CONTAINERS=podman minikube_up  | --driver podman          | --driver docker
            exists=true minikube_up              | minikube image load      | minikube start
            """)
    void shouldCreateAMissingClusterInTheEngineThatBuilds(String command, String called, String notCalled)
            throws IOException {
        succeed(command);

        assertThat(read("calls")).contains(called).doesNotContain(notCalled);
    }

    @Test
    void shouldPrintAHelmCommandThatRepeatsItsOwn() throws IOException {
        String printed = succeed("kind_up --set \"note=Hanako's {a, b} \\$HOME\" --quorum=4 -f 'my values.yaml'")
                .lines()
                .filter(line -> line.startsWith("  helm upgrade"))
                .findFirst()
                .orElseThrow();
        String arguments = read("helm-arguments");
        Files.delete(home.resolve("helm-arguments"));

        succeed(printed);

        assertThat(read("helm-arguments"))
                .isEqualTo(arguments)
                .endsWith("--set\nnote=Hanako's {a, b} $HOME\n-f\nmy values.yaml\n");
    }

    @Test
    void shouldCreateValidatorsOnceAndLeaveTheirKeysOnlyInTheCluster() throws IOException {
        succeed("kind_up --quorum 4");
        assertThat(read("calls")).contains("genesis 4");
        assertThat(home.resolve("kind/new-network")).doesNotExist();

        succeed("volumes=data stored=4 kind_up");

        assertThat(read("calls")).doesNotContain("genesis");
        assertThat(read("helm-arguments")).contains("network.yaml");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RENSA_CONTAINERS=false kind_up           | Images need docker or podman
            memory=2000 minikube_up                  | docker has 2000 MiB of memory
            memory=4000 kind_up --quorum 9           | needs 5350 MiB
            memory=6000 kind_up --native             | the build of native images needs
            rendered="  replicas: 30" kind_up        | a cluster with 30 pods needs
            attempt=secret kind_up                   | Another installation runs, or was killed
            kind_up --quorum                         | from 1 to 9, and got nothing
            kind_up --quorum=0                       | from 1 to 9, and got 0
            kind_up --native --no-aot                | exclude each other
            kind_up --unknown                        | Helm refuses an option
            kind_up --kube-context=production        | --kube-context is not possible
            minikube_up -n other                     | -n is not possible
            volumes=data kind_up --quorum 4          | already has a network with no validators
            volumes=data stored=1 kind_up --quorum 4 | already has a network with 1 validators
            rendered="  image: other/node:1" kind_up | other/node:1, which this command does not build
            """)
    void shouldRefuseBeforeTheBuild(String command, String reason) throws IOException {
        RensaScript.Outcome outcome = run(command);

        assertThat(outcome.output()).contains(reason);
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(read("calls")).doesNotContain("build ", "genesis ");
    }

    @ParameterizedTest
    @CsvSource({"loads=false minikube_up, could not be loaded", "pays=false kind_up, The test payment failed"})
    void shouldFailWhenALaterStepFails(String command, String reason) throws IOException {
        RensaScript.Outcome outcome = run(command);

        assertThat(outcome.output()).contains(reason).doesNotContain("The network is running");
        assertThat(outcome.exitCode()).isEqualTo(1);
    }

    private String succeed(String command) throws IOException {
        RensaScript.Outcome outcome = run(command);
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome.output();
    }

    private RensaScript.Outcome run(String command) throws IOException {
        return ScriptParts.run(home, "console images local-cluster local-release", STAND_INS + command);
    }

    private String read(String file) throws IOException {
        return Files.readString(home.resolve(file));
    }
}
