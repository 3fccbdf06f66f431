package dev.rensa.service.proof;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.ValidatorsView.EvidenceView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.service.node.BelowBaseException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.node.ProofSource;
import dev.rensa.service.node.RemoteAssets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * A node whose genesis, tip, hashes and blocks are proven before a service sees them. A service adds the calls that
 * only it needs. Calls throw {@link UnprovenException} if the node fails the proof. Thread-safe.
 */
public class ProvenReads extends UnprovenReads {

    /** How long a forgery or a withheld block counts against a node. */
    private static final long PENALTY_MILLIS = 60_000;

    private static final Logger LOG = Logger.getLogger(ProvenReads.class);

    private final String url;
    private final ProofSource node;
    private final Proofs proofs;
    private volatile Forgery forgery = new Forgery("", Long.MIN_VALUE);
    private volatile long withholdsUntilMillis = Long.MIN_VALUE;
    private volatile long warnsFromMillis = Long.MIN_VALUE;
    private volatile boolean isClosed;

    /** Bound while a thread reads blocks that this node has just pushed, by their heights. */
    private final ScopedValue<Map<Long, ProofSource.CertifiedPage>> pushed = ScopedValue.newInstance();

    private record Forgery(String reason, long untilMillis) {}

    protected ProvenReads(String url, ProofSource node, RemoteAssets assets, Proofs proofs) {
        super(node, assets);
        this.url = url;
        this.node = node;
        this.proofs = proofs;
    }

    /** Its height, tip and work are those of a proven block. */
    @Override
    public StatusView status() {
        try {
            StatusView proven = checked(() -> {
                StatusView claim = StatusClaims.wellFormed(node.status());
                return proofs.join(this, node, BlockHash.fromHex(claim.networkHash()))
                        .prove(claim);
            });
            proofs.setFailing(this, false);
            return proven;
        } catch (UnprovenException e) {
            if (proofs.setFailing(this, true) && proofs.now() >= warnsFromMillis) {
                warnsFromMillis = proofs.now() + PENALTY_MILLIS;
                LOG.warnf("node %s fails the proof and is not used: %s", url, e.getMessage());
            }
            throw e;
        } finally {
            if (isClosed) {
                proofs.forget(this);
            }
        }
    }

    @Override
    public Genesis genesis() {
        Genesis genesis = node.genesis();
        BlockHash hash = genesis.networkHash();
        return proofs.chainOf(this)
                .filter(chain -> chain.ledger().hash().equals(hash))
                .map(_ -> genesis)
                .orElseThrow(() -> new NodeUnavailableException(url + " has another genesis than its status named"));
    }

    @Override
    public Optional<BlockHash> hashAt(long height) {
        return headerAt(height).map(ProvenHeader::hash);
    }

    /** {@inheritDoc} The reader checks the pages against a proven header. */
    @Override
    public Optional<byte[]> statePage(long height, byte[] after) {
        return node.statePage(height, after);
    }

    /** Runs a reader that needs no request for these pages of one block each. They are proven like any other. */
    public void withPushed(Map<Long, ProofSource.CertifiedPage> pages, Runnable reader) {
        ScopedValue.where(pushed, pages).run(reader);
    }

    /** Whether it has lately failed to give a block or a proof. */
    public boolean isWithholding() {
        return proofs.now() < withholdsUntilMillis;
    }

    @Override
    public String toString() {
        return url;
    }

    @Override
    public void close() {
        isClosed = true;
        proofs.forget(this);
        node.close();
    }

    /** The rules of the service's network, without its balances. */
    protected final Genesis rules() {
        return read(chain -> chain.ledger().rules());
    }

    /** The height of its last status. */
    protected final long provenHeight() {
        return read(chain -> chain.tip().height());
    }

    /** The canonical header at a height; empty above the tip. */
    protected final Optional<ProvenHeader> headerAt(long height) {
        return read(chain -> {
            boolean exists = height <= chain.tip().height();
            Optional<BlockHash> hash = node.hashAt(height);
            if (hash.isEmpty() && exists) {
                // The caller would take the block for lost.
                throw new NodeUnavailableException(url + " denies block " + height + ", which is below its tip");
            }
            return hash.map(expected -> chain.header(height, expected));
        });
    }

