package dev.rensa.protocol.genesis;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.work.CompactTarget;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A genesis in editable form: JSON with addresses instead of keys, targets as eight hexadecimal digits of the compact
 * form, amounts as integers of mon. Missing and unknown fields are rejected, so that a typing error cannot create a
 * different network.
 *
 * @param assetEntries state entries of assets in hexadecimal digits; absent if the network begins without assets
 */
public record GenesisDocument(
        String name,
        String addressPrefix,
        String coinSymbol,
        long timestampMillis,
        String easiestTargetBits,
        String initialTargetBits,
        @Schema(pattern = "none|asert") String retargeting,
        long spacingMillis,
        long halfLifeMillis,
        long subsidy,
        long halvingInterval,
        long checkpointInterval,
        int maxBlockBytes,
        long minimumFee,
        List<AddressAllocation> allocations,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable QuorumDocument quorum,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> assetEntries) {

    /** How far ahead of the clock a network may begin: enough to prepare its start. */
    public static final Duration MAX_AHEAD = Duration.ofDays(7);

    /** A first balance: an address and an amount in mon. */
    public record AddressAllocation(
            @Schema(pattern = "^[a-z]{1,16}1[ac-hj-np-z02-9]{59}$")
            String address,

            long amount) {}

    /**
     * The rules of validators. Only quorum networks have them.
     *
     * @param validators keys of their nodes, 64 hexadecimal digits each
     * @param rules the version of the rules at block 0; absent for 1
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record QuorumDocument(
            List<String> validators,
            long heartbeatMillis,
            @Nullable Integer rules) {}

    /**
     * Reads a document.
     *
     * @throws InvalidGenesisException if it is not JSON of this form, or a rule does not hold; its message names the
     *     line
     */
    public static Genesis parse(String json) {
        GenesisDocument document = GenesisJson.read(json);
        try {
            return document.toGenesis();
        } catch (InvalidGenesisException e) {
            throw GenesisJson.withLine(json, e);
        }
    }

    /**
     * Reads the document that a network is started with.
     *
     * @param now a genesis may begin {@link #MAX_AHEAD} later than this, since no block is valid before it begins
     * @throws InvalidGenesisException as {@link #parse(String)}, or if the network begins too late
     */
    public static Genesis parse(String json, Instant now) {
        Genesis genesis = parse(json);
        Instant begin = Instant.ofEpochMilli(genesis.timestampMillis());
        if (begin.isAfter(now.plus(MAX_AHEAD))) {
            throw GenesisJson.withLine(
                    json,
                    new InvalidGenesisException(
                            "/timestampMillis",
                            "`timestampMillis` is " + begin + ", more than " + MAX_AHEAD.toDays()
                                    + " days ahead of this machine's clock (" + now.truncatedTo(ChronoUnit.SECONDS)
                                    + "): no block could be made before that time. Correct it, or the clock"));
        }
        return genesis;
    }

    /** The document of a genesis; {@link #parse} of its {@link #toJson} gives the same genesis again. */
    public static GenesisDocument of(Genesis genesis) {
        return new GenesisDocument(
                genesis.name(),
                genesis.addressPrefix(),
                genesis.coinSymbol(),
                genesis.timestampMillis(),
                genesis.easiestTarget().toHex(),
                genesis.initialTarget().toHex(),
                genesis.retargeting().name().toLowerCase(Locale.ROOT),
                genesis.spacingMillis(),
                genesis.halfLifeMillis(),
                genesis.subsidy().mon(),
                genesis.halvingInterval(),
                genesis.checkpointInterval(),
                genesis.maxBlockBytes(),
                genesis.minimumFee().mon(),
                new EncodedList<>(
                        genesis.allocations(),
                        allocation -> new AddressAllocation(
                                new Address(genesis.addressPrefix(), allocation.account()).toString(),
                                allocation.amount().mon())),
                genesis.quorum()
                        .map(rules -> new QuorumDocument(
                                rules.validators().keys().stream()
                                        .map(PublicKey::toHex)
                                        .toList(),
                                rules.heartbeatMillis(),
                                rules.rules() == RulesVersion.COIN ? null : rules.rules()))
                        .orElse(null),
                genesis.assetEntries().isEmpty()
                        ? null
                        : new EncodedList<>(
                                genesis.assetEntries(), entry -> HexFormat.of().formatHex(entry.toBytes())));
    }

    /** Encodes each element when it is read. A copy of a million would cost every request for the genesis 130 MB. */
    private static final class EncodedList<T, E> extends AbstractList<E> {
        private final List<T> source;
        private final Function<T, E> encoder;

        EncodedList(List<T> source, Function<T, E> encoder) {
            this.source = source;
            this.encoder = encoder;
        }

        @Override
        public E get(int index) {
            return encoder.apply(source.get(index));
        }

        @Override
        public int size() {
            return source.size();
        }
    }

    /** Indented JSON. */
    public String toJson() {
        return GenesisJson.write(this);
    }

    /**
     * The rules this document states.
     *
     * @throws InvalidGenesisException if one does not hold
     */
    public Genesis toGenesis() {
        return new Genesis(
                name,
                addressPrefix,
                coinSymbol,
                timestampMillis,
                value("easiestTargetBits", () -> CompactTarget.fromHex(easiestTargetBits)),
                value("initialTargetBits", () -> CompactTarget.fromHex(initialTargetBits)),
                toRetargeting(),
                spacingMillis,
                halfLifeMillis,
                value("subsidy", () -> Amount.ofMon(subsidy)),
                halvingInterval,
                checkpointInterval,
                maxBlockBytes,
                value("minimumFee", () -> Amount.ofMon(minimumFee)),
                toAllocations(),
                Optional.ofNullable(quorum).map(GenesisDocument::toRules),
                toEntries());
    }

    private List<HashedEntry> toEntries() {
        List<HashedEntry> entries = new ArrayList<>();
        for (String hex : Objects.requireNonNullElse(assetEntries, List.<String>of())) {
            entries.add(value("assetEntries/" + entries.size(), () -> toEntry(hex)));
        }
        return entries;
    }

    private static HashedEntry toEntry(@Nullable String hex) {
        if (hex == null) {
            throw new IllegalArgumentException("an entry is null");
        }
        return ByteReader.decodeAll(HexFormat.of().parseHex(hex), HashedEntry::read);
    }

    private static QuorumRules toRules(QuorumDocument quorum) {
        return value(
                "quorum",
                () -> new QuorumRules(
                        new Validators(quorum.validators().stream()
                                .map(PublicKey::fromHex)
                                .toList()),
                        quorum.heartbeatMillis(),
                        Objects.requireNonNullElse(quorum.rules(), RulesVersion.COIN)));
    }

    private Retargeting toRetargeting() {
        return Arrays.stream(Retargeting.values())
                .filter(rule -> rule.name().equalsIgnoreCase(retargeting))
                .findFirst()
                .orElseThrow(() -> new InvalidGenesisException(
                        "/retargeting", "`retargeting` must be `none` or `asert`, not `" + retargeting + "`"));
    }

    private List<Allocation> toAllocations() {
        Map<PublicKey, Integer> places = HashMap.newHashMap(allocations.size());
        List<Allocation> all = new ArrayList<>(allocations.size());
        for (int i = 0; i < allocations.size(); i++) {
            Allocation allocation = toAllocation(i, allocations.get(i));
            Integer before = places.putIfAbsent(allocation.account(), i);
            if (before != null) {
                throw new InvalidGenesisException(
                        "/allocations/" + i,
                        "`allocations[" + i + "]` is for the same account as `allocations[" + before
                                + "]`: write one allocation with the sum");
            }
            all.add(allocation);
        }
        return all;
    }

    private Allocation toAllocation(int index, @Nullable AddressAllocation allocation) {
        String place = "allocations/" + index;
        if (allocation == null) {
            throw new InvalidGenesisException("/" + place, "`allocations[" + index + "]`: an allocation is null");
        }
        return new Allocation(
                value(
                        place + "/address",
                        () -> Address.parse(allocation.address(), addressPrefix).key()),
                value(place + "/amount", () -> positive(allocation.amount())));
    }

    private static Amount positive(long mon) {
        if (mon < 1) {
            throw new IllegalArgumentException("an allocation must be at least 1 mon, not " + mon);
        }
        return Amount.ofMon(mon);
    }

    /** Converts a field's value and attributes any error to that field. */
    private static <T> T value(String path, Supplier<T> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException | ArithmeticException | InvalidAddressException | MalformedException e) {
            String name = path.replaceAll("/([0-9]+)", "[$1]").replace('/', '.');
            throw new InvalidGenesisException("/" + path, "`" + name + "`: " + e.getMessage());
        }
    }
}
