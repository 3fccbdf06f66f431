package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code ./rensa test} asks of Maven and of the system, with stand-ins for both. */
class TestCommandTest {

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --seed 7                          | -Dseed=7 -Dunchecked -Dquarkus.package.jar.compress=false verify
            --strict --with-ci --seed 7       | -Dseed=7 -Dsimulation.percent=7 -Dunchecked -Pbenchmarks,with-ci verify
            all                               | -Dsimulation.percent=100 -Pbenchmarks,all verify
            rest --seed 7                     | -Dseed=7 -Dsimulation.percent=100 -Pbenchmarks,rest verify
            ci                                | -Dunchecked -Pbenchmarks,ci verify
            long                              | -Dsimulation.percent=100 -Dunchecked -Pbenchmarks,long verify
            rest -Dkills=50                   | -Dkills=50
            wallet.PayTest#shouldPay -Dseed=7 | -Dseed=7 -Dunchecked -Pbenchmarks -pl testing/test-fixtures,wallet-service
            wallet.PayTest#shouldPay          | -Dtest=wallet/PayTest#shouldPay
            CodecTest                         | -pl testing/test-fixtures,libs/protocol -am
            PayIT --strict                    | -Dit.test=PayIT
            NoTest                            | There is no test class 'NoTest'
            --strict all                      | Name the tests before the options
            --seed many                       | The seed must be a whole number
            """)
    void shouldSelectTestsAndSeeds(String arguments, String expected) throws IOException {
        assertThat(run("test_tools_install() { :; }\ntest_command " + arguments).output())
                .contains(expected);
    }

    @ParameterizedTest
    @CsvSource({"quick, SlowTest", "rest, PlainTest", "ci, PlainTest", "long, PlainTest"})
    void shouldExcludeOnlyQuarkusTestsThatSurelyBelongToTheOtherRun(String tier, String excluded) throws IOException {
        var outcome = run("""
                write() { printf '%s\\n' @QuarkusTest "${@:2}" >"$tests/$1.java"; }
                write PlainTest 'class PlainTest {'
                write SlowTest '@Tag("slow")' 'class SlowTest {'
                write MixedTest 'class MixedTest {' '    @Tag("slow")'
                write PageTest 'class PageTest extends Tagged {'
                write SeededTest '@Tag("simulation")' 'class SeededTest {'
                test_tools_install() { :; }
                """ + "test_command " + tier);

        assertThat(outcome.output()).endsWith("excludes=**/*$*,dev/rensa/wallet/" + excluded + ".java\n");
    }

    @Test
    void shouldFailWhenTheReportFails() throws IOException {
        assertThat(run("test_command").succeeded()).isTrue();
        assertThat(run("test_report() { false; }\ntest_command").succeeded()).isFalse();
    }

    @Test
    void shouldInstallNothingWithoutAYesEvenAsRoot() throws IOException {
        String offer = """
                id() { echo 0; }
                apt-get() { echo "$*" >>"$home/apt"; }
                test_tools_offer chromium || true
                cat "$home/apt" 2>/dev/null || true
                """;

        assertThat(run("assume_yes=no\n" + offer).output())
                .isEqualTo("These programs are missing: chromium. On Debian: apt install chromium\n");
        assertThat(run("assume_yes=yes\n" + offer).output()).endsWith("--no-install-recommends chromium\n");
    }

    private RensaScript.Outcome run(String lines) throws IOException {
        return ScriptParts.run(home, "console test test-tools", """
                root=$home
                tests=$root/wallet-service/src/test/java/dev/rensa/wallet
                mkdir -p "$tests" "$root"/{libs/protocol,testing/network-tests}/src/test/java
                touch "$root/libs/protocol/src/test/java/CodecTest.java"
                touch "$tests/PayTest.java" "$tests/PayIT.java"
                test_prepare() { :; }
                test_checked() { :; }
                test_report() { :; }
                build_hold() { :; }
                build_maven() { echo "$*"; }
                """ + lines);
    }
}
