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

    /** A header's 160 bytes in hexadecimal, as plain text. */
    @GET
    @Path("block/{hash}/header")
    @APIResponseSchema(String.class)
    @Produces(MediaType.TEXT_PLAIN)
    public Response getBlockHeader(@PathParam("hash") @HexHash BlockHash hash, @Context Request request) {
        return Cached.immutable(request, hash.toHex() + "-header", () -> bytes.header(hash));
    }

    /** A block's canonical bytes. */
    @GET
    @Path("block/{hash}/raw")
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

    /** The ids of all transactions of a block, in their order. */
    @GET
    @Path("block/{hash}/txids")
    @APIResponseSchema(String[].class)
    @Produces(MediaType.APPLICATION_JSON)
    public Response listBlockTransactionIds(@PathParam("hash") @HexHash BlockHash hash, @Context Request request) {
        return Cached.immutable(request, hash.toHex() + "-txids", () -> bytes.transactionIds(hash));
    }

    /** Whether a block is on the canonical chain, and what follows it. */
    @GET
    @Path("block/{hash}/status")
    @Produces(MediaType.APPLICATION_JSON)
    public BlockStatusInfo getBlockStatus(@PathParam("hash") @HexHash BlockHash hash) {
        return bytes.status(hash);
    }

    /** A mined transaction's canonical bytes. */
    @GET
    @Path("tx/{id}/raw")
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

    /** The same in hexadecimal, as plain text. */
    @GET
    @Path("tx/{id}/hex")
    @APIResponseSchema(String.class)
    @Produces(MediaType.TEXT_PLAIN)
    public Response getTransactionHex(@PathParam("id") @HexHash TransactionId id, @Context Request request) {
        return Cached.immutable(
                request, id.toHex() + "-hex", () -> HexFormat.of().formatHex(bytes.transaction(id)));
    }

    /** Proof (RFC 6962) that a block of the canonical chain holds a transaction. */
    @GET
    @Path("tx/{id}/merkle-proof")
    @Produces(MediaType.APPLICATION_JSON)
    public TransactionProofView getTransactionProof(@PathParam("id") @HexHash TransactionId id) {
        return bytes.proof(id);
    }
}
