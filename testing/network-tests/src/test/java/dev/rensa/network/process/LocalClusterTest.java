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
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ./rensa kind} and {@code ./rensa minikube} with stand-ins. {@code ClusterQuickStartIT} has a real cluster. */
class LocalClusterTest {

    private static final String PARTS = "console jdk images image-cache local-cluster local-images local-release";
    private static final String STAND_INS =
            ". \"$root/testing/network-tests/src/test/resources/scripts/local-cluster.sh\"\n";

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RENSA_TAG=mine kind_up          | mine             | container-image.tag=mine
            kind_up --native                | .+-native        | -Dnative
            minikube_up --no-aot --own-base | [0-9.]+[-A-Z]*   | base-jvm-image=tar://own
            """)
    void shouldInstallTheImagesThatItHasBuiltAndLoaded(String command, String pattern, String options)
            throws IOException {
        succeed(command);

        String values = read(command.contains("kind") ? "kind/cluster.yaml" : "minikube/cluster.yaml");
        String tag = values.replaceAll("(?s).*tag: \"(.*)\".*", "$1");
        assertThat(tag).matches(pattern);
        assertThat(values).contains("cidrs: [10.244.0.0/24, 10.244.1.0/24]");
        assertThat(read("calls")).contains(options);
        assertThat(home.resolve("cluster/node:" + tag)).hasSameTextualContentAs(home.resolve("engine/node:" + tag));
        assertThat(home.resolve("images.tar")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RENSA_CONTAINERS=docker kind_up      | kind create cluster                     | --multi-image-archive
            RENSA_CONTAINERS=podman kind_up      | create cluster --name rensa with podman | with docker
            engine=podman kind_up                | create cluster --name rensa with podman | with docker
            RENSA_CONTAINERS=podman minikube_up  | --driver podman                         | --driver docker
            """)
    void shouldCreateAMissingClusterInTheEngineThatBuilds(String command, String called, String notCalled)
            throws IOException {
        succeed(command);

        assertThat(read("calls")).contains(called).doesNotContain(notCalled);
    }

    @Test
    void shouldRemoveTheLimitsOfKindnetAndGoOnIfItHasNone() throws IOException {
        succeed("minikube_up");

        assertThat(read("calls")).contains("--context rensa --namespace kube-system patch daemonset kindnet");
    }

    @Test
    void shouldWriteNoSbomAndRecordCachesOnlyOnRequest() throws IOException {
        succeed("kind_up");
        assertThat(read("calls")).contains("build ").doesNotContain("-Pimages", "record ");
        assertThat(read("kind/images.yaml")).containsPattern("jvmOptions: -XX:MaxRAM.* -XX:TieredStopAtLevel=1");

        succeed("kind_up --aot");

        assertThat(read("calls")).contains("record node wallet explorer").doesNotContain("-Pimages");
        assertThat(read("kind/images.yaml")).doesNotContain("jvmOptions");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kind", "minikube"})
    void shouldBuildLoadAndRestartOnlyWhatHasChanged(String program) throws IOException {
        String up = "RENSA_TAG=1 " + program + "_up";
        String values = program + "/images.yaml";
        succeed(up);
        String first = read(values);

        succeed("touch checkout/pom.xml; " + up + " --no-aot");
        assertThat(read("calls")).doesNotContain("build ", "save ", "kind create", "minikube start");
        assertThat(read(values)).isEqualTo(first);

        succeed("touch checkout/wallet-service/src/main/new; " + up);
        assertThat(read("calls"))
                .contains("-pl wallet-service -am", "rensa/wallet:1")
                .doesNotContain("rensa/node");
        assertThat(read(values).lines().filter(line -> !first.contains(line))).hasSize(1);

        succeed("rm checkout/wallet-service/src/main/new; " + up);
        assertThat(read("cluster/wallet:1")).isEqualTo(read("engine/wallet:1"));
        assertThat(read(values)).isEqualTo(first);
        assertThat(succeed("ls engine")).containsOnlyOnce("wallet:sources-");
    }

    @Test
    void shouldLoadItsOwnImagesIntoANewClusterWithoutABuild() throws IOException {
        succeed("RENSA_TAG=1 kind_up");
        String image = read("cluster/node:1");

        succeed("rm machines cluster/*; echo other >engine/node:1; RENSA_TAG=1 kind_up");

        assertThat(read("calls")).doesNotContain("build ");
        assertThat(read("cluster/node:1")).isEqualTo(image);
    }

    @ParameterizedTest
    @CsvSource({"kind_up, start plane worker", "minikube_up, minikube start"})
    void shouldStartAStoppedClusterAndWaitForItsPods(String command, String call) throws IOException {
        succeed("echo plane worker >machines; touch stopped; silent_api=2 silent_pod=2; " + command);

        assertThat(read("calls")).contains(call).doesNotContain("kind create");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kind_up", "helm_release=3 kind_up", "kind_up --force-conflicts"})
    void shouldUpgradeAfterKubectlScale(String command) throws IOException {
        assertThat(succeed("scaled=true " + command)).contains("The network is running");
    }

    @Test
    void shouldNameNoImageAfterSourcesThatHaveChangedDuringItsBuild() throws IOException {
        RensaScript.Outcome outcome = run("build_prepare() { touch checkout/wallet-service/src/main/new; }; kind_up");

        assertThat(outcome.exitCode()).as(outcome.output()).isEqualTo(1);
        assertThat(succeed("ls engine")).contains("wallet:").doesNotContain("sources-");
    }

    @Test
    void shouldPackageTheNodeForAGenesisAlsoIfItsImageExists() throws IOException {
        succeed("kind_up");

        assertThat(succeed("build_if_needed() { echo packaged; }; kind_up --quorum 4"))
                .contains("packaged");
    }

    @Test
    void shouldReuseNoNativeProgramForANewImage() throws IOException {
        succeed(
                "mkdir -p checkout/node-service/target; touch checkout/node-service/target/old-runner; kind_up --native");

        assertThat(home.resolve("checkout/node-service/target/old-runner")).doesNotExist();
    }

    @Test
    void shouldEndWithTheErrorOfHelm() throws IOException {
        RensaScript.Outcome outcome = run("refusal='a field is immutable' kind_up");

        assertThat(outcome.output()).endsWith("Error: a field is immutable\n").doesNotContain("did not become ready");
        assertThat(outcome.exitCode()).isEqualTo(1);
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
        succeed("kind_up");
        assertThat(read("calls")).contains("genesis 4").containsOnlyOnce("build ");
        assertThat(home.resolve("kind/new-network")).doesNotExist();

        succeed("volumes=data stored=4 kind_up");

        assertThat(read("calls")).doesNotContain("genesis");
        assertThat(read("helm-arguments")).contains("network.yaml");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kind_up --mine", "volumes=data minikube_up"})
    void shouldMineOnRequestAndKeepANetworkThatMines(String command) throws IOException {
        succeed(command);

        assertThat(read("calls")).doesNotContain("genesis");
        assertThat(read("helm-arguments")).doesNotContain("network.yaml");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RENSA_CONTAINERS=false kind_up           | Images need docker or podman
            memory=2000 minikube_up                  | docker has 2000 MiB of memory
            memory=4000 kind_up --quorum 9           | needs 5350 MiB
            memory=6000 kind_up --native             | the build of native images needs
            rendered="  replicas: 30" kind_up --mine | a cluster with 30 pods needs
            attempt=secret kind_up                   | Another installation runs, or was killed
            kind_up --quorum                         | from 1 to 9, and got nothing
            kind_up --quorum=0                       | from 1 to 9, and got 0
            kind_up --native --no-aot                | exclude each other
            kind_up --mine --quorum 4                | exclude each other
            volumes=data stored=4 kind_up --mine     | Leave --mine out
            kind_up --unknown                        | Helm refuses an option
            kind_up --kube-context=production        | --kube-context is not possible
            minikube_up -n other                     | -n is not possible
            volumes=data kind_up --quorum 4          | already has a network with no validators
            volumes=data minikube_up --quorum 4      | its ledger: minikube delete --profile rensa
            silent_api=1000; minikube_up             | never worked, delete it: minikube delete
            silent_api=1000; kind_up                 | repeat the command; the ledger stays
            volumes=data stored=1 kind_up --quorum 4 | already has a network with 1 validators
            rendered="  image: other/node:1" kind_up --mine | other/node:1, which this command does not build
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
        return ScriptParts.run(home, PARTS, STAND_INS + command);
    }

    private String read(String file) throws IOException {
        return Files.readString(home.resolve(file));
    }
}
