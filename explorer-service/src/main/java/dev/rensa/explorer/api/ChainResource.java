package dev.rensa.explorer.api;

import dev.rensa.explorer.api.ChainParameters.BlockPosition;
import dev.rensa.explorer.api.ChainParameters.Height;
import dev.rensa.explorer.api.ChainParameters.HexHash;
import dev.rensa.explorer.api.query.AccountReader;
import dev.rensa.explorer.api.query.ChainReader;
import dev.rensa.explorer.api.query.HistoryCsv;
import dev.rensa.explorer.api.query.Inputs;
import dev.rensa.explorer.api.view.AccountHistoryInfo;
import dev.rensa.explorer.api.view.AccountInfo;
import dev.rensa.explorer.api.view.BalancesInfo;
import dev.rensa.explorer.api.view.BlockInfo;
import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.explorer.index.IndexCursor;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.jspecify.annotations.Nullable;

/** Blocks, transactions and accounts under Esplora's paths, with the project's own field names. */
@Path("/api")
@Produces(MediaType.APPLICATION_JSON)
public class ChainResource {

    private final ChainReader chain;
    private final AccountReader accounts;
    private final HistoryCsv table;

    ChainResource(ChainReader chain, AccountReader accounts, HistoryCsv table) {
        this.chain = chain;
        this.accounts = accounts;
        this.table = table;
    }

    /** The 10 newest blocks, newest first. */
    @GET
    @Path("blocks")
    public List<BlockInfo> listBlocks() {
        return chain.blocks();
    }

    /** Ten blocks from a height downwards. */
    @GET
    @Path("blocks/{startHeight}")
    public List<BlockInfo> listBlocksFrom(@PathParam("startHeight") @Height long startHeight) {
        return chain.blocksFrom(startHeight);
    }

    /** Height of the tip, as plain text. */
    @GET
    @Path("blocks/tip/height")
    @Produces(MediaType.TEXT_PLAIN)
    public String getTipHeight() {
        return Long.toString(chain.tipHeight());
    }

    /** Hash of the tip, as plain text. */
    @GET
    @Path("blocks/tip/hash")
    @Produces(MediaType.TEXT_PLAIN)
    public String getTipHash() {
        return chain.tipHash();
    }

    /** Hash of the canonical block at a height, as plain text. */
    @GET
    @Path("block-height/{height}")
    @Produces(MediaType.TEXT_PLAIN)
    public String getBlockHash(@PathParam("height") @Height long height) {
        return chain.blockAt(height).hash();
    }

    /** A canonical block, or a recent one on any branch. */
    @GET
    @Path("block/{hash}")
    @APIResponseSchema(BlockInfo.class)
    public Response getBlock(@PathParam("hash") @HexHash BlockHash hash, @Context Request request) {
        return Cached.untilTipChanges(request, chain.tipHash(), () -> chain.block(hash));
    }

    /** The first 25 transactions of a block. */
    @GET
    @Path("block/{hash}/txs")
    @APIResponseSchema(TransactionInfo[].class)
    public Response listBlockTransactions(@PathParam("hash") @HexHash BlockHash hash, @Context Request request) {
        return Cached.untilTipChanges(request, chain.tipHash(), () -> chain.transactionsIn(hash, 0));
    }

    /** 25 transactions of a block from a position on. */
    @GET
    @Path("block/{hash}/txs/{start}")
    @APIResponseSchema(TransactionInfo[].class)
    public Response listBlockTransactionsFrom(
            @PathParam("hash") @HexHash BlockHash hash,
            @PathParam("start") @BlockPosition int start,
            @Context Request request) {
        return Cached.untilTipChanges(request, chain.tipHash(), () -> chain.transactionsIn(hash, start));
    }

    /** A transaction, mined or waiting. */
    @GET
    @Path("tx/{id}")
    public TransactionInfo getTransaction(@PathParam("id") @HexHash TransactionId id) {
        return chain.transaction(id);
    }

    /** The status of a transaction. */
    @GET
    @Path("tx/{id}/status")
    public TransactionInfo.TransactionStatus getTransactionStatus(@PathParam("id") @HexHash TransactionId id) {
        return chain.transaction(id).status();
    }

    /** An account. */
    @GET
    @Path("address/{address}")
    public AccountInfo getAccount(@PathParam("address") @Schema(pattern = TextFormats.ADDRESS) String address) {
        return chain.account(address);
    }

    /** The 25 newest mined transactions of an account, newest first. */
    @GET
    @Path("address/{address}/txs")
    public List<TransactionInfo> listTransactions(
            @PathParam("address") @Schema(pattern = TextFormats.ADDRESS) String address) {
        return chain.transactionsOf(address, null);
    }

    /** The next 25, after the last one of the previous page. */
    @GET
    @Path("address/{address}/txs/chain/{last}")
    public List<TransactionInfo> listOlderTransactions(
            @PathParam("address") @Schema(pattern = TextFormats.ADDRESS) String address,
            @PathParam("last") @HexHash TransactionId last) {
        return chain.transactionsOf(address, last);
    }

    /**
     * Transactions and rewards of an account, newest first, 25 per page.
     *
     * @param after {@code next} of the previous page
     */
    @GET
    @Path("address/{address}/history")
    public AccountHistoryInfo getHistory(
            @PathParam("address") @Schema(pattern = TextFormats.ADDRESS) String address,
            @QueryParam("after") @Schema(pattern = "^[0-9]{1,18}$") @Nullable String after) {
        return accounts.history(address, after);
    }

    /** The balance history of an account, over its 5,000 newest transactions and rewards. */
    @GET
    @Path("address/{address}/balances")
    public BalancesInfo getBalances(
            @PathParam("address") @Schema(pattern = TextFormats.ADDRESS) String address,
            @QueryParam("points") @DefaultValue("200") @Min(2) @Max(1_000) int points) {
        return accounts.balances(address, points);
    }

    /** An account's whole history as a table, newest first, rewards included; at most 1,000,000 rows. */
    @GET
    @Path("address/{address}/txs.csv")
    @APIResponseSchema(String.class)
    @Produces("text/csv; charset=utf-8")
    public Response exportTransactions(@PathParam("address") @Schema(pattern = TextFormats.ADDRESS) String address) {
        IndexCursor cursor = chain.cursor();
        PublicKey key = Inputs.account(address, cursor.genesis().addressPrefix());
        StreamingOutput rows = out -> table.write(cursor, key, out);
        return Response.ok(rows)
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        "attachment; filename=\"" + chain.requireAddress(address) + ".csv\"")
                .build();
    }
}
