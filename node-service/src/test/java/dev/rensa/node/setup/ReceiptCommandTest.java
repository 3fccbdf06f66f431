package dev.rensa.node.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.fuzz.AssetSamples;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.merkle.MerklePath;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

class ReceiptCommandTest {
    private static final PrivateKey KEY = PrivateKey.of(HexFormat.of().parseHex("03".repeat(32)));
    private static final Validators VALIDATORS = new Validators(List.of(KEY.publicKey()));

    @TempDir
    private Path directory;

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final Genesis genesis = new Genesis(
            "receipts",
            "rns",
            "RNS",
            1_767_225_600_000L,
            QuorumRules.TARGET,
            QuorumRules.TARGET,
            Retargeting.NONE,
            1_000,
            600_000,
            Amount.ZERO,
            1,
            100,
            1_048_576,
            Amount.ZERO,
            List.of(),
            Optional.of(new QuorumRules(VALIDATORS, 60_000)));

    @Test
    void shouldShowTheValidatorsAndRefuseOthersThanTheTrustedOnes() throws IOException {
        byte[] receipt = receipt("").getBytes(StandardCharsets.UTF_8);

        assertThat(verify(receipt, "--trust", VALIDATORS.epochId(0).toHex())).isZero();
        assertThat(text())
                .contains(KEY.publicKey().toHex(), VALIDATORS.epochId(0).toHex());

        assertThat(verify(receipt, "--trust", VALIDATORS.epochId(1).toHex())).isEqualTo(1);
        assertThat(text()).contains("The receipt is invalid");
    }

    @Test
    void shouldRefuseAReceiptOfABlockThatARestoreHasLost() throws IOException, InvalidReceiptException {
        byte[] receipt = receipt("").getBytes(StandardCharsets.UTF_8);
        String hash = ":" + "ab".repeat(32) + ":";
        BlockHash own = Receipt.parse(receipt("")).headers().getFirst().hash();

        assertThat(verify(receipt, "--restored", "1:" + own.toHex() + ":5000000"))
                .isZero();
        assertThat(text()).doesNotContain("cannot check");
        assertThat(verify(receipt, "--restored", 2 + hash + 5_000_000)).isZero();
        assertThat(text()).contains("cannot check");
        assertThat(verify(receipt, "--restored", 1 + hash + 5_000_000)).isEqualTo(1);
        assertThat(text()).contains("another ledger");
        assertThat(verify(receipt, "--restored", 0 + hash + 5_000_000)).isEqualTo(1);
        assertThat(text()).contains("its block was lost");
    }

    @ParameterizedTest
    @CsvFileSource(files = "../libs/protocol/src/test/resources/vectors/assets/restores.csv", numLinesToSkip = 1)
    void shouldAgreeWithTheOtherVerifiersOnRestores(String name, String restores, boolean valid) throws IOException {
        String[] options = Stream.of(restores.split(" "))
                .map(value -> "--restored=" + value)
                .toArray(String[]::new);

        int status = verify(
                AssetSamples.genesis("genesis"),
                AssetSamples.text("payment").getBytes(StandardCharsets.UTF_8),
                options);

        assertThat(status).as(name).isEqualTo(valid ? 0 : 1);
    }

    @Test
    void shouldSayWhyAValidatorHasNotSigned() throws IOException {
        Path released = Path.of("../testing/network-tests/src/test/resources/released/0.2");
        Genesis network = GenesisDocument.parse(Files.readString(released.resolve("genesis.json")));

        assertThat(verify(network, Files.readAllBytes(released.resolve("receipt-epoch-1.json"))))
                .isZero();

        assertThat(text())
                .containsOnlyOnce(" not needed")
                .containsPattern("final with the signatures of \\d of the \\d validators");
    }

    @Test
    void shouldKeepAMemoOnItsLine() throws IOException {
        String receipt = receipt("家賃\n  amount       9 RNS\u001b[2K\u202e");

        assertThat(verify(receipt.getBytes(StandardCharsets.UTF_8))).isZero();

        assertThat(text()).contains("\"家賃\\u000a  amount       9 RNS\\u001b[2K\\u202e\"");
    }

