package dev.rensa.bench.comparison;

import dev.rensa.bench.load.PostRequests;
import dev.rensa.bench.submission.MeasuredProgram;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * Four validators of CometBFT with the application in {@code testing/benchmarks/cometbft-coins}. The first gets
 * the requests.
 */
final class CometCoins implements MeasuredProgram {

    static final String COMMAND = "cometbft-coins";

    private static final int SIGNED_BYTES = 2 * Ed25519.PUBLIC_KEY_SIZE + 2 * Long.BYTES;

    private final List<Ed25519PrivateKeyParameters> senders = IntStream.range(0, SENDERS)
            .mapToObj(number -> new Ed25519PrivateKeyParameters(
                    ByteBuffer.allocate(Ed25519.SECRET_KEY_SIZE).putInt(number).array()))
            .toList();
    private final CometBft chain;
    private int signed;

    CometCoins(Path directory, long spacingMillis) {
        this.chain = CometBft.start(COMMAND, directory, spacingMillis);
    }

    @Override
    public String name() {
        return "CometBFT";
    }

    @Override
    public PostRequests prepare(int transfers) {
        List<String> transactions = IntStream.range(signed, signed + transfers)
                .parallel()
                .mapToObj(this::transfer)
                .toList();
        signed += transfers;
        return chain.first().submissions("broadcast_tx_async", transactions, "\"code\":0");
    }

    /** The senders take turns and each pays the next one, as on the node. */
    private String transfer(int number) {
        Ed25519PrivateKeyParameters sender = senders.get(number % SENDERS);
        byte[] transfer = ByteBuffer.allocate(SIGNED_BYTES + Ed25519.SIGNATURE_SIZE)
                .put(sender.generatePublicKey().getEncoded())
                .put(senders.get((number + 1) % SENDERS).generatePublicKey().getEncoded())
                .putLong(number / SENDERS)
                .putLong(1)
                .array();
        sender.sign(Ed25519.Algorithm.Ed25519, null, transfer, 0, SIGNED_BYTES, transfer, SIGNED_BYTES);
        return Base64.getEncoder().encodeToString(transfer);
    }

    @Override
    public long waiting() {
        return chain.first().call("num_unconfirmed_txs").required("total").asLong();
    }

    @Override
    public long confirmed() {
        return chain.first().call("abci_info").requiredAt("/response/data").asLong();
    }

    @Override
    public Duration cpuTime() {
        return chain.cpuTime();
    }

    @Override
    public void close() {
        chain.close();
    }
}
