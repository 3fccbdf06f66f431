package dev.rensa.client.receipt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.api.JointView;
import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.merkle.MerkleTree;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The library's verifier and that of the services give the same verdict. {@code -Dseed=N} repeats a run. */
class ReceiptAgreementTest {

    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));
    private static final String VECTORS = "libs/protocol/src/test/resources/vectors/";
    private static final String RELEASED = "testing/network-tests/src/test/resources/released/0.2/";
    private static final List<PrivateKey> KEYS = IntStream.range(0, 5)
            .mapToObj(i -> PrivateKey.of(Sha256.hash(new byte[] {(byte) i})))
            .toList();
    private static final Hash FIFTH = Hash.of(KEYS.get(4).publicKey().toBytes());

    /** The example's rules with the first four keys as validators. */
    private final String genesis = asset("genesis")
            .replaceFirst(
                    "\"531f\\w+\"",
                    validators(4).keys().stream()
                            .map(key -> '"' + key.toHex() + '"')
                            .collect(Collectors.joining(",")));

    private final BlockHash network = GenesisDocument.parse(genesis).networkHash();

    @Test
    void shouldVerifyTheVectorsOfBip340() {
        List<String> rows =
                read(VECTORS + "bip-0340/test-vectors.csv").lines().skip(1).toList();

        assertThat(rows).hasSizeGreaterThan(14).allSatisfy(row -> {
            String[] cells = row.split(",", -1);
            HexFormat hex = HexFormat.of();
            assertThat(Bip340.verify(hex.parseHex(cells[2]), hex.parseHex(cells[4]), hex.parseHex(cells[5])))
                    .isEqualTo(cells[6].equals("TRUE"));
        });
    }

    @Test
    void shouldAgreeOnTheSamplesAndOnReleasedReceipts() {
        assertThat(verdict(asset("copy-genesis"), asset("copy-payment"), null)).isTrue();
        assertThat(verdict(asset("genesis"), asset("copy-payment"), null)).isFalse();
        assertThat(verdict(asset("genesis"), asset("invalid-under-rules-1"), null))
                .isFalse();
        assertThat(verdict(read(RELEASED + "genesis.json"), read(RELEASED + "receipt-epoch-1.json"), null))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"all-operations", "reversals"})
    void shouldReadEveryOperationAsTheServicesDo(String name) throws InvalidReceiptException {
        AssetTransaction transaction =
                (AssetTransaction) Receipt.parse(asset(name)).transaction();

        ProvenPayment proven = ReceiptVerifier.of(asset("genesis")).verify(asset(name));

        assertThat(proven.transactionId()).isEqualTo(transaction.id().toHex());
        assertThat(proven.operations().stream()
                        .map(it -> tuple(
                                it.kind(),
                                it.assetId(),
                                it.holder().orElse(null),
                                it.recipient().orElse(null),
                                it.lastDay().map(LocalDate::toString).orElse(null),
                                it.json().find("amount").orElse(null),
                                it.json().findText("shop").orElse(null),
                                it.json().findText("sale").orElse(null),
                                it.memo())))
                .containsExactlyElementsOf(transaction.operations().stream()
                        .map(it -> OperationView.of(it, "ex"))
                        .map(it -> tuple(
                                it.kind(),
                                it.asset(),
                                it.holder(),
                                it.recipient(),
                                it.lastDay(),
                                it.amount(),
                                it.shop(),
                                it.sale(),
                                it.memo()))
                        .toList());
    }

    @Test
    void shouldProveTheNegativeFiguresOfAMonthWithReversals() {
        ProvenPayment.Period march = ReceiptVerifier.of(asset("reversal-genesis"))
                .verify(asset("reversal-statement"))
                .statements()
                .get(0);

        assertThat(List.of(march.issued(), march.redeemed()))
                .containsExactly(Quantity.of("-1.5", "GIFT"), Quantity.of("-0.05", "GIFT"));
        assertThat(verdict(asset("genesis"), asset("invalid-under-rules-2"), null))
                .isFalse();
    }

    /** The tests of the browser and of Python read the same verdicts. */
    @ParameterizedTest
    @CsvFileSource(files = "../protocol/src/test/resources/vectors/joint/verdicts.csv", numLinesToSkip = 1)
    void shouldAgreeOnJointAccounts(String name, boolean valid) {
        assertThat(verdict(joint("genesis"), joint(name), null)).isEqualTo(valid);
    }

    @Test
    void shouldNameTheSignersOfAJointAccountAndProveItsStatement() throws InvalidReceiptException {
        ReceiptVerifier verifier = ReceiptVerifier.of(joint("genesis"));
        JointView expected =
                JointView.of(Receipt.parse(joint("payment")).transaction()).orElseThrow();

        assertThat(verifier.verify(joint("payment")).signers()).hasSize(2).isEqualTo(expected.signers());
        assertThat(verifier.verify(joint("statement")).statements().get(0).issued())
                .isEqualTo(Quantity.of("200", "POINT"));
    }

    @ParameterizedTest
    @CsvFileSource(files = "../protocol/src/test/resources/vectors/holds/verdicts.csv", numLinesToSkip = 1)
    void shouldAgreeOnHolds(String name, boolean valid) {
        assertThat(verdict(hold("genesis"), hold(name), null)).isEqualTo(valid);
    }

    @Test
    void shouldProveBothLegsOfAnExchangeAndNoPaymentForAHold() throws InvalidReceiptException {
        ReceiptVerifier verifier = ReceiptVerifier.of(hold("genesis"));
        ProvenPayment placed = verifier.verify(hold("hold"));
        JsonObject part =
                verifier.verify(hold("partial-take")).operations().get(0).json();
        JsonObject exchange =
                verifier.verify(hold("points-exchange")).operations().get(0).json();
        AssetTransaction signed =
                (AssetTransaction) Receipt.parse(hold("points-exchange")).transaction();

        assertThat(placed.recipient()).isEmpty();
        assertThat(placed.coins().mon()).isZero();
        assertThat(placed.operations().get(0).kind()).isEqualTo("hold");
        assertThat(placed.operations().get(0).json().names())
                .doesNotContain("recipient", "amount", "quantity", "taken");
        assertThat(part.object("taken").text("coins")).isEqualTo("240");
        assertThat(part.object("hold").object("held").text("coins")).isEqualTo("300");
        assertThat(Stream.of(exchange.object("taken"), exchange.object("hold").object("price")))
                .map(leg -> Quantity.of(leg.text("quantity"), leg.text("symbol")))
                .containsExactly(Quantity.of("300", "POINT"), Quantity.of("120.5", "MILE"));
        assertThat(exchange.object("hold").text("id"))
                .isEqualTo(((HoldOperation) signed.operations().get(0))
                        .terms()
                        .id()
                        .toHex());
        assertThat(verifier.verify(hold("several")).statements()).isEmpty();
    }

    @Test
    void shouldProveAStatement() {
        ProvenPayment.Period february = ReceiptVerifier.of(asset("genesis"))
                .verify(asset("statement"))
                .statements()
                .get(0);

        assertThat(List.of(
                        february.first(),
                        february.last(),
                        february.opening().outstanding(),
                        february.issued(),
                        february.redeemed(),
                        february.expired(),
                        february.closing().outstanding()))
                .hasToString("[2026-02-01, 2026-02-28, 500 POINT, 200 POINT, 120 POINT, 380 POINT, 200 POINT]");
    }

    @Test
    void shouldRefuseAnyOtherCharacterAndAnyOtherShape() {
        long seed = Long.getLong("seed", System.nanoTime());
        Random random = new Random(seed);
        String receipt = asset("payment").strip();
        List<String> forged = new ArrayList<>(List.of(
                receipt.replace("{\"receipt\":2", "{\"amount\":5,\"receipt\":2"),
                receipt.replace("{\"receipt\":2", "{\"path\":[],\"receipt\":2"),
                receipt.replace("{\"receipt\":2", "{\"receipt\":2.0"),
                receipt.replace("\"changes\":[]", "\"changes\":null"),
                receipt.replace("\",\"changes\"", "00\",\"changes\""),
                receipt.replaceFirst("\"definitions\":\\[(.*)]", "\"definitions\":[$1,$1]"),
                // The symbol POINT becomes PRINT.
                receipt.replace("504f494e54", "5052494e54"),
                receipt + "{}"));
        for (int place = random.nextInt(24); place < receipt.length(); place += 1 + random.nextInt(48)) {
            forged.add(receipt.substring(0, place)
                    + (receipt.charAt(place) == '0' ? '1' : '0')
                    + receipt.substring(place + 1));
        }

        assertThat(verdict(asset("genesis"), "\uFEFF " + receipt + "\r\n", null))
                .isTrue();
        assertThat(forged).as("seed %d", seed).noneMatch(each -> verdict(asset("genesis"), each, null));
    }

    @Test
    void shouldRefuseWhatValidatorsSignedButIsNoProof() {
        BlockHeader block = header(1, network, Hash.ZERO);
        BlockHeader child = header(2, block.hash(), Hash.ZERO);
        BlockHeader stranger = header(2, network, Hash.ZERO);
        Transaction unsigned = transactions().get(1);

        assertThat(verdict(List.of(block, child), votes(child, VoteKind.FINALIZE, 0, 4, 3), List.of(), null))
                .isTrue();
        assertThat(verdict(List.of(block, stranger), votes(stranger, VoteKind.FINALIZE, 0, 4, 3), List.of(), null))
                .isFalse();
        assertThat(verdict(List.of(block), votes(block, VoteKind.FINALIZE, 0, 4, 2), List.of(), null))
                .isFalse();
        assertThat(verdict(List.of(block), votes(block, VoteKind.NOTARIZE, 0, 4, 4), List.of(), null))
                .isFalse();
        assertThat(verdict(List.of(block), votes(block, VoteKind.FINALIZE, 1, 4, 4), List.of(), null))
                .isFalse();
        assertThat(verdict(List.of(block), votes(child, VoteKind.FINALIZE, 0, 4, 4), List.of(), null))
                .isFalse();
        assertThat(verdict(
                        genesis,
                        receipt(unsigned, List.of(block), votes(block, VoteKind.FINALIZE, 0, 4, 3), List.of()),
                        null))
                .isFalse();
    }

    @Test
    void shouldFollowOnlyRealChangesOfTheValidatorsUpToTheAnchor() {
        BlockHeader block = header(200, network, Hash.ZERO);
        Certificate byFour = votes(block, VoteKind.FINALIZE, 0, 4, 3);
        Certificate byFive = votes(block, VoteKind.FINALIZE, 1, 5, 4);
        BlockHeader change = header(1, network, FIFTH).withNonce(3);
        Hash secondEpoch = validators(5).epochId(1);

        assertThat(verdict(List.of(block), byFive, List.of(change), secondEpoch))
                .isTrue();
        assertThat(verdict(
                        List.of(block), byFive, List.of(change), validators(4).epochId(0)))
                .isTrue();
        assertThat(verdict(List.of(block), byFive, List.of(change.withNonce(2)), null))
                .isFalse();
        assertThat(verdict(
                        List.of(block),
                        byFive,
                        List.of(header(100, network, FIFTH).withNonce(3)),
                        null))
                .isFalse();
        assertThat(verdict(List.of(block), byFour, List.of(), secondEpoch)).isFalse();
        assertThat(verdict(
                        List.of(block), byFour, List.of(), Hash.of(block.hash().toBytes())))
                .isTrue();
        Receipt.Change selfMade = new Receipt.Change(change, votes(change, VoteKind.FINALIZE, 0, 4, 1));
        assertThat(verdict(genesis, receipt(transactions().get(0), List.of(block), byFive, List.of(selfMade)), null))
                .isFalse();
    }

    /** The tests of the node, the command line, the browser and Python read the same verdicts. */
    @ParameterizedTest
    @CsvFileSource(files = "../protocol/src/test/resources/vectors/assets/restores.csv", numLinesToSkip = 1)
    void shouldAgreeOnRestores(String name, String restores, boolean valid) {
        Throwable refusal = catchThrowable(() -> {
            ReceiptVerifier verifier = ReceiptVerifier.of(asset("genesis"));
            for (String restore : restores.split(" ", -1)) {
                verifier = verifier.restored(restore);
            }
            assertThat(verifier.verify(asset("payment")).height()).isEqualTo(2);
        });

        assertThat(refusal == null).as("%s: %s", name, refusal).isEqualTo(valid);
    }

    @Test
    void shouldCompareEveryHeaderWithARestoreAndKeepItBesideAnAnchor() {
        BlockHeader block = header(1, network, Hash.ZERO);
        BlockHeader child = header(2, block.hash(), Hash.ZERO);
        String receipt = receipt(
                transactions().get(0), List.of(block, child), votes(child, VoteKind.FINALIZE, 0, 4, 3), List.of());
        ReceiptVerifier verifier = ReceiptVerifier.of(genesis);

        assertThat(verifier.restored("2:" + child.hash().toHex() + ":9")
                        .verify(receipt)
                        .height())
                .isOne();
        assertThatThrownBy(() -> verifier.restored("2:" + FIFTH.toHex() + ":9")
                        .trusting(block.hash().toHex())
                        .verify(receipt))
                .isInstanceOf(UnprovenReceiptException.class)
                .hasMessageContaining("another ledger");
    }

    private boolean verdict(
            List<BlockHeader> headers, Certificate certificate, List<BlockHeader> changes, Hash anchor) {
        List<Receipt.Change> proven = changes.stream()
                .map(it -> new Receipt.Change(it, votes(it, VoteKind.FINALIZE, 0, 4, 3)))
                .toList();
        return verdict(genesis, receipt(transactions().get(0), headers, certificate, proven), anchor);
    }

    /** Fails if the two verifiers disagree. */
    private static boolean verdict(String genesis, String receipt, Hash anchor) {
        boolean valid = true;
        try {
            Genesis parsed = GenesisDocument.parse(genesis);
            Receipt theirs = Receipt.parse(receipt);
            theirs.verify(parsed);
            if (anchor != null) {
                theirs.requireAnchor(parsed, anchor);
            }
        } catch (InvalidReceiptException e) {
            valid = false;
        }
        ReceiptVerifier ours = anchor == null
                ? ReceiptVerifier.of(genesis)
                : ReceiptVerifier.of(genesis).trusting(anchor.toHex());
        if (valid) {
            assertThat(ours.verify(receipt).height()).isPositive();
        } else {
            assertThatThrownBy(() -> ours.verify(receipt), "%s", receipt).isInstanceOf(UnprovenReceiptException.class);
        }
        return valid;
    }

    private String receipt(
            Transaction transaction, List<BlockHeader> headers, Certificate certificate, List<Receipt.Change> changes) {
        var ids = transactions().stream().map(Transaction::id).toList();
        var path = MerkleTree.prove(ids, ids.indexOf(transaction.id())).sides();
        return new Receipt(network, transaction, path, headers, certificate, changes)
                .toDocument()
                .toJson();
    }

    /** A payment, and one whose signature is for another network. */
    private List<Transaction> transactions() {
        PrivateKey payer = KEYS.get(0);
        TransferBody body =
                TransferBody.of(Genesis.networkId(network), payer.publicKey(), 0, payer.publicKey(), Amount.ofMon(1));
        return List.of(
                body.sign(payer, network, new byte[32]),
                body.withSignature(body.withMemo("other")
                        .sign(payer, network, new byte[32])
                        .signature()));
    }

    private BlockHeader header(long height, BlockHash parent, Hash ballot) {
        return new BlockHeader(
                height,
                parent,
                Block.transactionsRoot(transactions()),
                ballot,
                1,
                QuorumRules.TARGET,
                PublicKey.ZERO,
                2);
    }

    private Certificate votes(BlockHeader block, VoteKind kind, long epoch, int validators, int signers) {
        VoteStatement statement = new VoteStatement(validators(validators).epochId(epoch), 1, kind, block.hash());
        return Certificate.of(
                KEYS.stream()
                        .limit(signers)
                        .map(key -> Vote.sign(statement, network, key))
                        .toList(),
                validators(validators));
    }

    private static Validators validators(int count) {
        return new Validators(
                KEYS.stream().limit(count).map(PrivateKey::publicKey).toList());
    }

    private static String asset(String name) {
        return read(VECTORS + "assets/" + name + ".json");
    }

    private static String hold(String name) {
        return read(VECTORS + "holds/" + name + ".json");
    }

    private static String joint(String name) {
        return read(VECTORS + "joint/" + name + ".json");
    }

    private static String read(String file) {
        try {
            return Files.readString(ROOT.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
