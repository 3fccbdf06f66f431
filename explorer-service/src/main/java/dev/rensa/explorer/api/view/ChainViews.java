package dev.rensa.explorer.api.view;

import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.index.IndexCursor;
import dev.rensa.explorer.index.IndexedAccount;
import dev.rensa.explorer.index.IndexedBlock;
import dev.rensa.explorer.index.IndexedTransaction;
import dev.rensa.explorer.tree.TreeBlock;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.work.Work;
import java.util.List;

/** The index's records as the API writes them, seen from the index's tip. */
public final class ChainViews {

    private final IndexCursor cursor;
    private final ChainQueries queries;

    public ChainViews(IndexCursor cursor, ChainQueries queries) {
        this.queries = queries;
        this.cursor = cursor;
    }

    public BlockInfo block(IndexedBlock block) {
        return block(
                block.header(),
                block.hash(),
                block.work(),
                true,
                confirmations(block.height()),
                block.fees(),
                block.size(),
                block.transactionCount());
    }

    /** A block of another branch, as a node holds it. */
    public BlockInfo strayBlock(Block block, TreeBlock place) {
        long fees = block.transactions().stream()
                .mapToLong(transaction -> transaction.fee().mon())
                .sum();
        return block(
                block.header(),
                block.hash(),
                place.work(),
                false,
                0,
                fees,
                block.size(),
                block.transactions().size());
    }

    private BlockInfo block(
            BlockHeader header,
            BlockHash hash,
            Work work,
            boolean canonical,
            long confirmations,
            long fees,
            int size,
            int transactionCount) {
        return new BlockInfo(
                header.height(),
                hash.toHex(),
                header.parent().toHex(),
                header.transactionsRoot().toHex(),
                header.stateRoot().toHex(),
                header.timestampMillis(),
                header.target().toHex(),
                address(header.miner()),
                header.nonce(),
                work.toString(),
                canonical,
                confirmations,
                cursor.genesis().subsidyAt(header.height()).mon(),
                fees,
                size,
                transactionCount,
                canonical && isQuorum(),
                header.version());
    }

    public TransactionInfo transaction(IndexedTransaction mined) {
        return transaction(
                mined.transaction(),
                new TransactionInfo.TransactionStatus(
                        true,
                        "mined",
                        mined.block().toHex(),
                        mined.height(),
                        mined.position(),
                        mined.timestampMillis(),
                        confirmations(mined.height()),
                        null,
                        isQuorum()));
    }

    /** A transaction in a block of another branch. */
    public TransactionInfo strayTransaction(Transaction transaction, Block block, int position) {
        return transaction(
                transaction,
                new TransactionInfo.TransactionStatus(
                        false,
                        "orphaned",
                        block.hash().toHex(),
                        block.height(),
                        position,
                        block.header().timestampMillis(),
                        0,
                        null,
                        false));
    }

    private TransactionInfo transaction(Transaction transaction, TransactionInfo.TransactionStatus status) {
        return info(
                TransactionView.of(transaction, cursor.genesis().addressPrefix(), status.state(), null),
                status,
                queries);
    }

    /** Converts a transaction from a node's API. */
    public static TransactionInfo fromNodeView(TransactionView view, ChainQueries queries) {
        return info(
                view,
                new TransactionInfo.TransactionStatus(
                        "mined".equals(view.state()),
                        view.state(),
                        view.block(),
                        view.height(),
                        view.index(),
                        null,
                        view.confirmations(),
                        view.missingNonce(),
                        view.isFinal()),
                queries);
    }

    private static TransactionInfo info(
            TransactionView view, TransactionInfo.TransactionStatus status, ChainQueries queries) {
        List<OperationView> operations = view.operations();
        return new TransactionInfo(
                view.id(),
                view.sender(),
                view.nonce(),
                view.recipient(),
                view.amount(),
                view.fee(),
                view.validUntil(),
                view.memo(),
                view.signature(),
                view.size(),
                status,
                operations == null ? CoinTransaction.VERSION : AssetTransaction.VERSION,
                operations == null ? null : OperationInfo.of(operations, queries),
                view.validUntilMillis(),
                view.joint());
    }

    public AccountInfo account(IndexedAccount account) {
        return new AccountInfo(
                address(account.key()),
                account.balance(),
                account.sentCount(),
                account.sentCount() + account.receivedCount(),
                account.sentCount(),
                account.sent(),
                account.feesPaid(),
                account.receivedCount(),
                account.received(),
                account.minedCount(),
                account.mined(),
                account.allocated(),
                cursor.height());
    }

    /** Nodes of a quorum network show final blocks alone. */
    private boolean isQuorum() {
        return cursor.genesis().quorum().isPresent();
    }

    private String address(PublicKey key) {
        return new Address(cursor.genesis().addressPrefix(), key).toString();
    }

    private long confirmations(long height) {
        // A block may be indexed between two reads, so report at least one confirmation.
        return Math.max(1, cursor.height() - height + 1);
    }
}
