package dev.rensa.wallet.web;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.ProblemResponses;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.common.QrCode;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import jakarta.annotation.security.PermitAll;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/**
 * Serves QR codes without authentication. An image request has no API key, and the code contains only the requested
 * address.
 */
@Path("/accounts/{address}/qr.svg")
@Tag(name = "wallets")
public class QrResource {

    private static final String SVG = "image/svg+xml";

    /** The code of an address never changes. */
    private static final String FOR_A_DAY = "private, max-age=86400";

    private final Presenter presenter;

    public QrResource(Presenter presenter) {
        this.presenter = presenter;
    }

    @GET
    @PermitAll
    @Produces(SVG)
    @Operation(summary = "Returns any address of this network as a QR code")
    @APIResponse(responseCode = "200", description = "The code")
    @APIResponse(responseCode = "400", description = "invalid-address")
    @RecoveryNeeds({})
    public Response getAddressCode(
            @PathParam("address")
                    @Schema(description = "An address of this network", minLength = 1, pattern = TextFormats.ADDRESS)
                    String text) {
        try {
            Address address = Address.parse(text, presenter.prefix());
            return Response.ok(QrCode.svg(address.toString()), SVG)
                    .header(HttpHeaders.CACHE_CONTROL, FOR_A_DAY)
                    .build();
        } catch (InvalidAddressException e) {
            return ProblemResponses.of(new ProblemException(Problem.of(
                    Response.Status.BAD_REQUEST.getStatusCode(),
                    RejectionReason.INVALID_ADDRESS.code(),
                    "the address is not valid: " + e.getMessage())));
        }
    }
}
