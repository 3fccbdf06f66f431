package dev.rensa.bench.comparison;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.bench.load.PostRequests;
import dev.rensa.bench.submission.MeasuredProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.bitcoinj.base.Coin;
import org.bitcoinj.base.Sha256Hash;
import org.bitcoinj.core.Transaction;
import org.bitcoinj.core.TransactionOutPoint;
import org.bitcoinj.core.TransactionOutput;
import org.jspecify.annotations.Nullable;

/** Bitcoin Core or Knots on regtest. A transfer spends one confirmed output and creates one: its cheapest payment. */
final class Bitcoind implements MeasuredProgram {

    static final String COMMAND = "bitcoind";

    /** A file, because Core ignores the settings of Knots there and refuses them as arguments. */
    private static final String SETTINGS = """
            [regtest]
            networkactive=0
            listen=0
            connect=0
            dnsseed=0
            fixedseeds=0
            natpmp=0
            disablewallet=1
            rpcbind=127.0.0.1
            rpcallowip=127.0.0.1
            rpcworkqueue=256
            # Only regtest runs these slow self-checks by default.
            checkmempool=0
            checkblockindex=0
            # Knots mines small blocks by default.
            corepolicy=1
            blockmaxweight=3996000
            rpcuser=bench
            """;

    private static final int COINBASE_MATURITY = 100;

    /** Their transaction fills a third of a block. */
    private static final int OUTPUTS_PER_SPLIT = 10_000;

    private static final Coin INPUT = Coin.valueOf(10_000);
    private static final Coin OUTPUT = Coin.valueOf(9_000);

    private final BitcoinKey key = new BitcoinKey();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final RpcProcess rpc;
    private @Nullable Future<?> mining;
    private int splits;

    Bitcoind(Path directory) {
        String password = UUID.randomUUID().toString();
        try {
            Files.createDirectories(directory);
            Files.writeString(directory.resolve("bitcoin.conf"), SETTINGS + "rpcpassword=" + password + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String login = Base64.getEncoder().encodeToString(("bench:" + password).getBytes(StandardCharsets.UTF_8));
        this.rpc = new RpcProcess(
                directory,
                Map.of("Authorization", "Basic " + login),
                port -> List.of(COMMAND, "-regtest", "-datadir=" + directory, "-rpcport=" + port));
    }

    @Override
    public String name() {
        return COMMAND;
    }

    @Override
    public String version() {
        return rpc.call("getnetworkinfo").path("subversion").asText();
    }

    @Override
    public PostRequests prepare(int transfers) {
        if (mining == null) {
            rpc.awaitReady("getblockcount");
            rpc.call("generatetoaddress", COINBASE_MATURITY, key.address());
            mining = timer.scheduleAtFixedRate(this::mine, 1, 1, TimeUnit.SECONDS);
        }
        List<TransactionOutPoint> coins = new ArrayList<>();
        while (coins.size() < transfers) {
            coins.addAll(splitReward(Math.min(OUTPUTS_PER_SPLIT, transfers - coins.size())));
        }
        List<String> transactions = coins.parallelStream()
                .map(coin -> hex(key.spend(coin, INPUT, List.of(OUTPUT))))
                .toList();
        return rpc.submissions("sendrawtransaction", transactions);
    }

    /** Splits the oldest unspent block reward, in a block of its own. That block makes the next reward spendable. */
    private synchronized List<TransactionOutPoint> splitReward(int outputs) {
        splits++;
        JsonNode block = rpc.call("getblock", rpc.call("getblockhash", splits).asText(), 2);
        byte[] coinbase = HexFormat.of().parseHex(block.at("/tx/0/hex").asText());
        TransactionOutput reward = Transaction.read(ByteBuffer.wrap(coinbase)).getOutput(0);
        Transaction split = key.spend(reward.getOutPointFor(), reward.getValue(), Collections.nCopies(outputs, INPUT));
        rpc.call("generateblock", key.address(), List.of(hex(split)));
        Sha256Hash id = split.getTxId();
        return IntStream.range(0, outputs)
                .mapToObj(index -> new TransactionOutPoint(index, id))
                .toList();
    }

    private static String hex(Transaction transaction) {
        return HexFormat.of().formatHex(transaction.serialize());
    }

    /** Synchronized with the timer: two calls at once would mine competing blocks. */
    @Override
    public synchronized void mine() {
        rpc.call("generatetoaddress", 1, key.address());
    }

    @Override
    public long waiting() {
        if (mining != null && mining.state() == Future.State.FAILED) {
            throw new IllegalStateException("bitcoind stopped mining", mining.exceptionNow());
        }
        return rpc.call("getmempoolinfo").required("size").asLong();
    }

    @Override
    public long confirmed() {
        JsonNode chain = rpc.call("getchaintxstats");
        long coinbases = chain.required("window_final_block_height").asLong() + 1;
        return chain.required("txcount").asLong() - coinbases - splits;
    }

    @Override
    public Duration cpuTime() {
        return rpc.cpuTime();
    }

    @Override
    public void close() {
        timer.close();
        rpc.close();
    }
}
