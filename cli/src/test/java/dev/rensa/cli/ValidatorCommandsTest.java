package dev.rensa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidatorCommandsTest {

    private static final String RESUME = "POST /validators/resume";

    private final ScriptedWallet one = node(1);
    private final ScriptedWallet two = node(2);

    ValidatorCommandsTest() throws IOException {}

    @AfterEach
    void close() {
        one.close();
        two.close();
    }

    @Test
    void shouldConfirmTheShownSituationOnNoMoreValidatorsThanABlockNeeds() {
        asks(one, "votes-lost", false).after(RESUME, _ -> reports(one, 6, "null"));
        asks(two, "votes-lost", false);

        CliRun run = run("resume --yes --force");

        assertThat(run.status()).as(run.err()).isZero();
        assertThat(run.err()).contains("Risk: It may split.");
        assertThat(one.sent).hasSize(1);
        assertThat(two.sent).isEmpty();
    }

    @Test
    void shouldAdviseARestoreIfAQuorumHasLostItsVotes() {
        asks(one, "votes-lost", false).after(RESUME, _ -> reports(one, 6, "null"));
        asks(two, "votes-lost", false);

        CliRun run = run("resume --yes");

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err()).contains("restore that backup");
        assertThat(one.sent).isEmpty();
    }

    @Test
    @Tag("slow")
    void shouldCountTheLostVotesOfValidatorsThatAskOneAfterTheOther() {
        asks(one, "votes-lost", false).after(RESUME, _ -> asks(two, "votes-lost", false));

        CliRun run = run("resume --yes");

        assertThat(run.status()).isEqualTo(6);
        assertThat(run.err()).contains("restore that backup");
        assertThat(two.sent).isEmpty();
    }

    @Test
    void shouldWaitForABlockBeforeItConfirmsAValidatorThatAsksLater() {
        AtomicInteger looks = new AtomicInteger();
        asks(one, "votes-lost", false).after(RESUME, _ -> {
            asks(two, "votes-lost", false);
            one.after("GET /validators", _ -> reports(one, looks.incrementAndGet() > 6 ? 6 : 5, "null"));
        });

        assertThat(run("resume --yes").status()).isZero();
        assertThat(two.sent).isEmpty();
    }

    @Test
    void shouldAlsoConfirmTheDateThatIsAskedNext() {
        asks(one, "restore-waiting", false)
                .after(RESUME, _ -> asks(one, "date-unconfirmed", false).after(RESUME, _ -> reports(one, 6, "null")));

        assertThat(run("resume --yes").status()).isZero();
        assertThat(one.sent).hasSize(2);
    }

    @Test
    void shouldConfirmNothingWithoutAnAnswer() {
        asks(one, "votes-lost", false);

        assertThat(run("resume").status()).isEqualTo(1);
        assertThat(one.sent).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true,5", "false,6"})
    void shouldNeedForceIfAPeerOrAnotherNodeIsAhead(boolean isDisputed, int otherHeight) {
        asks(one, "votes-lost", isDisputed).after(RESUME, _ -> reports(one, 6, "null"));
        reports(two, otherHeight, "null");

        assertThat(run("resume --yes").status()).isEqualTo(1);
        assertThat(one.sent).isEmpty();
        assertThat(run("resume --yes --force").status()).isZero();
    }

    @Test
    void shouldFailIfNoConfirmationEndsTheStandstill() {
        assertThat(run("resume --yes").status()).isZero();

        reports(one, 5, "{'code':'validators-missing','message':'Start them.'}");

        assertThat(run("resume --yes").status()).isEqualTo(1);
    }

    @Test
    void shouldReportAPartIfOneValidatorRefusesItsConfirmation() {
        asks(one, "date-unconfirmed", false).on(RESUME + "?situation=shown", 409, "{'code':'situation-changed'}");
        asks(two, "date-unconfirmed", false);

        CliRun run = run("resume --yes");

        assertThat(run.status()).isEqualTo(6);
        assertThat(run.err()).contains("Confirmed on node-2", "node-1 refuses");
    }

    @ParameterizedTest
    @CsvSource({"arm,PUT /validators/rules/3", "disarm,DELETE /validators/rules", "remove node-1,DELETE /validators/k1"
    })
    void shouldReportAPartIfANamedValidatorRefusesOrDoesNotAnswer(String command, String call) {
        one.on(call, "{}");
        assertThat(run(command + " --yes").status()).isEqualTo(6);

        two.on("GET /status", 404, "{}");
        assertThat(run(command + " --yes").status()).isEqualTo(6);

        assertThat(CliRun.of("validators " + command + " --yes --node-url " + one.url(), Map.of())
                        .status())
                .isZero();
    }

    @Test
    void shouldSayWhatTheValidatorsTolerateAfterAChangeBeforeItVotes() {
        String stranger = "79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";

        assertThat(run("remove node-1").err()).contains("With 1 validator, 0 may be down and 0 may be malicious.");
        assertThat(one.sent).isEmpty();
        assertThat(run("add " + stranger).err()).contains("With 3 validators, 1 may be down and 0 may be malicious.");
    }

    @Test
    void shouldShowTheStandstillInTheStatusOfAWallet() {
        String standstill = "'standstill':{'code':'votes-lost','message':'It waits.','command':'validators resume'}";
        one.on(
                "GET /status",
                "{'ready':true,'openTransfers':0,'obstacles':[{'code':'standstill','detail':'No blocks.'}],%s,'nodes':[{'url':'%s','state':'in-use',%s}]}"
                        .formatted(standstill, two.url(), standstill));
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        CliRun.of("status --wallet-url " + one.url(), Map.of(), "", out);

        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("It waits. [votes-lost]", "rensa validators resume --node-url '" + two.url() + "'")
                .doesNotContain("is ready");
    }

    private CliRun run(String arguments) {
        return CliRun.of("validators " + arguments + " --node-url " + one.url() + "," + two.url(), Map.of());
    }

    private static ScriptedWallet node(int number) throws IOException {
        String status = "{'name':'node-%d','nodeKey':'k%d','role':'validator','ready':false}".formatted(number, number);
        return reports(new ScriptedWallet().on("GET /status", status).on("GET /members", "{}"), 5, "null");
    }

    private static ScriptedWallet asks(ScriptedWallet node, String code, boolean isDisputed) {
        return reports(node.on(RESUME + "?situation=shown", "{}"), 5, """
            {'code':'%s','message':'It waits.',
             'confirmation':{'situation':'shown','risk':'It may split.','disputed':%s}}
            """.formatted(code, isDisputed));
    }

    private static ScriptedWallet reports(ScriptedWallet node, int height, String standstill) {
        return node.on("GET /validators", """
            {'quorum':2,'finalHeight':%d,'standstill':%s,'rules':{'current':2,'known':3},
             'validators':[{'nodeKey':'k1','proposed':0,'missed':0},{'nodeKey':'k2','proposed':0,'missed':0}]}
            """.formatted(height, standstill));
    }
}
