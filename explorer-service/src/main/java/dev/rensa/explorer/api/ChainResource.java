package dev.rensa.explorer.api;

import dev.rensa.explorer.api.ChainParameters.BlockPosition;
import dev.rensa.explorer.api.ChainParameters.Height;
import dev.rensa.explorer.api.ChainParameters.HexHash;
import dev.rensa.explorer.api.query.AccountReader;
import dev.rensa.explorer.api.query.ChainReader;
import dev.rensa.explorer.api.view.AccountInfo;
import dev.rensa.explorer.api.view.BalancesInfo;
import dev.rensa.explorer.api.view.BlockInfo;
import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.crypto.BlockHash;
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
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Blocks, transactions and accounts under Esplora's paths, with the project's own field names. */
@Path("/api")
@Produces(MediaType.APPLICATION_JSON)
public class ChainResource {

    private final ChainReader chain;
    private final AccountReader accounts;

    ChainResource(ChainReader chain, AccountReader accounts) {
        this.chain = chain;
        this.accounts = accounts;
    }

    @GET
    @Path("blocks")
    @Operation(summary = "The 10 newest blocks, newest first")
    public List<BlockInfo> listBlocks() {
        return chain.blocks();
    }

    @GET
    @Path("blocks/{startHeight}")
    @Operation(summary = "Ten blocks from a height downwards")
    public List<BlockInfo> listBlocksFrom(@PathParam("startHeight") @Height long startHeight) {
        return chain.blocksFrom(startHeight);
    }

    @GET
    @Path("blocks/tip/height")
    @Operation(summary = "Height of the tip, as plain text")
    @Produces(MediaType.TEXT_PLAIN)
    public String getTipHeight() {
        return Long.toString(chain.tipHeight());
    }

    @GET
    @Path("blocks/tip/hash")
    @Operation(summary = "Hash of the tip, as plain text")
    @Produces(MediaType.TEXT_PLAIN)
    public String getTipHash() {
        return chain.tipHash();
    }

    @GET
    @Path("block-height/{height}")
    @Operation(summary = "Hash of the canonical block at a height, as plain text")
    @Produces(MediaType.TEXT_PLAIN)
    public String getBlockHash(@PathParam("height") @Height long height) {
        return chain.blockAt(height).hash();
    }

    @GET
    @Path("block/{hash}")
    @Operation(summary = "A canonical block, or a recent one on any branch")
    @APIResponseSchema(BlockInfo.class)
    public Response getBlock(@PathParam("hash") @HexHash BlockHash hash, @Context Request request) {
        return Cached.untilTipChanges(request, chain.tipHash(), () -> chain.block(hash));
    }

    @GET
    @Path("block/{hash}/txs")
    @Operation(summary = "The first 25 transactions of a block")
    @APIResponseSchema(TransactionInfo[].class)
    public Response listBlockTransactions(@PathParam("hash") @HexHash BlockHash hash, @Context Request request) {
        return Cached.untilTipChanges(request, chain.tipHash(), () -> chain.transactionsIn(hash, 0));
    }

    @GET
    @Path("block/{hash}/txs/{start}")
    @Operation(summary = "25 transactions of a block from a position on")
    @APIResponseSchema(TransactionInfo[].class)
    public Response listBlockTransactionsFrom(
            @PathParam("hash") @HexHash BlockHash hash,
            @PathParam("start") @BlockPosition int start,
            @Context Request request) {
        return Cached.untilTipChanges(request, chain.tipHash(), () -> chain.transactionsIn(hash, start));
    }

    @GET
    @Path("tx/{id}")
    @Operation(summary = "A transaction, mined or waiting")
    public TransactionInfo getTransaction(@PathParam("id") @HexHash TransactionId id) {
        return chain.transaction(id);
    }

    @GET
    @Path("tx/{id}/status")
    @Operation(summary = "The status of a transaction")
    public TransactionInfo.TransactionStatus getTransactionStatus(@PathParam("id") @HexHash TransactionId id) {
        return chain.transaction(id).status();
    }

    @GET
    @Path("address/{address}")
    @Operation(summary = "Balance and totals of an account")
    public AccountInfo getAccount(@PathParam("address") @Schema(pattern = TextFormats.ADDRESS) String address) {
        return chain.account(address);
    }

    @GET
    @Path("address/{address}/balances")
    @Operation(summary = "The balance history of an account, over its 5,000 newest transactions and rewards")
    public BalancesInfo getBalances(
            @PathParam("address") @Schema(pattern = TextFormats.ADDRESS) String address,
            @QueryParam("points") @DefaultValue("200") @Min(2) @Max(1_000) int points) {
        return accounts.balances(address, points);
    }
}
