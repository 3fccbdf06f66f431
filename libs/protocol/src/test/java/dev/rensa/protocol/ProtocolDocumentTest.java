package dev.rensa.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.TransactionProofView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.work.Work;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads the worked examples out of docs/internals/protocol.md and checks them against the code, to the byte. */
class ProtocolDocumentTest {

    private static final DocumentExamples DOCUMENT = new DocumentExamples("protocol.md");
    private static final Genesis GENESIS = DevelopmentGenesis.get();

    @Test
    void shouldShowAReceiptThatTheCodeFindsValid() throws IOException, InvalidReceiptException {
        Genesis genesis = GenesisDocument.parse(DOCUMENT.block("genesis-document"));

        Receipt receipt = Receipt.parse(DOCUMENT.block("receipt"));

        assertThat(receipt.verify(genesis).height()).isEqualTo(1);
        assertThat(receipt.transaction().sender())
                .isEqualTo(Transaction.decode(DOCUMENT.bytes("transaction")).sender());
    }

    @Test
    void shouldShowATransactionThatTheCodeReadsTheSameWay() throws IOException {
        Map<String, String> fields = DOCUMENT.fields("transaction");
        Map<String, String> facts = DOCUMENT.fields("transaction-facts");

        CoinTransaction transaction = (CoinTransaction) Transaction.decode(DOCUMENT.bytes("transaction"));

        assertThat(transaction.id().toHex()).isEqualTo(facts.get("id"));
        assertThat(transaction.sender().toHex()).isEqualTo(fields.get("sender"));
        assertThat(transaction.recipient().toHex()).isEqualTo(fields.get("recipient"));
        assertThat(transaction.amount().toCoins()).isEqualTo("1");
        assertThat(transaction.fee().mon()).isEqualTo(1000);
        assertThat(transaction.validUntil()).isEqualTo(120);
        assertThat(transaction.memo()).isEqualTo("連鎖");
        assertThat(transaction.networkId()).isEqualTo(Genesis.networkId(GENESIS.networkHash()));
        assertThat(transaction.isSignedFor(GENESIS.networkHash())).isTrue();
        assertThat(new Address("rns", transaction.sender())).hasToString(facts.get("senderAddress"));
        assertThat(new Address("rns", transaction.recipient())).hasToString(facts.get("recipientAddress"));
    }

    @Test
    void shouldShowATransactionThatTheCodeSignsTheSameWay() throws IOException {
        byte[] secret = new byte[32];
        Arrays.fill(secret, (byte) 1);
        Transaction shown = Transaction.decode(DOCUMENT.bytes("transaction"));

        Transaction signed =
                ((CoinTransaction) shown).body().sign(PrivateKey.of(secret), GENESIS.networkHash(), new byte[32]);

        assertThat(signed).isEqualTo(shown);
    }

    @Test
    void shouldShowAHeaderThatTheCodeReadsTheSameWay() throws IOException {
        Map<String, String> facts = DOCUMENT.fields("header-facts");
        Transaction transaction = Transaction.decode(DOCUMENT.bytes("transaction"));

        BlockHeader header = BlockHeader.decode(DOCUMENT.bytes("header"));

        assertThat(header.hash().toHex()).isEqualTo(facts.get("hash"));
        assertThat(header.parent()).isEqualTo(GENESIS.networkHash());
        assertThat(header.transactionsRoot()).isEqualTo(Block.transactionsRoot(List.of(transaction)));
        assertThat(header.target().target().toString(16))
                .isEqualTo(facts.get("target").replaceFirst("^0+", ""));
        assertThat(header.target().isMetBy(header.hash())).isTrue();
        assertThat(Work.ofTarget(header.target()).value()).hasToString(facts.get("work"));
    }

    @Test
    void shouldNameTheDevelopmentNetwork() throws IOException {
        Map<String, String> facts = DOCUMENT.fields("genesis-facts");

        assertThat(HexFormat.of().formatHex(GENESIS.toBytes())).isEqualTo(facts.get("bytes"));
        assertThat(GENESIS.hash().toHex()).isEqualTo(facts.get("hash"));
        assertThat(GENESIS.networkHash().toHex()).isEqualTo(facts.get("networkHash"));
        assertThat(HexFormat.of().toHexDigits(Genesis.networkId(GENESIS.networkHash())))
                .isEqualTo(facts.get("networkId"));
    }

    @Test
    void shouldNameEveryFieldOfAProof() throws IOException {
        String section =
                DOCUMENT.text().split("### Proofs of transactions", -1)[1].split("\n#", -1)[0];
        Set<String> named = Pattern.compile("(?m)^\\| ([a-z][A-Za-z, ]+) \\| ")
                .matcher(section)
                .results()
                .flatMap(row -> Stream.of(row.group(1).split(", ", -1)))
                .collect(Collectors.toSet());
        named.remove("field");

        assertThat(named)
                .containsExactlyInAnyOrderElementsOf(Stream.of(TransactionProofView.class.getRecordComponents())
                        .map(RecordComponent::getName)
                        .toList());
    }
}
