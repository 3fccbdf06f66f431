package dev.rensa.service.node;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.HeadersPage.HeaderView;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.work.CompactTarget;
import java.util.stream.IntStream;

/** Turns the JSON of a header back into the header. */
final class HeaderViews {

    /** Above the newest rules, because all versions keep the layout of a header. */
    private static final int MAX_VERSION = RulesVersion.NEWEST + 8;

    private HeaderViews() {}

    /**
     * The JSON lacks the version, so this takes the one that gives the hash.
     *
     * @throws IllegalArgumentException if there is none
     */
    static BlockHeader read(HeaderView view) {
        BlockHash hash = BlockHash.fromHex(view.hash());
        String prefix = view.miner().substring(0, view.miner().lastIndexOf('1'));
        BlockHeader header = new BlockHeader(
                view.height(),
                BlockHash.fromHex(view.parent()),
                Hash.fromHex(view.transactionsRoot()),
                Hash.fromHex(view.stateRoot()),
                view.timestampMillis(),
                CompactTarget.fromHex(view.targetBits()),
                Address.parse(view.miner(), prefix).key(),
                view.nonce());
        return IntStream.rangeClosed(RulesVersion.COIN, MAX_VERSION)
                .mapToObj(header::withVersion)
                .filter(candidate -> candidate.hash().equals(hash))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("header " + view.height() + " does not have its hash"));
    }
}