    /** The header of a block that the node has named; empty if its chain has another one there. */
    protected final Optional<ProvenHeader> header(long height, BlockHash hash) {
        return read(chain -> Optional.of(chain.header(height, hash))
                .filter(proven -> proven.hash().equals(hash)));
    }

    /** The same for a caller that asks for the following headers next. */
    protected final Optional<ProvenHeader> headerInOrder(long height, BlockHash hash) {
        read(chain -> {
            chain.proveOnward(height, hash);
            return chain;
        });
        return header(height, hash);
    }

    /**
     * Consecutive canonical blocks from a height on.
     *
     * @param plain reads them without a certificate
     */
    protected final List<Block> page(long from, int limit, Supplier<List<Block>> plain) {
        return read(chain -> {
            Optional<ProofSource.CertifiedPage> page =
                    chain.ledger().isQuorum() ? certified(from, limit) : Optional.empty();
            List<Block> blocks = page.map(ProofSource.CertifiedPage::blocks).orElseGet(plain);
            if (!blocks.isEmpty()) {
                chain.prove(
                        proofs.timed(() -> headersOf(blocks, from)),
                        page.flatMap(ProofSource.CertifiedPage::certificate));
            }
            return blocks;
        });
    }

    private Optional<ProofSource.CertifiedPage> certified(long from, int limit) {
        return Optional.ofNullable(pushed.orElse(Map.of()).get(from)).or(() -> node.certifiedBlocks(from, limit));
    }

    /** Proves a block that was asked for by its hash. A mined one may be on a side branch, and needs only its own work. */
    protected final Block proven(Block block) {
        return read(chain -> {
            List<BlockHeader> headers = headersOf(List.of(block), block.height());
            if (chain.ledger().isQuorum() || block.height() == 0) {
                chain.prove(headers, Optional.empty());
            } else if (!proofs.workRule().holds(block.header(), block.header().target())) {
                throw UnprovenException.forgery("its block " + block.height() + " lacks its work");
            }
            return block;
        });
    }

    /** Requires that each accused validator has signed two votes that contradict each other. */
    protected final void requireEvidence(List<EvidenceView> accusations) {
        read(chain -> {
            if (!accusations.stream()
                    .allMatch(each -> VoteEvidence.holds(each, chain.ledger().hash()))) {
                throw UnprovenException.forgery("it accuses a validator without two signed votes that contradict");
            }
            return accusations;
        });
    }

    /** Checks that blocks follow each other, and that their transactions match their headers. */
    private static List<BlockHeader> headersOf(List<Block> blocks, long from) {
        for (int i = 0; i < blocks.size(); i++) {
            Block block = blocks.get(i);
            if (block.height() != from + i
                    || (i > 0
                            && !block.header().parent().equals(blocks.get(i - 1).hash()))) {
                throw UnprovenException.forgery("its blocks from " + from + " on do not form a chain");
            }
            if (!block.computedRoot().equals(block.header().transactionsRoot())) {
                throw UnprovenException.forgery(
                        "the transactions of its block " + block.height() + " do not match the header");
            }
        }
        return blocks.stream().map(Block::header).toList();
    }

    private <T> T read(Function<NodeChain, T> reading) {
        NodeChain chain = proofs.chainOf(this)
                .filter(known -> proofs.serves(known.ledger().hash()))
                .orElseThrow(() -> new NodeUnavailableException(url + " is not on the network of this service"));
        try {
            return checked(() -> reading.apply(chain));
        } catch (NodeUnavailableException e) {
            if (!(e instanceof BelowBaseException)) {
                withholdsUntilMillis = proofs.now() + PENALTY_MILLIS;
            }
            throw e;
        }
    }

    private <T> T checked(Supplier<T> reading) {
        Forgery last = forgery;
        if (proofs.now() < last.untilMillis()) {
            throw UnprovenException.refusal(last.reason());
        }
        try {
            return reading.get();
        } catch (IllegalArgumentException e) {
            // One node's answer must not fail the code that compares all nodes.
            throw new NodeUnavailableException(url + " sent a value that is out of range", e);
        } catch (UnprovenException e) {
            if (e.isForgery()) {
                forgery = new Forgery(String.valueOf(e.getMessage()), proofs.now() + PENALTY_MILLIS);
            }
            throw e;
        }
    }
}
