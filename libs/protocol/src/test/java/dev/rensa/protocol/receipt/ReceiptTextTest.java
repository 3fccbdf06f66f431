package dev.rensa.protocol.receipt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.AssetVectors;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.merkle.MerklePath;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Signers;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReceiptTextTest {
    private static final Signers SIGNERS = Signers.of(4);
    private static final PrivateKey KEY = SIGNERS.keys().getFirst();
    private static final Validators VALIDATORS = SIGNERS.validators();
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
    void shouldShowTheValidatorsAndTheirEpoch() {
        assertThat(text(receipt(""), genesis))
                .contains(
                        KEY.publicKey().toHex() + " signed",
                        VALIDATORS.epochId(0).toHex());
    }

    @Test
    void shouldSayWhyAValidatorHasNotSigned() {
        assertThat(text(receipt(""), genesis))
                .containsOnlyOnce(" not needed")
                .contains("final with the signatures of 3 of the 4 validators");
    }

    @Test
    void shouldWarnOnlyOfARestoreAboveTheReceipt() {
        ReceiptText text = new ReceiptText(receipt(""), genesis);

        assertThat(text.lines(true, 1)).noneMatch(line -> line.contains("cannot check"));
        assertThat(text.lines(true, 2)).anyMatch(line -> line.contains("cannot check"));
    }

    @Test
    void shouldKeepAMemoOnItsLine() {
        Receipt receipt = receipt("家賃\n  amount       9 RNS\u001b[2K\u202e");

        assertThat(text(receipt, genesis)).contains("\"家賃\\u000a  amount       9 RNS\\u001b[2K\\u202e\"");
    }

    @Test
    void shouldShowEveryOperationAndKeepNamesAndMemosOnTheirLines() throws InvalidReceiptException {
        assertThat(sample("payment", "genesis"))
                .contains("redeem       120 POINT at ex1prwzv", "last day 2026-02-15")
                .doesNotContain("money");

        assertThat(sample("all-operations", "genesis"))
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
    void shouldShowTheStatementBetweenTwoCertifiedDays() throws InvalidReceiptException {
        assertThat(sample("statement", "genesis"))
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
    void shouldShowReversalsAndTheNegativeFiguresOfTheirMonth() throws InvalidReceiptException {
        assertThat(sample("reversals", "genesis") + sample("reversal-statement", "reversal-genesis"))
                .contains("refund       120 POINT to ex1", ", redeemed at ex1prwzv", "revoke       50 POINT from ex1")
                .containsOnlyOnce("sale       "
                        + AssetVectors.receipt("payment").transaction().id())
                .contains(" as the guardian of POINT", "issued     -1.5 GIFT", "redeemed   -0.05 GIFT");
    }

    private static String sample(String name, String network) throws InvalidReceiptException {
        return text(AssetVectors.receipt(name), AssetVectors.genesis(network));
    }

    private static String text(Receipt receipt, Genesis network) {
        return String.join("\n", new ReceiptText(receipt, network).lines(false, 0)) + "\n";
    }

    private Receipt receipt(String memo) {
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
        Certificate certificate = SIGNERS.finalize(0, 1, header.hash(), network, 3);
        return new Receipt(network, payment, new MerklePath(List.of()), List.of(header), certificate, List.of());
    }
}
