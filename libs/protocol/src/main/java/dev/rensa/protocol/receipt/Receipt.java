package dev.rensa.protocol.receipt;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.merkle.MerklePath;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Proof that a transaction is final.
 *
 * @param path from the transaction's id to the root in the first header
 * @param headers of the transaction's block and of those after it, up to the one that the certificate is for
 * @param changes of the validators before the transaction's block
 * @param definitions of the assets that the transaction names, in the order of their first mention
 */
public record Receipt(
        BlockHash networkHash,
        Transaction transaction,
        MerklePath path,
        List<BlockHeader> headers,
        Certificate certificate,
        List<Change> changes,
        List<AssetDefinition> definitions) {

    private static final HexFormat HEX = HexFormat.of();

    /** A block that changed the validators, with a certificate from the previous validators. */
    public record Change(BlockHeader header, Certificate certificate) {

        /** Far more than fit into a message. */
        private static final int MAX_CHANGES = 100_000;

        /** Reads the list with which the proof of a checkpoint begins. */
        public static List<Change> readAll(ByteReader reader) {
            return reader.readList(
                    MAX_CHANGES,
                    BlockHeader.BYTES,
                    r -> new Change(BlockHeader.readAnyVersion(r), Certificate.read(r)));
        }

        /** The validators after this block; empty if it changes none. This does not check the certificate. */
        public Optional<Validators> applyTo(Validators before, Genesis genesis) {
            PublicKey key = PublicKey.of(header.stateRoot().toBytes());
            return Proposal.of(header).endsEpoch() && !genesis.isCheckpoint(header.height()) && before.canChangeBy(key)
                    ? Optional.of(before.changedBy(key))
                    : Optional.empty();
        }
    }

    public Receipt {
        headers = List.copyOf(headers);
        changes = List.copyOf(changes);
        definitions = List.copyOf(definitions);
    }

    /** The receipt of a transaction that names no asset. */
    public Receipt(
            BlockHash networkHash,
            Transaction transaction,
            MerklePath path,
            List<BlockHeader> headers,
            Certificate certificate,
            List<Change> changes) {
        this(networkHash, transaction, path, headers, certificate, changes, List.of());
    }

    /** The assets whose definitions the receipt of a transaction contains. */
    public static List<AssetId> assetsOf(Transaction transaction) {
        return transaction instanceof AssetTransaction assets ? assets.assets() : List.of();
    }

    /** The receipt as nodes give it out. */
    public ReceiptDocument toDocument() {
        boolean isCoin = transaction instanceof CoinTransaction;
        return new ReceiptDocument(
                isCoin ? ReceiptDocument.COIN_VERSION : ReceiptDocument.ASSET_VERSION,
                networkHash.toHex(),
                HEX.formatHex(transaction.toBytes()),
                path.steps().stream()
                        .map(step ->
                                (step.isLeft() ? "<" : ">") + step.sibling().toHex())
                        .toList(),
                headers.stream().map(header -> HEX.formatHex(header.toBytes())).toList(),
                HEX.formatHex(certificate.toBytes()),
                changes.stream()
                        .map(change -> new ReceiptDocument.ChangeDocument(
                                HEX.formatHex(change.header().toBytes()),
                                HEX.formatHex(change.certificate().toBytes())))
                        .toList(),
                isCoin
                        ? null
                        : definitions.stream()
                                .map(it -> HEX.formatHex(it.toBytes()))
                                .toList());
    }

    /**
     * Reads a receipt. Only {@link #verify} says whether it proves something.
     *
     * @throws InvalidReceiptException if a part is not in canonical form
     */
    public static Receipt parse(String json) throws InvalidReceiptException {
        ReceiptDocument document = ReceiptDocument.parse(json);
        Receipt receipt = decode(document);
        ReceiptDocument canonical = receipt.toDocument();
        require(canonical.receipt() == document.receipt(), "its version is not that of its transaction");
        require(canonical.equals(document), "its hexadecimal digits are not in canonical form");
        return receipt;
    }

    private static Receipt decode(ReceiptDocument document) throws InvalidReceiptException {
        try {
            return new Receipt(
                    BlockHash.fromHex(document.networkHash()),
                    Transaction.decode(HEX.parseHex(document.transaction())),
                    new MerklePath(document.path().stream().map(Receipt::step).toList()),
                    document.headers().stream()
                            .map(header -> BlockHeader.decode(HEX.parseHex(header)))
                            .toList(),
                    decode(document.certificate(), Certificate::read),
                    document.changes().stream()
                            .map(change -> new Change(
                                    BlockHeader.decode(HEX.parseHex(change.header())),
                                    decode(change.certificate(), Certificate::read)))
                            .toList(),
                    Objects.requireNonNullElse(document.definitions(), List.<String>of()).stream()
                            .map(definition -> decode(definition, AssetDefinition::read))
                            .toList());
        } catch (IllegalArgumentException | MalformedException e) {
            throw new InvalidReceiptException("a part of it cannot be read: " + e.getMessage());
        }
    }

    private static MerklePath.Step step(String text) {
        if (!text.startsWith("<") && !text.startsWith(">")) {
            throw new IllegalArgumentException("a step of the path must begin with < or >");
        }
        return new MerklePath.Step(text.startsWith("<"), Hash.fromHex(text.substring(1)));
    }

    private static <T> T decode(String hex, Function<ByteReader, T> decoder) {
        return ByteReader.decodeAll(HEX.parseHex(hex), decoder);
    }

    /**
     * Verifies every part.
     *
     * @param genesis of the network that the payment must be of
     * @return the header of the block that holds the payment
     * @throws InvalidReceiptException if the payment is not proven to be final
     */
    public BlockHeader verify(Genesis genesis) throws InvalidReceiptException {
        BlockHash network = genesis.networkHash();
        require(networkHash.equals(network), "it belongs to another network, not to that of the genesis document");
        QuorumRules rules = genesis.quorum()
                .orElseThrow(() -> new InvalidReceiptException("blocks of this network are mined and never final"));
        require(!headers.isEmpty(), "it has no header");
        require(transaction.isSignedFor(network), "the transaction's signature is wrong");
        require(
                path.root(transaction.id()).equals(headers.getFirst().transactionsRoot()),
                "the block does not contain the transaction");
        for (int i = 1; i < headers.size(); i++) {
            require(headers.get(i).parent().equals(headers.get(i - 1).hash()), "its headers do not follow each other");
        }
        verifyAssets();
        Validators validators = rules.validators();
        long epoch = 0;
        for (Change change : changes) {
            BlockHeader header = change.header();
            requireFinal(change.certificate(), header, validators, epoch, network);
            validators = change.applyTo(validators, genesis)
                    .orElseThrow(() ->
                            new InvalidReceiptException("block " + header.height() + " did not change the validators"));
            epoch++;
        }
        requireFinal(certificate, headers.getLast(), validators, epoch, network);
        return headers.getFirst();
    }

    private void verifyAssets() throws InvalidReceiptException {
        require(
                transaction instanceof CoinTransaction || headers.getFirst().version() >= RulesVersion.ASSETS,
                "the rules of its block have no assets");
        require(
                RulesVersion.of(transaction) <= headers.getFirst().version(),
                transaction.joint().isPresent()
                        ? "the rules of its block lack this transaction of a joint account"
                        : "the rules of its block lack one of its operations");
        require(
                definitions.stream().map(AssetDefinition::id).toList().equals(assetsOf(transaction)),
                "its definitions are not those of the transaction's assets");
    }

    /** The definition of an asset that the transaction names. Call it after {@link #verify}. */
    public AssetDefinition definition(AssetId asset) {
        return definitions.get(assetsOf(transaction).indexOf(asset));
    }

    /** The statements that the transaction proves. Call it after {@link #verify}. */
    public List<CertifiedPeriod> periods() {
        return transaction instanceof AssetTransaction assets ? CertifiedPeriod.of(assets) : List.of();
    }

    /** The validators that signed the certificate, by the genesis and the changes. Call it after {@link #verify}. */
    public Validators validators(Genesis genesis) {
        return epochs(genesis).getLast();
    }

    /**
     * Checks that former validators cannot have made this receipt. Call it after {@link #verify}.
     *
     * @param anchor the id of an epoch whose validators are trusted, or the hash of a block that is known to be final
     * @throws InvalidReceiptException if the receipt is of an earlier epoch or another history, and lacks that block
     */
    public void requireAnchor(Genesis genesis, Hash anchor) throws InvalidReceiptException {
        List<Validators> epochs = epochs(genesis);
        require(
                IntStream.range(0, epochs.size())
                                .anyMatch(epoch ->
                                        epochs.get(epoch).epochId(epoch).equals(anchor))
                        || headers.stream()
                                .anyMatch(header ->
                                        Hash.of(header.hash().toBytes()).equals(anchor)),
                "it is signed in epoch " + changes.size() + ", which is neither the trusted epoch nor after it. If the"
                        + " payment is older, trust the hash that a node of your own has for block "
                        + headers.getFirst().height());
    }

    private List<Validators> epochs(Genesis genesis) {
        List<Validators> epochs =
                new ArrayList<>(List.of(genesis.quorum().orElseThrow().validators()));
        changes.forEach(change -> epochs.add(epochs.getLast()
                .changedBy(PublicKey.of(change.header().stateRoot().toBytes()))));
        return epochs;
    }

    private static void requireFinal(
            Certificate certificate, BlockHeader header, Validators validators, long epoch, BlockHash network)
            throws InvalidReceiptException {
        require(
                certificate.finalizes(header.hash(), validators, epoch, network),
                "no quorum of the validators made block " + header.height() + " final");
    }

    private static void require(boolean holds, String otherwise) throws InvalidReceiptException {
        if (!holds) {
            throw new InvalidReceiptException(otherwise);
        }
    }
}
