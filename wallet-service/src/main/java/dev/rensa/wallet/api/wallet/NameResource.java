package dev.rensa.wallet.api.wallet;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.WalletScope;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletQuery;
import dev.rensa.wallet.key.WalletStore;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Finds the wallets of many addresses or names at once, for clients that show names instead of addresses. */
@Path("/names")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "wallets")
public class NameResource {

    private static final int MAX_LINES = 100;

    /** Two would show that a label is ambiguous. More let a person choose. */
    private static final int MAX_PER_LABEL = 10;

    private final WalletStore wallets;
    private final Nodes nodes;
    private final WalletPresenter presenter;
    private final Caller caller;

    NameResource(WalletStore wallets, Nodes nodes, WalletPresenter presenter, Caller caller) {
        this.wallets = wallets;
        this.nodes = nodes;
        this.presenter = presenter;
        this.caller = caller;
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(
            summary = "Finds the wallets of up to 100 addresses and 100 names",
            description = "Line feeds separate the values. A name is a reference, or a label in any case of its"
                    + " ASCII letters. A label finds up to 10 wallets.")
    @RecoveryNeeds({})
    public WalletViews.WalletPage findWallets(
            @QueryParam("addresses") @Schema(description = "One per line", minLength = 1) @Nullable String addresses,
            @QueryParam("names") @Schema(description = "One per line", minLength = 1) @Nullable String names) {
        WalletScope scope = caller.scope();
        Stream<Wallet> holders = lines("addresses", addresses)
                .map(each -> RequestReader.address(
                        each, "addresses", nodes.requireNetwork().addressPrefix()))
                .flatMap(key -> wallets.holderOf(key).stream())
                .filter(id -> scope.permits(id.value()))
                .flatMap(id -> wallets.find(id).stream());
        return new WalletViews.WalletPage(
                Stream.concat(holders, lines("names", names).flatMap(each -> named(each, scope.sorted())))
                        .map(wallet -> presenter.wallet(wallet, (String) null))
                        .distinct()
                        .toList(),
                null);
    }

    private static Stream<String> lines(String parameter, @Nullable String text) {
        List<String> lines = text == null
                ? List.of()
                : text.lines().filter(line -> !line.isEmpty()).toList();
        if (lines.size() > MAX_LINES) {
            throw ProblemException.malformed("`" + parameter + "` must have at most " + MAX_LINES + " lines");
        }
        return lines.stream();
    }

    /** Whole labels sort before the longer ones that begin with them. */
    private Stream<Wallet> named(String name, List<String> among) {
        return Stream.concat(
                wallets.list(new WalletQuery(among, null, null, name, null, 0, MAX_PER_LABEL)).stream()
                        .filter(wallet -> wallet.label().equalsIgnoreCase(name)),
                wallets.list(new WalletQuery(among, name, null, null, null, 0, 1)).stream());
    }
}
