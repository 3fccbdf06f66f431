package dev.rensa.bench.comparison;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.bench.load.PostRequests;
import dev.rensa.bench.submission.MeasuredProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Foundry's Ethereum node for development. It keeps its chain in memory. */
final class Anvil implements MeasuredProgram {

    static final String COMMAND = "anvil";

    private final List<EthereumAccount> senders =
            IntStream.range(0, SENDERS).mapToObj(EthereumAccount::new).toList();
    private final RpcProcess rpc;
    private int signed;
    private long countedHeight;
    private long confirmed;

    Anvil(Path directory) {
        this.rpc = new RpcProcess(directory, Map.of(), Anvil::command);
    }

    private static List<String> command(int port) {
        return List.of(
                COMMAND,
                "--host=127.0.0.1",
                "--port=" + port,
                "--chain-id=" + EthereumAccount.CHAIN_ID,
                "--block-time=1",
                // A whole round fills less than half a block, so the base fee never rises.
                "--gas-limit=10000000000",
                // The node does not keep a state per block or log each transfer either.
                "--prune-history",
                "--quiet");
    }

    @Override
    public String name() {
        return "Anvil";
    }

    @Override
    public String version() {
        return rpc.call("web3_clientVersion").asText();
    }

    @Override
    public PostRequests prepare(int transfers) {
        if (signed == 0) {
            rpc.awaitReady("eth_blockNumber");
            senders.forEach(sender -> rpc.call("anvil_setBalance", sender.address(), hex(Long.MAX_VALUE)));
        }
        List<String> transactions = IntStream.range(signed, signed + transfers)
                .parallel()
                .mapToObj(this::transfer)
                .toList();
        signed += transfers;
        return rpc.submissions("eth_sendRawTransaction", transactions);
    }

    /** The senders take turns and each pays the next one, as on the node. */
    private String transfer(int number) {
        return senders.get(number % SENDERS).transfer(number / SENDERS, senders.get((number + 1) % SENDERS));
    }

    @Override
    public void mine() {
        rpc.call("evm_mine");
    }

    @Override
    public long waiting() {
        JsonNode pool = rpc.call("txpool_status");
        return number(pool.path("pending")) + number(pool.path("queued"));
    }

    @Override
    public long confirmed() {
        long height = number(rpc.call("eth_blockNumber"));
        while (countedHeight < height) {
            countedHeight++;
            confirmed += number(rpc.call("eth_getBlockTransactionCountByNumber", hex(countedHeight)));
        }
        return confirmed;
    }

    private static String hex(long number) {
        return "0x" + Long.toHexString(number);
    }

    private static long number(JsonNode hex) {
        return Long.decode(hex.asText());
    }

    @Override
    public Duration cpuTime() {
        return rpc.cpuTime();
    }

    @Override
    public void close() {
        rpc.close();
    }
}
