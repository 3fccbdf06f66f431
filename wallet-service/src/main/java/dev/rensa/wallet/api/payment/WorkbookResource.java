package dev.rensa.wallet.api.payment;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.sheet.SheetException;
import dev.rensa.wallet.sheet.Workbook;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Gives the page the text of a workbook, which it shows before it pays. This is no part of the public API. */
@Path("/workbooks/payouts")
@RunOnVirtualThread
public class WorkbookResource {

    /** The cells of a sheet, with semicolons between them. */
    public record Table(String text) {}

    @POST
    @RolesAllowed("spender")
    @Consumes(PayoutReader.XLSX)
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(hidden = true)
    @RecoveryNeeds({})
    public Table read(@NotNull byte[] body) {
        try {
            return new Table(Workbook.text(body));
        } catch (SheetException e) {
            throw ProblemException.malformed(String.valueOf(e.getMessage()));
        }
    }
}
