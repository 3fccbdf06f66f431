package dev.rensa.wallet.store.record;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.wallet.asset.Obstacle;
import dev.rensa.wallet.asset.OperationBytes;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.asset.Validity;
import dev.rensa.wallet.policy.AssetLimits;
import dev.rensa.wallet.policy.Policy;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The contents of the columns that hold operations and limits of assets. The formats never change. */
public final class AssetColumns {

    private static final int EXPECTED_BYTES = 512;
    private static final int NO_LINE = -1;

    private AssetColumns() {}

    /** Definitions, deadline, first line, validities, ceilings, the requested operations, and the plan if it differs. */
    public static String encode(OperationList list) {
        return text(toBytes(list));
    }

    static byte[] toBytes(OperationList list) {
        ByteWriter out = new ByteWriter(EXPECTED_BYTES);
        writeDefinitions(out, list.definitions());
        out.writeU63(list.validUntilMillis()).writeInt(Objects.requireNonNullElse(list.firstLine(), NO_LINE));
        out.writeU8(list.validities().size());
        list.validities()
                .forEach((asset, validity) -> out.writeFixed(asset)
                        .writeU16(validity.months())
                        .writeU16(validity.days())
                        .writeFlag(validity.monthEnd()));
        out.writeU8(list.ceilings().size());
        list.ceilings().forEach((index, units) -> out.writeU8(index).writeU63(units));
        out.writeBytes(OperationBytes.of(list.requested()));
        if (!list.plan().equals(list.requested())) {
            out.writeBytes(OperationBytes.of(list.plan()));
        }
        return out.toBytes();
    }

    public static OperationList operations(String text) {
        return operations(bytes(text));
    }

    static OperationList operations(byte[] bytes) {
        return ByteReader.decodeAll(bytes, in -> {
            Map<AssetId, AssetDefinition> definitions = readDefinitions(in);
            long validUntilMillis = in.readU63();
            int line = in.readInt();
            Map<AssetId, Validity> validities = new HashMap<>();
            for (int left = in.readU8(); left > 0; left--) {
                validities.put(AssetId.read(in), new Validity(in.readU16(), in.readU16(), in.readFlag()));
            }
            Map<Integer, Long> ceilings = new HashMap<>();
            for (int left = in.readU8(); left > 0; left--) {
                ceilings.put(in.readU8(), in.readU63());
            }
            List<AssetOperation> requested = OperationBytes.read(in);
            List<AssetOperation> plan = in.remaining() == 0 ? requested : OperationBytes.read(in);
            return new OperationList(
                    definitions,
                    requested,
                    plan,
                    validUntilMillis,
                    line == NO_LINE ? null : line,
                    validities,
                    ceilings);
        });
    }

    static byte[] toBytes(ReceivedAssets received) {
        ByteWriter out = new ByteWriter(EXPECTED_BYTES).writeFixed(received.transaction());
        writeDefinitions(out, received.definitions());
        out.writeBytes(OperationBytes.of(received.operations()));
        return out.toBytes();
    }

    public static ReceivedAssets received(byte[] bytes) {
        return ByteReader.decodeAll(
                bytes,
                in -> new ReceivedAssets(
                        TransactionId.of(in.readBytes(TransactionId.LENGTH)),
                        readDefinitions(in),
                        OperationBytes.read(in)));
    }

    /** One line for each: index, number of the reason, and detail. Null for none. */
    public static @Nullable String encode(List<Obstacle> obstacles) {
        return obstacles.isEmpty()
                ? null
                : obstacles.stream()
                        .map(each -> each.index() + " " + each.reason().number() + " "
                                + each.detail().replace('\n', ' '))
                        .collect(Collectors.joining("\n"));
    }

    public static List<Obstacle> obstacles(@Nullable String text) {
        return text == null
                ? List.of()
                : Stream.of(text.split("\n", -1))
                        .map(line -> line.split(" ", 3))
                        .map(fields -> new Obstacle(
                                Integer.parseInt(fields[0]),
                                RejectionReason.ofNumber(Integer.parseInt(fields[1]))
                                        .orElse(RejectionReason.INVALID_TRANSACTION),
                                fields[2]))
                        .toList();
    }

    /** The definition and the three limits of each asset. */
    public static String encode(Policy policy) {
        ByteWriter out = new ByteWriter(EXPECTED_BYTES).writeU16(policy.assets().size());
        for (AssetLimits limits : policy.assets().values()) {
            limits.definition().write(out);
            writeLimit(out, limits.maxTransfer());
            writeLimit(out, limits.maxDay());
            writeLimit(out, limits.approvalAbove());
        }
        return text(out.toBytes());
    }

    public static List<AssetLimits> limits(String text) {
        return ByteReader.decodeAll(bytes(text), in -> {
            List<AssetLimits> all = new ArrayList<>();
            for (int left = in.readU16(); left > 0; left--) {
                all.add(new AssetLimits(AssetDefinition.read(in), readLimit(in), readLimit(in), readLimit(in)));
            }
            return all;
        });
    }

    private static void writeLimit(ByteWriter out, @Nullable Long limit) {
        out.writeFlag(limit != null);
        if (limit != null) {
            out.writeU63(limit);
        }
    }

    private static @Nullable Long readLimit(ByteReader in) {
        return in.readFlag() ? in.readU63() : null;
    }

    public static String text(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    public static byte[] bytes(String text) {
        return Base64.getDecoder().decode(text);
    }

    private static void writeDefinitions(ByteWriter out, Map<AssetId, AssetDefinition> definitions) {
        out.writeU8(definitions.size());
        definitions.values().forEach(definition -> definition.write(out));
    }

    private static Map<AssetId, AssetDefinition> readDefinitions(ByteReader in) {
        Map<AssetId, AssetDefinition> definitions = new HashMap<>();
        for (int left = in.readU8(); left > 0; left--) {
            AssetDefinition definition = AssetDefinition.read(in);
            definitions.put(definition.id(), definition);
        }
        return definitions;
    }
}
