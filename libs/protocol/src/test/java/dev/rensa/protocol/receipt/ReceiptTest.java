package dev.rensa.protocol.receipt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.merkle.MerkleTree;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Signers;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReceiptTest {
    private static final PrivateKey PAYER = Signers.key(100);
    private static final PublicKey NEWCOMER = Signers.key(4).publicKey();

    private final Signers four = Signers.of(4);
    private final Signers five = Signers.of(5);
    private final Genesis genesis = genesis(four);
    private final BlockHash network = genesis.networkHash();

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 8, 13})
    void shouldProveEveryTransactionOfABlock(int transactions) throws InvalidReceiptException {
        List<Transaction> all = transactions(transactions);
        BlockHeader header = header(1, network, Block.transactionsRoot(all), Hash.ZERO);

        for (int i = 0; i < transactions; i++) {
            Receipt receipt = receipt(all, i, List.of(header), List.of());

            Receipt read = Receipt.parse(receipt.toDocument().toJson() + "\n");

            assertThat(read).isEqualTo(receipt);
            assertThat(read.verify(genesis)).isEqualTo(header);
        }
    }

    @Test
    void shouldBeInvalidWithAnyOtherByte() {
        List<Transaction> all = transactions(5);
        BlockHeader header = header(1, network, Block.transactionsRoot(all), Hash.ZERO);
        String json = receipt(all, 4, List.of(header, child(header)), List.of())
                .toDocument()
                .toJson();

        for (int place = 0; place < json.length(); place++) {
            for (char other : new char[] {'0', '1', 'A', ' ', '>'}) {
                String changed = json.substring(0, place) + other + json.substring(place + 1);
                if (!changed.equals(json)) {
                    assertThatExceptionOfType(InvalidReceiptException.class)
                            .as("%s at %d", other, place)
                            .isThrownBy(() -> Receipt.parse(changed).verify(genesis));
                }
            }
        }
    }

    @Test
    void shouldFollowChangesOfTheValidators() throws InvalidReceiptException {
        BlockHeader change = header(1, network, Block.transactionsRoot(List.of()), Hash.of(NEWCOMER.toBytes()))
                .withNonce(new Proposal(1, true).toNonce());
        Receipt.Change proven = new Receipt.Change(change, four.finalize(0, 1, change.hash(), network, 3));
        List<Transaction> all = transactions(1);
        BlockHeader header = header(2, change.hash(), Block.transactionsRoot(all), Hash.ZERO);
        Receipt receipt = new Receipt(
                network,
                all.getFirst(),
                MerkleTree.prove(ids(all), 0).sides(),
                List.of(header),
                five.finalize(1, 2, header.hash(), network, 4),
                List.of(proven));

        assertThat(receipt.verify(genesis)).isEqualTo(header);
        assertThat(receipt.validators(genesis)).isEqualTo(five.validators());
        receipt.requireAnchor(genesis, four.validators().epochId(0));
        receipt.requireAnchor(genesis, five.validators().epochId(1));
    }

    /** A header that only wishes for a change is as final as one that makes it. */
    @Test
    void shouldNotTakeAWishForAChange() {
        BlockHeader wish = header(1, network, Block.transactionsRoot(List.of()), Hash.of(NEWCOMER.toBytes()));
        Receipt.Change claimed = new Receipt.Change(wish, four.finalize(0, 1, wish.hash(), network, 3));
        List<Transaction> all = transactions(1);
        BlockHeader header = header(2, wish.hash(), Block.transactionsRoot(all), Hash.ZERO);
        Receipt receipt = new Receipt(
                network,
                all.getFirst(),
                MerkleTree.prove(ids(all), 0).sides(),
                List.of(header),
                four.finalize(0, 2, header.hash(), network, 4),
                List.of(claimed));

        assertThatExceptionOfType(InvalidReceiptException.class)
                .isThrownBy(() -> receipt.verify(genesis))
                .withMessageContaining("did not change the validators");
    }

    @Test
    void shouldSayWhatIsWrong() {
        List<Transaction> all = transactions(2);
        BlockHeader header = header(1, network, Block.transactionsRoot(all), Hash.ZERO);
        Receipt receipt = receipt(all, 0, List.of(header), List.of());

        assertThatExceptionOfType(InvalidReceiptException.class)
                .isThrownBy(() -> receipt.verify(genesis(five)))
                .withMessageContaining("another network");
        assertThatExceptionOfType(InvalidReceiptException.class)
                .isThrownBy(() -> Receipt.parse("{}"))
                .withMessageContaining("not the JSON of a receipt");
    }

    @Test
    void shouldStayValidWhenAToolSavesItAgain() throws InvalidReceiptException {
        List<Transaction> all = transactions(2);
        Receipt receipt =
                receipt(all, 1, List.of(header(1, network, Block.transactionsRoot(all), Hash.ZERO)), List.of());
        String fields =
                receipt.toDocument().toJson().replace("{\"receipt\":1,", "").replace("}", "");

        String saved =
                "\uFEFF{\r\n" + fields.replace(",", ",\r\n  ").replace("<", "\\u003c") + ", \"receipt\": 1 }\r\n";

        assertThat(Receipt.parse(saved)).isEqualTo(receipt);
        for (String rest : List.of("\"1\"}", "1,\"amount\":5}", "1,\"path\":[]}", "1}{}")) {
            assertThatExceptionOfType(InvalidReceiptException.class)
                    .as(rest)
                    .isThrownBy(() -> Receipt.parse("{" + fields + ",\"receipt\":" + rest));
        }
    }

    @Test
    void shouldRefuseFormerValidatorsUnlessTheBlockIsTrusted() throws InvalidReceiptException {
        List<Transaction> all = transactions(1);
        BlockHeader header = header(1, network, Block.transactionsRoot(all), Hash.ZERO);
        Receipt receipt = receipt(all, 0, List.of(header), List.of());

        receipt.requireAnchor(genesis, Hash.of(header.hash().toBytes()));
        assertThatExceptionOfType(InvalidReceiptException.class)
                .isThrownBy(
                        () -> receipt.requireAnchor(genesis, five.validators().epochId(1)))
                .withMessageContaining("signed in epoch 0");
    }

    /** The document that tests in other languages read. */
    static GenesisDocument document(Signers validators) {
        return GenesisDocument.of(genesis(validators));
    }

    private static Genesis genesis(Signers validators) {
        return new Genesis(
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
                Block.MAX_TRANSACTION_BYTES,
                Amount.ZERO,
                List.of(new Allocation(PAYER.publicKey(), Amount.ofCoins(1_000))),
                Optional.of(new QuorumRules(validators.validators(), 60_000)));
    }

    private Receipt receipt(List<Transaction> all, int index, List<BlockHeader> headers, List<Receipt.Change> changes) {
        return new Receipt(
                network,
                all.get(index),
                MerkleTree.prove(ids(all), index).sides(),
                headers,
                four.finalize(
                        0,
                        Proposal.of(headers.getLast()).slot(),
                        headers.getLast().hash(),
                        network,
                        3),
                changes);
    }

    private static List<TransactionId> ids(List<Transaction> all) {
        return all.stream().map(Transaction::id).toList();
    }

    private List<Transaction> transactions(int count) {
        List<Transaction> all = new ArrayList<>();
        for (int nonce = 0; nonce < count; nonce++) {
            all.add(TransferBody.of(Genesis.networkId(network), PAYER.publicKey(), nonce, NEWCOMER, Amount.ofMon(1))
                    .withMemo("連鎖")
                    .sign(PAYER, network, new byte[32]));
        }
        return all;
    }

    private BlockHeader child(BlockHeader parent) {
        return header(parent.height() + 1, parent.hash(), Block.transactionsRoot(List.of()), Hash.ZERO);
    }

    private static BlockHeader header(long height, BlockHash parent, Hash transactionsRoot, Hash stateRoot) {
        return new BlockHeader(
                height,
                parent,
                transactionsRoot,
                stateRoot,
                1_767_225_600_000L,
                QuorumRules.TARGET,
                NEWCOMER,
                new Proposal(height, false).toNonce());
    }
}
