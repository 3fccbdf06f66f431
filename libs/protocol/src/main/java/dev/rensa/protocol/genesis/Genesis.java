package dev.rensa.protocol.genesis;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.merkle.MerkleTree;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.work.CompactTarget;
import java.util.AbstractList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * All rules of one network. Two nodes connect only if their rules are identical. The hash of the encoding is block 0's
 * parent, so block 0's hash commits to every field here.
 *
 * @param name display name of 1 to 64 characters
 * @param addressPrefix human-readable part of addresses, 1 to 16 lower-case letters
 * @param coinSymbol 1 to 12 characters
 * @param timestampMillis time of block 0, milliseconds since 1970-01-01 UTC
 * @param easiestTarget no block's target is ever easier (numerically larger)
 * @param initialTarget target of the first blocks, not easier than the easiest
 * @param retargeting how the target moves
 * @param spacingMillis wanted time between blocks, 1 to 86,400,000
 * @param halfLifeMillis ASERT: a lag of this much halves or doubles the target, 1 to 2³¹ − 1
 * @param subsidy new coins per block, before the first halving
 * @param halvingInterval blocks after which the subsidy halves, at least 1
 * @param checkpointInterval heights between state roots, at least 1
 * @param maxBlockBytes maximum number of bytes of transactions per block, at most {@link Block#MAX_TRANSACTION_BYTES}
 * @param minimumFee minimum fee of a transaction
 * @param allocations initial balances, one per account, in the order of their keys
 * @param quorum the validators' rules; empty if blocks are mined
 * @param assetEntries initial assets with their lots, standings and calendars, in the order of their keys
 */
public record Genesis(
        String name,
        String addressPrefix,
        String coinSymbol,
        long timestampMillis,
        CompactTarget easiestTarget,
        CompactTarget initialTarget,
        Retargeting retargeting,
        long spacingMillis,
        long halfLifeMillis,
        Amount subsidy,
        long halvingInterval,
        long checkpointInterval,
        int maxBlockBytes,
        Amount minimumFee,
        List<Allocation> allocations,
        Optional<QuorumRules> quorum,
        List<HashedEntry> assetEntries) {

    /** Maximum number of allocations a genesis may have. */
    public static final int MAX_ALLOCATIONS = 1_000_000;

    /** Maximum number of entries of assets. Every service holds the genesis in memory. */
    public static final int MAX_ASSET_ENTRIES = 1_000_000;

    /**
     * Sorts the allocations and checks every bound.
     *
     * @throws InvalidGenesisException if one does not hold
     */
    public Genesis {
        allocations = allocations.stream()
                .sorted(Comparator.comparing(Allocation::account))
                .toList();
        GenesisRules.check(
                name,
                addressPrefix,
                coinSymbol,
                timestampMillis,
                easiestTarget,
                initialTarget,
                spacingMillis,
                halfLifeMillis,
                subsidy,
                halvingInterval,
                checkpointInterval,
                maxBlockBytes,
                allocations);
        quorum.ifPresent(new GenesisRules.OfQuorum(
                easiestTarget, initialTarget, retargeting, spacingMillis, checkpointInterval)::check);
        int rules = quorum.map(QuorumRules::rules).orElse(RulesVersion.COIN);
        assetEntries = GenesisAssets.checked(assetEntries, rules, timestampMillis, coinSymbol);
    }

    /** A network that begins without assets. */
    public Genesis(
            String name,
            String addressPrefix,
            String coinSymbol,
            long timestampMillis,
            CompactTarget easiestTarget,
            CompactTarget initialTarget,
            Retargeting retargeting,
            long spacingMillis,
            long halfLifeMillis,
            Amount subsidy,
            long halvingInterval,
            long checkpointInterval,
            int maxBlockBytes,
            Amount minimumFee,
            List<Allocation> allocations,
            Optional<QuorumRules> quorum) {
        this(
                name,
                addressPrefix,
                coinSymbol,
                timestampMillis,
                easiestTarget,
                initialTarget,
                retargeting,
                spacingMillis,
                halfLifeMillis,
                subsidy,
                halvingInterval,
                checkpointInterval,
                maxBlockBytes,
                minimumFee,
                allocations,
                quorum,
                List.of());
    }

    /** A network whose blocks are mined. */
    public Genesis(
            String name,
            String addressPrefix,
            String coinSymbol,
            long timestampMillis,
            CompactTarget easiestTarget,
            CompactTarget initialTarget,
            Retargeting retargeting,
            long spacingMillis,
            long halfLifeMillis,
            Amount subsidy,
            long halvingInterval,
            long checkpointInterval,
            int maxBlockBytes,
            Amount minimumFee,
            List<Allocation> allocations) {
        this(
                name,
                addressPrefix,
                coinSymbol,
                timestampMillis,
                easiestTarget,
                initialTarget,
                retargeting,
                spacingMillis,
                halfLifeMillis,
                subsidy,
                halvingInterval,
                checkpointInterval,
                maxBlockBytes,
                minimumFee,
                allocations,
                Optional.empty());
    }

    /** The same rules with other initial balances. */
    public Genesis withAllocations(List<Allocation> others) {
        return withState(others, assetEntries);
    }

    /** The same rules with other initial balances and assets. */
    public Genesis withState(List<Allocation> others, List<HashedEntry> entries) {
        return new Genesis(
                name,
                addressPrefix,
                coinSymbol,
                timestampMillis,
                easiestTarget,
                initialTarget,
                retargeting,
                spacingMillis,
                halfLifeMillis,
                subsidy,
                halvingInterval,
                checkpointInterval,
                maxBlockBytes,
                minimumFee,
                others,
                quorum,
                entries);
    }

    /** The state after block 0: the accounts, then the entries of assets. The list is a view and needs no memory. */
    public List<StateEntry> entries() {
        return new AbstractList<>() {
            @Override
            public StateEntry get(int index) {
                return index < allocations.size()
                        ? allocations.get(index).toState()
                        : assetEntries.get(index - allocations.size());
            }

            @Override
            public int size() {
                return allocations.size() + assetEntries.size();
            }
        };
    }

    /** Whether an account has an initial balance. */
    public boolean allocatesTo(PublicKey account) {
        Allocation wanted = new Allocation(account, Amount.ofMon(1));
        return Collections.binarySearch(allocations, wanted, Comparator.comparing(Allocation::account)) >= 0;
    }

    /** SHA-256 of the canonical encoding. */
    public Hash hash() {
        return Hash.of(Sha256.hash(toBytes()));
    }

    /** The first block: no transactions, no work, the genesis hash as its parent. */
    public Block block0() {
        return new Block(
                new BlockHeader(
                        firstRules(),
                        0,
                        BlockHash.of(hash().toBytes()),
                        MerkleTree.root(List.of()),
                        Hash.ZERO,
                        timestampMillis,
                        initialTarget,
                        PublicKey.ZERO,
                        0),
                List.of());
    }

    /** Block 0's hash, which identifies the network. Computed at every call: keep it where it is needed often. */
    public BlockHash networkHash() {
        return block0().hash();
    }

    /** The first four bytes of block 0's hash, as transactions carry them. */
    public static int networkId(BlockHash networkHash) {
        return (int) (networkHash.prefix() >>> 32);
    }

    /** New coins of the block at a height; none for block 0, and none after the 63rd halving. */
    public Amount subsidyAt(long height) {
        return subsidyAt(height, subsidy, halvingInterval);
    }

    /** The same for callers that have only these two of the rules. */
    public static Amount subsidyAt(long height, Amount subsidy, long halvingInterval) {
        if (height == 0) {
            return Amount.ZERO;
        }
        long halvings = (height - 1) / halvingInterval;
        return halvings >= Long.SIZE - 1 ? Amount.ZERO : Amount.ofMon(subsidy.mon() >> halvings);
    }

    /** Whether the header at a height must carry a state root. Block 0 has no earlier state and carries none. */
    public boolean isCheckpoint(long height) {
        return height > 0 && height % checkpointInterval == 0;
    }

    /** The canonical encoding, which docs/internals/protocol.md lays out. */
    public byte[] toBytes() {
        return GenesisEncoding.encode(this);
    }

    /** The {@link RulesVersion} of block 0. */
    public int firstRules() {
        return quorum.map(QuorumRules::rules).orElse(RulesVersion.COIN);
    }
}
