package dev.rensa.network.receipt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/**
 * A second implementation of receipts, in Python, reads the example of docs/internals/protocol.md. It was written from
 * that document alone, so it shows that the document suffices. {@code -Dseed=N} repeats the changes of a run.
 */
@Tag("system")
@Tag("long")
class OtherVerifierTest {
    private static final Path DOCUMENT = Path.of(System.getProperty("rensa.root"), "docs/internals/protocol.md");
    private static final int CHANGES = 25;

    @TempDir
    private Path directory;

    private final long seed = Long.getLong("seed", System.nanoTime());

    private String receipt = "";
    private PythonVerifier verifier;

    @BeforeEach
    void readTheDocument() throws IOException {
        receipt = example("receipt");
        verifier = PythonVerifier.in(directory, example("genesis-document"));
    }

    @Test
    void shouldFindTheDocumentsReceiptValid() throws IOException {
        PythonVerifier.Answer answer = verifier.verify(receipt);

        assertThat(answer.exitCode()).as(answer.output()).isZero();
        assertThat(answer.output()).startsWith("valid: 100000000 mon from ex1");
    }

    @Test
    void shouldRefuseItWithAnyOtherByte() throws IOException {
        Random random = new Random(seed);
        for (int i = 0; i < CHANGES; i++) {
            int place = random.nextInt(receipt.length());
            char other = (char) (receipt.charAt(place) ^ 1);
            String changed = receipt.substring(0, place) + other + receipt.substring(place + 1);

            PythonVerifier.Answer answer = verifier.verify(changed);

            assertThat(answer.exitCode())
                    .as("%s at %d (seed %d): %s", other, place, seed, answer.output())
                    .isEqualTo(1);
            assertThat(answer.output()).startsWith("invalid: ");
        }
    }

    @Test
    void shouldVerifyAssetsAndRefuseForgedDefinitions() throws IOException {
        verifier = PythonVerifier.in(directory, sample("genesis"));

        assertThat(verifier.verify(sample("payment")).output())
                .startsWith("valid: ")
                .contains("redeem 120 POINT, at ex1");
        assertThat(verifier.verify(sample("all-operations")).output()).contains("issue 1234.5 GIFT", "hand-over GIFT");
        assertThat(verifier.verify(sample("statement")).output())
                .contains("from 2026-02-01 to 2026-02-28: opening 500 POINT, issued 200 POINT, redeemed 120 POINT,"
                        + " expired 380 POINT, closing 200 POINT");
        assertThat(verifier.verify(sample("payment").replace("7300021c", "7302021c"))
                        .output())
                .startsWith("invalid: the definitions");
        assertThat(verifier.verify(sample("invalid-under-rules-1")).output()).startsWith("invalid: the rules");
        assertThat(PythonVerifier.in(directory, sample("copy-genesis"))
                        .verify(sample("copy-payment"))
                        .exitCode())
                .isZero();
    }

    @Test
    void shouldVerifyReversalsOnlyUnderRules3() throws IOException {
        verifier = PythonVerifier.in(directory, sample("genesis"));

        assertThat(verifier.verify(sample("reversals")).output())
                .startsWith("valid: ")
                .contains("refund 120 POINT, to ex1", "revoke 50 POINT, from ex1", "sale none", "POINT, guardian ex1");
        assertThat(verifier.verify(sample("invalid-under-rules-2")).output()).startsWith("invalid: the rules");
        assertThat(PythonVerifier.in(directory, sample("reversal-genesis"))
                        .verify(sample("reversal-statement"))
                        .output())
                .contains("opening 7.5 GIFT, issued -1.5 GIFT, redeemed -0.05 GIFT, expired 0 GIFT, closing 6.05 GIFT");
    }

    @ParameterizedTest
    @CsvFileSource(files = "../../libs/protocol/src/test/resources/vectors/assets/restores.csv", numLinesToSkip = 1)
    void shouldAgreeWithTheOtherVerifiersOnRestores(String name, String restores, boolean valid) throws IOException {
        PythonVerifier.Answer answer =
                PythonVerifier.in(directory, sample("genesis")).verify(sample("payment"), restores.split(" "));

        assertThat(answer.output()).as(name).startsWith(valid ? "valid: " : "invalid: ");
    }

    @ParameterizedTest
    @CsvFileSource(files = "../../libs/protocol/src/test/resources/vectors/joint/verdicts.csv", numLinesToSkip = 1)
    void shouldAgreeWithTheOtherVerifiersOnJointAccounts(String name, boolean valid) throws IOException {
        PythonVerifier.Answer answer =
                PythonVerifier.in(directory, vector("joint/genesis")).verify(vector("joint/" + name));

        assertThat(answer.output()).as(name).startsWith(valid ? "valid: " : "invalid: ");
    }

    @Test
    void shouldNameTheSignersOfAJointStatement() throws IOException {
        assertThat(PythonVerifier.in(directory, vector("joint/genesis"))
                        .verify(vector("joint/statement"))
                        .output())
                .contains(
                        "joint account, 2 of 3 must sign",
                        "0ad40599 signed",
                        "5eff73f7 not recorded",
                        "closing 200 POINT");
    }

    @ParameterizedTest
    @CsvFileSource(files = "../../libs/protocol/src/test/resources/vectors/holds/verdicts.csv", numLinesToSkip = 1)
    void shouldAgreeWithTheOtherVerifiersOnHolds(String name, boolean valid) throws IOException {
        assertThat(onHold(name)).as(name).startsWith(valid ? "valid: " : "invalid: ");
    }

    @Test
    void shouldNameBothLegsOfAnExchangeAndCallAHoldUnpaid() throws IOException {
        assertThat(onHold("hold")).contains("hold 30000000000 mon reserved for ", ", not paid, ");
        assertThat(onHold("partial-take")).contains("take 24000000000 mon from ", "returned 6000000000 mon");
        assertThat(onHold("points-exchange"))
                .contains("take 300 POINT (last day 2026-03-31) from ", "price 120.5 MILE from ");
        assertThat(onHold("release")).contains("release 200000000 mon back to ").doesNotContain("price");
    }

    private String onHold(String name) throws IOException {
        return PythonVerifier.in(directory, vector("holds/genesis"))
                .verify(vector("holds/" + name))
                .output();
    }

    private static String sample(String name) throws IOException {
        return vector("assets/" + name);
    }

    private static String vector(String name) throws IOException {
        return Files.readString(
                Path.of(System.getProperty("rensa.root"), "libs/protocol/src/test/resources/vectors", name + ".json"));
    }

    private static String example(String name) throws IOException {
        Matcher block =
                Pattern.compile("```" + name + "\n(.*?)\n```", Pattern.DOTALL).matcher(Files.readString(DOCUMENT));
        assertThat(block.find()).as("an example %s", name).isTrue();
        return block.group(1);
    }
}
