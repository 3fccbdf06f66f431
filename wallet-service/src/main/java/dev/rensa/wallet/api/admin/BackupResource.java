package dev.rensa.wallet.api.admin;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.COMPLETE_HISTORY;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NEXT_NONCE;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.access.KeyExport;
import dev.rensa.wallet.access.KeyRing;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.backup.Archive;
import dev.rensa.wallet.backup.Backups;
import dev.rensa.wallet.backup.TemporarySpace;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.Faucet;
import dev.rensa.wallet.policy.PolicyStore;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.dbrestore.BackupRestore;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.logging.Logger;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.multipart.FileUpload;

/** Creates and restores encrypted backups. */
@Path("/")
@RunOnVirtualThread
@RolesAllowed("admin")
@Tag(name = "backup")
public class BackupResource {

    private static final Logger LOG = Logger.getLogger(BackupResource.class);

    private final Backups backups;
    private final BackupRestore backupRestore;
    private final Nodes nodes;
    private final AccountViews accounts;
    private final Wallets wallets;
    private final Faucet faucet;
    private final PolicyStore policies;
    private final KeyRing ring;
    private final AuditLog audit;
    private final Caller caller;
    private final KeyExport export;
    private final TemporarySpace space;

    /** Only one runs at a time, because each uses the disk and 64 MiB for key derivation. */
    private final Semaphore turn = new Semaphore(1);

    BackupResource(
            Nodes nodes,
            Backups backups,
            BackupRestore backupRestore,
            AccountViews accounts,
            Wallets wallets,
            Faucet faucet,
            PolicyStore policies,
            KeyRing ring,
            AuditLog audit,
            Caller caller,
            KeyExport export,
            TemporarySpace space) {
        this.space = space;
        this.export = export;
        this.nodes = nodes;
        this.backups = backups;
        this.backupRestore = backupRestore;
        this.accounts = accounts;
        this.wallets = wallets;
        this.faucet = faucet;
        this.policies = policies;
        this.ring = ring;
        this.audit = audit;
        this.caller = caller;
    }

    @POST
    @Path("backup")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_OCTET_STREAM)
    @Operation(
            summary = "Exports all data as one encrypted file: keys, labels, address book, policies, "
                    + "approvals, API keys, webhooks, transfers and both logs")
    @APIResponse(responseCode = "200", description = "The file; docs/operate/backup.md describes it")
    @APIResponse(responseCode = "403", description = "key-export-off")
    @APIResponse(responseCode = "413", description = "backup-too-large")
    @APIResponse(responseCode = "423", description = "locked")
    @APIResponse(responseCode = "503", description = "busy: another backup is being made or restored")
    @RecoveryNeeds({})
    public Response createBackup(@NotNull @Valid AdminBodies.NewBackup body) throws IOException {
        if (!export.allowsBackups()) {
            throw new ProblemException(
                    WalletProblem.KEY_EXPORT_OFF,
                    "this wallet gives out no backup: make it with the wallet's program, or set"
                            + " rensa.wallet.access.key-export=true");
        }

        wallets.requireUnlocked();
        takeTurn();
        java.nio.file.Path file = Files.createTempFile(space.directory(), "rensa-wallet-", ".backup");
        try {
            try (OutputStream output = space.write(file)) {
                backups.write(output, body.passphrase());
            }
            audit.addForBackup(caller.actor(), "backup-made", Files.size(file) + " bytes");
            long size = Files.size(file);
            InputStream content = Files.newInputStream(file, StandardOpenOption.DELETE_ON_CLOSE);
            return Response.ok(content)
                    .header(HttpHeaders.CONTENT_LENGTH, size)
                    .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"rensa-wallet.backup\"")
                    .header(HttpHeaders.CACHE_CONTROL, "no-store")
                    .build();
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(file);
            throw e;
        } finally {
            turn.release();
        }
    }

    @POST
    @Path("restore")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Restores a backup atomically into a service that has no wallets",
            description = "The form has the fields `file` and `passphrase`. Existing API keys and audit entries "
                    + "are kept in addition to those of the backup.")
    @APIResponse(responseCode = "200", description = "A summary of the restored data")
    @APIResponse(responseCode = "403", description = "wrong-passphrase")
    @APIResponse(responseCode = "409", description = "wallet-not-empty")
    @APIResponse(responseCode = "422", description = "backup-damaged, backup-of-other-version")
    @APIResponse(responseCode = "423", description = "locked")
    @APIResponse(responseCode = "503", description = "busy: another backup is being made or restored")
    @RecoveryNeeds({})
    public AdminViews.RestoredView restoreBackup(
            @RestForm("file") @NotNull FileUpload file, @RestForm("passphrase") @NotNull String passphrase)
            throws IOException {

        wallets.requireUnlocked();
        takeTurn();
        try (InputStream content = Files.newInputStream(file.uploadedFile());
                Backups.Opened backup = backups.open(content, passphrase)) {
            Archive.Restored restored;
            try {
                restored = backupRestore.replace(() -> backup.restore(() -> {}));
            } finally {
                policies.forget();
            }
            LOG.warn(restored.lost().advice());
            faucet.forget();
            ring.refresh();
            audit.add(caller.actor(), "backup-restored", restored.summary());
            return new AdminViews.RestoredView(
                    restored.wallets(), restored.transfers(), restored.held(), restored.open(), restored.warning());
        } finally {
            turn.release();
        }
    }

    @POST
    @Path("restore/release")
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Releases the unsigned transfers of a restored backup. Use it only if the original "
                    + "wallet is permanently stopped and has not paid them",
            description =
                    "If an account waits with `unexplained-nonces`, this also lets all present accounts pay without"
                            + " their missing transactions. A request that one of those has paid is then no longer recognised.")
    @APIResponse(responseCode = "200", description = "The numbers of released and of still held transfers")
    @APIResponse(responseCode = "503", description = "no-node")
    @RecoveryNeeds({COMPLETE_HISTORY, NEXT_NONCE})
    public AdminViews.ReleasedView releaseTransfers() {
        BlockHash network = nodes.requireNetwork().hash();
        List<PublicKey> senders = WriterReplies.await(backupRestore.senders(network));
        Map<PublicKey, AccountView> views = new HashMap<>();
        List<AccountView> seen = accounts.getAll(senders);
        for (int i = 0; i < senders.size(); i++) {
            views.put(senders.get(i), seen.get(i));
        }
        BackupRestore.Released released = WriterReplies.await(backupRestore.release(network, views, caller.actor()));
        audit.add(caller.actor(), "held-released", released.released() + " transfers");
        return new AdminViews.ReleasedView(released.released(), released.held());
    }

    @POST
    @Path("restore/skip-nodes")
    @Operation(
            summary =
                    "Ends the wait for the own nodes in `recovery.missingNodes` of the status. Use it only if these nodes and their data are gone for good",
            description =
                    "A skipped node that returns with its pending transactions can pay a request a second time. Without such a wait, the call changes nothing.")
    @APIResponse(responseCode = "204", description = "The wallet waits for no missing node")
    @RecoveryNeeds({})
    public void skipMissingNodes() {
        if (backupRestore.skipMissingNodes()) {
            audit.add(caller.actor(), "nodes-skipped", "the own nodes that had not reported after a rollback");
        }
    }

    private void takeTurn() {
        if (!turn.tryAcquire()) {
            throw new ProblemException(WalletProblem.BUSY, "another backup is being made or restored: try again later");
        }
    }
}
