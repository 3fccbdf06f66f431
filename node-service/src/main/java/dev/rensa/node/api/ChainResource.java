package dev.rensa.node.api;

import dev.rensa.node.api.history.MissingBlocks;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.chain.block.BranchTip;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.protocol.api.BlockView;
import dev.rensa.protocol.api.ChainPage;
import dev.rensa.protocol.api.ForksView;
import dev.rensa.protocol.api.ForksView.ForkView;
import dev.rensa.protocol.api.HeadersPage;
import dev.rensa.protocol.api.HeadersPage.HeaderView;
import dev.rensa.protocol.api.route.ChainApi;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.service.http.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Blocks, pages of them, and branches. */
public class ChainResource implements ChainApi {

    /** A page ends once it holds this many, so that an answer stays within a few megabytes. */
    private static final int MAX_PAGE_TRANSACTIONS = 5_000;

    /** The size limit of a packed page, equal to the usual maximum block size. Only the first block may exceed it. */
    private static final int MAX_RAW_BYTES = 4 << 20;

    private static final Pattern HEIGHT = Pattern.compile("[0-9]{1,18}");
    private static final Pattern HASH = Pattern.compile("[0-9a-fA-F]{64}");

    private final ChainView chain;
    private final BlockViews views;
    private final ValidatorControl validators;

    ChainResource(ChainView chain, BlockViews views, ValidatorControl validators) {
        this.validators = validators;
        this.chain = chain;
        this.views = views;
    }

    @Override
    public ChainPage chain(@Nullable Long from, int limit) {
        ChainHead head = chain.head();
        if (from == null) {
            return newestPage(head, limit);
        }
        List<BlockView> blocks = new ArrayList<>();
        int transactions = 0;
        for (long height = from;
                height <= head.height() && height < from + limit && transactions < MAX_PAGE_TRANSACTIONS;
                height++) {
            BlockView block = canonical(height);
            blocks.add(block);
            transactions += block.transactionCount();
        }
        return new ChainPage(head.height(), head.hash().toHex(), from, blocks);
    }

    /** From the tip down, so that full blocks do not push the tip itself off the page. */
    private ChainPage newestPage(ChainHead head, int limit) {
        List<BlockView> blocks = new ArrayList<>();
        int transactions = 0;
        for (long height = head.height();
                height >= MissingBlocks.oldest(chain) && blocks.size() < limit && transactions < MAX_PAGE_TRANSACTIONS;
                height--) {
            BlockView block = canonical(height);
            blocks.add(block);
            transactions += block.transactionCount();
        }
        List<BlockView> ascending = List.copyOf(blocks.reversed());
        long from =
                ascending.isEmpty() ? head.height() + 1 : ascending.getFirst().height();
        return new ChainPage(head.height(), head.hash().toHex(), from, ascending);
    }

    @Override
    public HeadersPage headers(@Nullable Long from, int limit) {
        ChainHead head = chain.head();
        long first = from == null ? Math.max(chain.lowestHeight(), head.height() - limit + 1) : from;
        List<HeaderView> headers = new ArrayList<>();
        for (long height = first; height <= head.height() && headers.size() < limit; height++) {
            HeaderView header = views.header(entry(canonicalHash(height)));
            // Keep the page consistent during a reorganisation: each header is the parent of the next.
            if (!headers.isEmpty() && !header.parent().equals(headers.getLast().hash())) {
                break;
            }
            headers.add(header);
        }
        return new HeadersPage(head.height(), head.hash().toHex(), first, headers);
    }

    @Override
    public byte[] rawChain(long from, int limit) {
        ByteWriter page = new ByteWriter(BlockHeader.BYTES * limit);
        writeBlocks(from, limit, page);
        return page.toBytes();
    }

    @Override
    public byte[] certifiedChain(long from, int limit) {
        ByteWriter blocks = new ByteWriter(BlockHeader.BYTES * limit);
        Optional<Certificate> certificate = from > chain.head().height()
                ? Optional.empty()
                : validators.certificate(writeBlocks(from, limit, blocks));
        return CertifiedPages.write(certificate, blocks.toBytes());
    }

