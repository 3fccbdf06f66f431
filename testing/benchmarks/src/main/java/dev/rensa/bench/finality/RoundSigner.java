package dev.rensa.bench.finality;

import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.execution.OperationRules;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Signs the requests of rounds, which must be sent in the same order. Each sender uses only one connection. */
final class RoundSigner {

    private static final int SENDERS_PER_CONNECTION = 8;
    private static final int SENDERS = FinalityDriver.CONNECTIONS * SENDERS_PER_CONNECTION;

    /** Their lots are more than a node's cache holds. */
    static final int CUSTOMERS = 100_000;

    private static final Amount MON = Amount.ofMon(1);

    private final List<FundedAccount> senders;
    private final BlockHash network;
    private final AssetDefinition asset;

    /** Takes the accounts of {@link #newSenders}, which the genesis of the network funds. */
    RoundSigner(List<FundedAccount> senders, BlockHash network) {
        this.senders = senders;
        this.network = network;
        this.asset = new AssetDefinition(
                senders.getFirst().publicKey(), "PTS", "Points", 0, 0, 0, Set.of(AssetFlag.TRANSFERABLE));
    }

    static List<FundedAccount> newSenders() {
        return IntStream.range(0, SENDERS).mapToObj(FundedAccount::new).toList();
    }

    /** Coin transfers. Each sender pays the next one. */
    List<List<byte[]>> transfers(int count, int perRequest) {
        return sign(
                count,
                perRequest,
                sender -> senders.get(sender)
                        .transfer(network, senders.get((sender + 1) % SENDERS).publicKey(), MON, MON));
    }

    /** One transaction that defines the asset and gives every sender enough of it. */
    List<List<byte[]>> issue() {
        List<AssetOperation> operations = new ArrayList<>(List.of(new AssetOperation.Define(asset, "")));
        senders.forEach(sender -> operations.add(
                new AssetOperation.Issue(asset.id(), sender.publicKey(), Day.NEVER, Integer.MAX_VALUE, "")));
        return sign(1, 1, sender -> senders.get(sender).operate(network, OperationRules.DEFINITION_FEE, operations));
    }

    /** Transactions that each send the asset to 100 random customers. */
    List<List<byte[]>> payouts(int count, int perRequest) {
        var id = asset.id();
        return sign(count, perRequest, sender -> {
            List<AssetOperation> operations = ThreadLocalRandom.current()
                    .ints(AssetBody.MAX_OPERATIONS, 0, CUSTOMERS)
                    .<AssetOperation>mapToObj(number -> new AssetOperation.Send(id, customer(number), Day.NEVER, 1, ""))
                    .toList();
            return senders.get(sender).operate(network, MON, operations);
        });
    }

    private static PublicKey customer(int number) {
        return PublicKey.of(Sha256.hash(("customer " + number).getBytes(StandardCharsets.UTF_8)));
    }

    private static List<List<byte[]>> sign(int count, int perRequest, IntFunction<Transaction> nextOfSender) {
        List<List<byte[]>> requests = IntStream.range(0, Math.ceilDiv(count, perRequest))
                .<List<byte[]>>mapToObj(_ -> new ArrayList<>(perRequest))
                .toList();
        IntStream.range(0, FinalityDriver.CONNECTIONS).parallel().forEach(connection -> {
            int turn = 0;
            for (int request = connection; request < requests.size(); request += FinalityDriver.CONNECTIONS) {
                for (int i = 0; i < perRequest; i++) {
                    int sender = connection * SENDERS_PER_CONNECTION + turn++ % SENDERS_PER_CONNECTION;
                    requests.get(request).add(nextOfSender.apply(sender).toBytes());
                }
            }
        });
        return requests;
    }
}
