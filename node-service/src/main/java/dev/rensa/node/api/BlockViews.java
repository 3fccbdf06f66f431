package dev.rensa.node.api;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.BlockView;
import dev.rensa.protocol.api.HeadersPage.HeaderView;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.transaction.Transaction;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;

/** Converts blocks to their API form. */
@Singleton
class BlockViews {

    private final ChainView chain;
    private final ValidatorControl validators;

    BlockViews(ChainView chain, ValidatorControl validators) {
        this.chain = chain;
        this.validators = validators;
    }

    BlockView view(Block block, BlockEntry entry) {
        BlockHeader header = block.header();
        String prefix = chain.genesis().addressPrefix();
        boolean canonical =
                chain.canonicalHash(block.height()).filter(block.hash()::equals).isPresent();
        long confirmations = canonical ? Math.max(0, chain.head().height() - block.height() + 1) : 0;
        return new BlockView(
                block.height(),
                block.hash().toHex(),
                header.parent().toHex(),
                header.transactionsRoot().toHex(),
                header.stateRoot().toHex(),
                header.timestampMillis(),
                header.target().toHex(),
                new Address(prefix, header.miner()).toString(),
                header.nonce(),
                entry.work().toString(),
                canonical,
                confirmations,
                chain.genesis().subsidyAt(block.height()).mon(),
                block.fees().mon(),
                block.size(),
                block.transactions().size(),
                transactions(block, canonical, confirmations, prefix),
                canonical && validators.isPresent(),
                validators.finality(entry).orElse(null));
    }

    HeaderView header(BlockEntry entry) {
        return HeaderView.of(entry.header(), entry.work(), chain.genesis().addressPrefix());
    }

    private List<TransactionView> transactions(Block block, boolean canonical, long confirmations, String prefix) {
        List<TransactionView> views = new ArrayList<>(block.transactions().size());
        for (int i = 0; i < block.transactions().size(); i++) {
            Transaction transaction = block.transactions().get(i);
            views.add(
                    canonical
                            ? TransactionView.ofMined(
                                    transaction,
                                    prefix,
                                    block.hash(),
                                    block.height(),
                                    i,
                                    confirmations,
                                    validators.isPresent())
                            : TransactionViews.abandoned(transaction, prefix));
        }
        return views;
    }
}