    /** Writes headers and bodies as they are stored, and returns the hash of the last block. */
    private BlockHash writeBlocks(long from, int limit, ByteWriter page) {
        Optional<BlockHash> next = chain.canonicalHash(from);
        BlockHash last = next.orElseThrow(() -> noBlockAt(from));
        for (int blocks = 0; blocks < limit && next.isPresent(); blocks++) {
            BlockHash hash = next.get();
            BlockHeader header = entry(hash).header();
            // Keep the page consistent during a reorganisation: each block is the parent of the next.
            if (blocks > 0 && !header.parent().equals(last)) {
                break;
            }
            byte[] body = chain.storedBody(hash)
                    .filter(_ -> !MissingBlocks.lacks(chain, header.height()))
                    .orElseThrow(() -> missing(hash));
            if (blocks > 0 && page.length() + BlockHeader.BYTES + body.length > MAX_RAW_BYTES) {
                break;
            }
            header.write(page);
            page.writeBytes(body);
            last = hash;
            next = chain.canonicalHash(from + blocks + 1);
        }
        return last;
    }

    @Override
    public BlockView block(String name) {
        Block block = find(name);
        return views.view(block, entry(block.hash()));
    }

    @Override
    public byte[] rawBlock(String name) {
        return find(name).toBytes();
    }

    @Override
    public ForksView forks() {
        return new ForksView(
                chain.branchTips().stream().map(ChainResource::forkView).toList());
    }

    private BlockView canonical(long height) {
        BlockHash hash = canonicalHash(height);
        return views.view(body(hash), entry(hash));
    }

    private BlockHash canonicalHash(long height) {
        return chain.canonicalHash(height)
                .orElseThrow(() -> MissingBlocks.lacks(chain, height)
                        ? MissingBlocks.at(chain, height)
                        : RequestChecks.notFound("the chain was reorganised during the request: try again"));
    }

    private Block find(String name) {
        if (name.equals("tip")) {
            return body(chain.head().hash());
        }
        if (HEIGHT.matcher(name).matches()) {
            long height = Long.parseLong(name);
            return body(chain.canonicalHash(height).orElseThrow(() -> noBlockAt(height)));
        }
        if (HASH.matcher(name).matches()) {
            return body(BlockHash.fromHex(name));
        }
        throw RequestChecks.malformed(
                "a block is identified by its hash (64 hexadecimal digits), its height, or `tip`");
    }

    private ProblemException noBlockAt(long height) {
        if (MissingBlocks.lacks(chain, height)) {
            return MissingBlocks.at(chain, height);
        }
        return RequestChecks.notFound("the chain has no block of height " + height + "; its tip has height "
                + chain.head().height());
    }

    private Block body(BlockHash hash) {
        return chain.block(hash).orElseThrow(() -> missing(hash));
    }

    private ProblemException missing(BlockHash hash) {
        return chain.find(hash)
                .map(entry -> entry.header().height())
                .filter(height -> MissingBlocks.lacks(chain, height))
                .map(height -> MissingBlocks.at(chain, height))
                .orElseGet(() -> MissingBlocks.notFound(chain, "this node has no block with the hash " + hash));
    }

    private BlockEntry entry(BlockHash hash) {
        return chain.find(hash).orElseThrow(() -> missing(hash));
    }

    private static ForkView forkView(BranchTip branch) {
        BlockEntry tip = branch.tip();
        String state = branch.canonical() ? "canonical" : state(tip.state());
        return new ForkView(
                tip.hash().toHex(),
                tip.header().height(),
                tip.work().toString(),
                state,
                branch.forkHeight(),
                tip.header().height() - branch.forkHeight());
    }

    private static String state(BlockState state) {
        return switch (state) {
            case HEADER_ONLY, BODY_STORED -> "headers-only";
            case CONNECTED -> "valid";
            case INVALID -> "invalid";
        };
    }
}
