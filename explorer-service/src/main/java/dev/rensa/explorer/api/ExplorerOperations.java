package dev.rensa.explorer.api;

import dev.rensa.service.description.OperationNames;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.util.Map;
import org.eclipse.microprofile.openapi.OASFilter;

/** Names of the operations of the explorer's API. Quarkus finds only filters that name the interface themselves. */
@OpenApiFilter(OpenApiFilter.RunStage.BUILD)
public final class ExplorerOperations extends OperationNames implements OASFilter {

    private static final Map<String, String> NAMES = Map.ofEntries(
            Map.entry("GET /api/address/{address}", "getAccount"),
            Map.entry("GET /api/address/{address}/balances", "getBalances"),
            Map.entry("GET /api/address/{address}/history", "getHistory"),
            Map.entry("GET /api/address/{address}/txs", "listTransactions"),
            Map.entry("GET /api/address/{address}/txs.csv", "exportTransactions"),
            Map.entry("GET /api/address/{address}/txs/chain/{last}", "listOlderTransactions"),
            Map.entry("GET /api/address/{address}/txs/mempool", "listWaitingTransactions"),
            Map.entry("GET /api/agreement", "getAgreement"),
            Map.entry("GET /api/block-height/{height}", "getBlockHash"),
            Map.entry("GET /api/block/{hash}", "getBlock"),
            Map.entry("GET /api/block/{hash}/arrivals", "getArrivals"),
            Map.entry("GET /api/block/{hash}/finality", "getFinality"),
            Map.entry("GET /api/block/{hash}/header", "getBlockHeader"),
            Map.entry("GET /api/block/{hash}/raw", "getBlockBytes"),
            Map.entry("GET /api/block/{hash}/status", "getBlockStatus"),
            Map.entry("GET /api/block/{hash}/txids", "listBlockTransactionIds"),
            Map.entry("GET /api/block/{hash}/txs", "listBlockTransactions"),
            Map.entry("GET /api/block/{hash}/txs/{start}", "listBlockTransactionsFrom"),
            Map.entry("GET /api/blocks", "listBlocks"),
            Map.entry("GET /api/blocks/tip/hash", "getTipHash"),
            Map.entry("GET /api/blocks/tip/height", "getTipHeight"),
            Map.entry("GET /api/blocks/{startHeight}", "listBlocksFrom"),
            Map.entry("GET /api/events", "streamEvents"),
            Map.entry("GET /api/fee-estimates", "getFeeEstimates"),
            Map.entry("GET /api/genesis", "getGenesis"),
            Map.entry("GET /api/index", "getIndex"),
            Map.entry("POST /api/index/rebuild", "rebuildIndex"),
            Map.entry("GET /api/lab", "getLab"),
            Map.entry("POST /api/lab/heal", "healLinks"),
            Map.entry("POST /api/lab/links", "disturbLink"),
            Map.entry("POST /api/lab/mining", "commandMiners"),
            Map.entry("GET /api/lab/odds", "getOdds"),
            Map.entry("POST /api/lab/split", "splitNetwork"),
            Map.entry("POST /api/lab/validators", "setValidatorBehaviour"),
            Map.entry("GET /api/lab/story", "getStory"),
            Map.entry("DELETE /api/lab/story", "endStory"),
            Map.entry("POST /api/lab/story", "beginStory"),
            Map.entry("POST /api/lab/story/next", "continueStory"),
            Map.entry("GET /api/links", "listLinks"),
            Map.entry("GET /api/mempool", "getMempool"),
            Map.entry("GET /api/mempool/recent", "listRecentTransactions"),
            Map.entry("GET /api/mempool/txids", "listMempoolIds"),
            Map.entry("GET /api/miners", "listMiners"),
            Map.entry("GET /api/nodes", "listNodes"),
            Map.entry("GET /api/reorganisations", "listReorganisations"),
            Map.entry("GET /api/replay", "getReplay"),
            Map.entry("GET /api/search", "search"),
            Map.entry("GET /api/series", "getSeries"),
            Map.entry("GET /api/stats", "getStatistics"),
            Map.entry("GET /api/status", "getStatus"),
            Map.entry("GET /api/traffic", "getTraffic"),
            Map.entry("POST /api/traffic", "startTraffic"),
            Map.entry("DELETE /api/traffic", "stopTraffic"),
            Map.entry("GET /api/tree", "getTree"),
            Map.entry("POST /api/tx", "submitTransaction"),
            Map.entry("GET /api/tx/{id}", "getTransaction"),
            Map.entry("GET /api/tx/{id}/hex", "getTransactionHex"),
            Map.entry("GET /api/tx/{id}/merkle-proof", "getTransactionProof"),
            Map.entry("GET /api/tx/{id}/passport", "getPassport"),
            Map.entry("GET /api/tx/{id}/raw", "getTransactionBytes"),
            Map.entry("GET /api/tx/{id}/receipt", "getReceipt"),
            Map.entry("GET /api/tx/{id}/status", "getTransactionStatus"),
            Map.entry("GET /api/validators", "getValidators"));

    public ExplorerOperations() {
        super(NAMES);
    }
}
