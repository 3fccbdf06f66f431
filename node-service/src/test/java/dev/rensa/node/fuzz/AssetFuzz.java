package dev.rensa.node.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.execution.Reservation;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.state.HoldKey;
import dev.rensa.protocol.state.OpenHold;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;

/** Transactions of version 2, definitions and state entries. Each decoder gets every input. */
public final class AssetFuzz {
    private AssetFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        FuzzCheck.roundTrip(input, Transaction::decode, AssetFuzz::encodeAgain);
        FuzzCheck.roundTrip(input, AssetDefinition::decode, AssetDefinition::toBytes);
        FuzzCheck.roundTrip(
                input, bytes -> ByteReader.decodeAll(bytes, StateEntry::readPossiblyEmpty), StateEntry::toBytes);
    }

    /** A transaction keeps its bytes, so only its body shows what was read. */
    private static byte[] encodeAgain(Transaction transaction) {
        // A mempool adds up the coins of holds before it knows that these exist.
        assertThat(Reservation.NONE.with(transaction).debits()).isEqualTo(transaction.cost());
        return transaction instanceof AssetTransaction assets && assets.joint().isEmpty()
                ? assets.body().withSignature(assets.signature()).toBytes()
                : transaction.toBytes();
    }

    static List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        for (String name : List.of("payment", "statement", "all-operations", "reversals")) {
            Receipt receipt = AssetSamples.receipt(name);
            seeds.add(receipt.transaction().toBytes());
            receipt.definitions().forEach(definition -> seeds.add(definition.toBytes()));
        }
        for (StateEntry entry : AssetSamples.genesis("reversal-genesis").entries()) {
            seeds.add(entry.toBytes());
            seeds.add(entry.stateKey().absent().toBytes());
        }
        for (String name : List.of("partial-take", "points-offer", "release", "several")) {
            AssetTransaction transaction =
                    (AssetTransaction) AssetSamples.receipt("../holds/" + name).transaction();
            HoldTerms terms = ((HoldOperation) transaction.operations().getFirst()).terms();
            seeds.add(transaction.toBytes());
            seeds.add(OpenHold.of(terms).toBytes());
            seeds.add(new HoldKey(terms).absent().toBytes());
        }
        return seeds;
    }
}
