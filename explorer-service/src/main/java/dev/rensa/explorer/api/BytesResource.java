package dev.rensa.explorer.api;

import dev.rensa.explorer.api.ChainParameters.HexHash;
import dev.rensa.explorer.api.query.ChainBytes;
import dev.rensa.explorer.api.view.BlockStatusInfo;
import dev.rensa.protocol.api.TransactionProofView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import java.util.HexFormat;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Esplora's paths for bytes, ids and proofs. Content addressed by a hash is served as immutable. */
@Path("/api")
public class BytesResource {

    private final ChainBytes bytes;

    BytesResource(ChainBytes bytes) {
        this.bytes = bytes;
    }

    @GET
    @Path("block/{hash}/header")
    @Operation(summary = "A header's 160 bytes in hexadecimal, as plain text")
    @APIResponseSchema(String.class)
    @Produces(MediaType.TEXT_PLAIN)
    public Response getBlockHeader(@PathParam("hash") @HexHash BlockHash hash, @Context Request request) {
        return Cached.immutable(request, hash.toHex() + "-header", () -> bytes.header(hash));
    }

    @GET
    @Path("block/{hash}/raw")
    @Operation(summary = "A block's canonical bytes")
    @APIResponse(
            responseCode = "200",
            description = "The canonical bytes",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_OCTET_STREAM,
                            schema = @Schema(type = SchemaType.STRING, format = "binary")))
    @Produces(MediaType.APPLICATION_OCTET_STREAM)
    public Response getBlockBytes(@PathParam("hash") @HexHash BlockHash hash, @Context Request request) {
        return Cached.immutable(request, hash.toHex(), () -> bytes.block(hash).toBytes());
    }

    @GET
    @Path("block/{hash}/txids")
    @Operation(summary = "The ids of all transactions of a block, in their order")
    @APIResponseSchema(String[].class)
    @Produces(MediaType.APPLICATION_JSON)
    public Response listBlockTransactionIds(@PathParam("hash") @HexHash BlockHash hash, @Context Request request) {
        return Cached.immutable(request, hash.toHex() + "-txids", () -> bytes.transactionIds(hash));
    }

    @GET
    @Path("block/{hash}/status")
    @Operation(summary = "Whether a block is on the canonical chain, and what follows it")
    @Produces(MediaType.APPLICATION_JSON)
    public BlockStatusInfo getBlockStatus(@PathParam("hash") @HexHash BlockHash hash) {
        return bytes.status(hash);
    }

    @GET
    @Path("tx/{id}/raw")
    @Operation(summary = "A mined transaction's canonical bytes")
    @APIResponse(
            responseCode = "200",
            description = "The canonical bytes",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_OCTET_STREAM,
                            schema = @Schema(type = SchemaType.STRING, format = "binary")))
    @Produces(MediaType.APPLICATION_OCTET_STREAM)
    public Response getTransactionBytes(@PathParam("id") @HexHash TransactionId id, @Context Request request) {
        return Cached.immutable(request, id.toHex(), () -> bytes.transaction(id));
    }

    @GET
    @Path("tx/{id}/hex")
    @Operation(summary = "A mined transaction's canonical bytes in hexadecimal")
    @APIResponseSchema(String.class)
    @Produces(MediaType.TEXT_PLAIN)
    public Response getTransactionHex(@PathParam("id") @HexHash TransactionId id, @Context Request request) {
        return Cached.immutable(
                request, id.toHex() + "-hex", () -> HexFormat.of().formatHex(bytes.transaction(id)));
    }

    @GET
    @Path("tx/{id}/merkle-proof")
    @Operation(summary = "Proof (RFC 6962) that a block of the canonical chain holds a transaction")
    @Produces(MediaType.APPLICATION_JSON)
    public TransactionProofView getTransactionProof(@PathParam("id") @HexHash TransactionId id) {
        return bytes.proof(id);
    }
}
