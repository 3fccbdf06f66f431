package dev.rensa.protocol.genesis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.CompactTarget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The canonical encoding of a genesis (docs/internals/protocol.md). It is also available in pages, so that a node can
 * send a large genesis without a second copy in memory.
 */
public final class GenesisEncoding {

    /** So many of the largest entries take less than 1 MiB. */
    private static final int ENTRIES_PER_PAGE = (1 << 20) / StateEntry.MAX_BYTES;

    private static final int ALLOCATIONS_PER_PAGE = 2_000;

    /** The pages of the largest genesis: those of both lists, and one before each list. */
    public static final int MAX_PAGES = Math.ceilDiv(Genesis.MAX_ALLOCATIONS, ALLOCATIONS_PER_PAGE)
            + Math.ceilDiv(Genesis.MAX_ASSET_ENTRIES, ENTRIES_PER_PAGE)
            + 2;

    private static final int WORK_VERSION = 1;
    private static final int QUORUM_VERSION = 2;
    private static final int ASSETS_VERSION = 3;
    private static final int RULES_BYTES = 256;
    private static final int ALLOCATION_BYTES = PublicKey.LENGTH + Long.BYTES;

    /** The rules of a genesis have lower limits. */
    private static final int MAX_TEXT_BYTES = 1_024;

    private GenesisEncoding() {}

    static byte[] encode(Genesis genesis) {
        ByteWriter writer = new ByteWriter(RULES_BYTES + genesis.allocations().size() * ALLOCATION_BYTES);
        pages(genesis).forEach(page -> page.accept(writer));
        return writer.toBytes();
    }

    /** A part of the encoding, counted from 0. It has no bytes only if it lies beyond the end. */
    public static byte[] page(Genesis genesis, int number) {
        ByteWriter writer = new ByteWriter(RULES_BYTES);
        pages(genesis).stream().skip(number).findFirst().ifPresent(page -> page.accept(writer));
        return writer.toBytes();
    }

    private static List<Consumer<ByteWriter>> pages(Genesis genesis) {
        List<Consumer<ByteWriter>> pages = new ArrayList<>();
        pages.add(writer -> writeRules(genesis, writer));
        addPages(pages, genesis.allocations(), ALLOCATIONS_PER_PAGE, GenesisEncoding::writeAllocation);
        genesis.quorum().ifPresent(rules -> pages.add(writer -> writeQuorum(genesis, rules, writer)));
        addPages(pages, genesis.assetEntries(), ENTRIES_PER_PAGE, HashedEntry::write);
        return pages;
    }

    private static <T> void addPages(
            List<Consumer<ByteWriter>> pages, List<T> all, int perPage, BiConsumer<T, ByteWriter> write) {
        for (int from = 0; from < all.size(); from += perPage) {
            List<T> elements = all.subList(from, Math.min(all.size(), from + perPage));
            pages.add(writer -> elements.forEach(element -> write.accept(element, writer)));
        }
    }

    private static void writeRules(Genesis genesis, ByteWriter writer) {
        writer.writeU8(versionOf(genesis))
                .writeSized16(genesis.name().getBytes(UTF_8))
                .writeSized16(genesis.addressPrefix().getBytes(UTF_8))
                .writeSized16(genesis.coinSymbol().getBytes(UTF_8))
                .writeU63(genesis.timestampMillis())
                .writeInt(genesis.easiestTarget().bits())
                .writeInt(genesis.initialTarget().bits())
                .writeU8(genesis.retargeting().number())
                .writeU63(genesis.spacingMillis())
                .writeU63(genesis.halfLifeMillis())
                .writeU63(genesis.subsidy().mon())
                .writeU63(genesis.halvingInterval())
                .writeU63(genesis.checkpointInterval())
                .writeU31(genesis.maxBlockBytes())
                .writeU63(genesis.minimumFee().mon())
                .writeU31(genesis.allocations().size());
    }

    private static void writeAllocation(Allocation allocation, ByteWriter writer) {
        writer.writeFixed(allocation.account()).writeU63(allocation.amount().mon());
    }

    private static void writeQuorum(Genesis genesis, QuorumRules rules, ByteWriter writer) {
        writer.writeList(rules.validators().keys(), ByteWriter::writeFixed).writeU63(rules.heartbeatMillis());
        if (versionOf(genesis) == ASSETS_VERSION) {
            writer.writeU31(rules.rules()).writeU31(genesis.assetEntries().size());
        }
    }

    private static int versionOf(Genesis genesis) {
        if (genesis.quorum().isEmpty()) {
            return WORK_VERSION;
        }
        return genesis.firstRules() == RulesVersion.COIN ? QUORUM_VERSION : ASSETS_VERSION;
    }

    /**
     * Reads a whole encoding.
     *
     * @throws MalformedException unless it is the canonical one of a valid genesis
     */
    public static Genesis decode(byte[] bytes) {
        Genesis genesis;
        try {
            genesis = ByteReader.decodeAll(bytes, GenesisEncoding::read);
        } catch (IllegalArgumentException e) {
            throw new MalformedException(RejectionReason.MALFORMED, "the genesis is invalid: " + e.getMessage());
        }
        if (!Arrays.equals(bytes, encode(genesis))) {
            throw new MalformedException(RejectionReason.NOT_CANONICAL, "the genesis is not in its canonical form");
        }
        return genesis;
    }

    private static Genesis read(ByteReader reader) {
        int version = reader.readU8();
        return new Genesis(
                readText(reader),
                readText(reader),
                readText(reader),
                reader.readU63(),
                CompactTarget.read(reader),
                CompactTarget.read(reader),
                reader.readU8() == Retargeting.ASERT.number() ? Retargeting.ASERT : Retargeting.NONE,
                reader.readU63(),
                reader.readU63(),
                Amount.ofMon(reader.readU63()),
                reader.readU63(),
                reader.readU63(),
                reader.readU31(),
                Amount.ofMon(reader.readU63()),
                reader.readList(
                        Genesis.MAX_ALLOCATIONS,
                        ALLOCATION_BYTES,
                        r -> new Allocation(readKey(r), Amount.ofMon(r.readU63()))),
                version == WORK_VERSION ? Optional.empty() : Optional.of(readQuorum(reader, version)),
                version == ASSETS_VERSION
                        ? reader.readList(Genesis.MAX_ASSET_ENTRIES, 1, HashedEntry::read)
                        : List.of());
    }

    private static QuorumRules readQuorum(ByteReader reader, int version) {
        return new QuorumRules(
                new Validators(reader.readList(Validators.MAX_SIZE, PublicKey.LENGTH, GenesisEncoding::readKey)),
                reader.readU63(),
                version == ASSETS_VERSION ? reader.readU31() : RulesVersion.COIN);
    }

    private static PublicKey readKey(ByteReader reader) {
        return reader.readFixed(PublicKey.LENGTH, PublicKey::of);
    }

    private static String readText(ByteReader reader) {
        return new String(reader.readSized16(MAX_TEXT_BYTES), UTF_8);
    }
}