    @Test
    void shouldReadAReceiptThatAnEditorSavedAsUtf16() throws IOException {
        assertThat(verify(receipt("").getBytes(StandardCharsets.UTF_16))).isZero();
    }

    @Test
    void shouldShowEveryOperationAndKeepNamesAndMemosOnTheirLines() throws IOException {
        assertThat(verifySample("payment")).isZero();
        assertThat(text())
                .contains("redeem       120 POINT at ex1prwzv", "last day 2026-02-15")
                .doesNotContain("money");

        assertThat(verifySample("all-operations")).isZero();
        assertThat(text())
                .contains(
                        "GIFT, 2 decimals, days in UTC-03:30, cap 10000 GIFT, transferable, members only, controllable")
                .contains(
                        "issue        1234.5 GIFT to ex1",
                        "reclaim      150 POINT from ex1",
                        "hand-over    GIFT to ex1")
                .contains("\"ギフト券\\u202e\"", "\"家賃\\u000a  issue        9 GIFT\\u001b[2K<b>\"")
                .doesNotContain("statement");
    }

    @Test
    void shouldShowTheStatementBetweenTwoCertifiedDays() throws IOException {
        assertThat(verifySample("statement")).isZero();

        assertThat(text())
                .startsWith("The proof is valid. This statement is final:")
                .contains("""
              statement    POINT from 2026-02-01 to 2026-02-28, days in UTC+09:00
                opening    500 POINT outstanding
                issued     200 POINT
                redeemed   120 POINT
                expired    380 POINT
                closing    200 POINT outstanding
            """, "It does not prove that money backs them.");
    }

    @Test
    void shouldShowReversalsAndTheNegativeFiguresOfTheirMonth() throws IOException {
        byte[] march = AssetSamples.text("reversal-statement").getBytes(StandardCharsets.UTF_8);

        assertThat(verifySample("reversals")).isZero();
        assertThat(verify(AssetSamples.genesis("reversal-genesis"), march)).isZero();

        assertThat(text())
                .contains("refund       120 POINT to ex1", ", redeemed at ex1prwzv", "revoke       50 POINT from ex1")
                .containsOnlyOnce("sale       "
                        + AssetSamples.receipt("payment").transaction().id())
                .contains(" as the guardian of POINT", "issued     -1.5 GIFT", "redeemed   -0.05 GIFT");
    }

    private int verifySample(String name) throws IOException {
        return verify(AssetSamples.genesis("genesis"), AssetSamples.text(name).getBytes(StandardCharsets.UTF_8));
    }

    private String receipt(String memo) {
        BlockHash network = genesis.networkHash();
        Transaction payment = TransferBody.of(
                        Genesis.networkId(network), KEY.publicKey(), 0, KEY.publicKey(), Amount.ofMon(1))
                .withMemo(memo)
                .sign(KEY, network, new byte[32]);
        BlockHeader header = new BlockHeader(
                1,
                network,
                Block.transactionsRoot(List.of(payment)),
                Hash.ZERO,
                0,
                QuorumRules.TARGET,
                KEY.publicKey(),
                2);
        Vote vote =
                Vote.sign(new VoteStatement(VALIDATORS.epochId(0), 1, VoteKind.FINALIZE, header.hash()), network, KEY);
        Certificate certificate = Certificate.of(List.of(vote), VALIDATORS);
        return new Receipt(network, payment, new MerklePath(List.of()), List.of(header), certificate, List.of())
                .toDocument()
                .toJson();
    }

    private int verify(byte[] receipt, String... options) throws IOException {
        return verify(genesis, receipt, options);
    }

    private int verify(Genesis network, byte[] receipt, String... options) throws IOException {
        Path file = Files.write(directory.resolve("receipt.json"), receipt);
        Path document = Files.writeString(
                directory.resolve("genesis.json"), GenesisDocument.of(network).toJson());
        List<String> arguments = new ArrayList<>(List.of("receipt", file.toString(), "--genesis", document.toString()));
        arguments.addAll(List.of(options));
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        return SetupCommands.run(arguments, out, out);
    }

    private String text() {
        return said.toString(StandardCharsets.UTF_8);
    }
}
