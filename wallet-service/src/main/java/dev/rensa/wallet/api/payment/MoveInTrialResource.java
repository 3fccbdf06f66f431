package dev.rensa.wallet.api.payment;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.COMPLETE_HISTORY;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.REFUSAL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.api.common.WalletInputs.RequestKey;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.api.wallet.CustomerDesk;
import dev.rensa.wallet.key.TypedReference;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletQuery;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.PayoutSubmitter;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Makes the checks of the payout that ends {@code move-in}, before any wallet is created. It changes nothing, and is no
 * part of the public API.
 */
@Path("/wallets/{id}/trials/payouts")
@RunOnVirtualThread
public class MoveInTrialResource {

    /** A payout that the ledger has already may have used up what these refusals miss. */
    private static final Set<String> USED_UP =
            Set.of(RejectionReason.CAP_EXCEEDED.code(), WalletProblem.INSUFFICIENT_FUNDS.code());

    /** Concurrent calls to a node, enough to hide network latency. */
    private static final int MAX_AT_ONCE = 16;

    /** The command line names so many wrong lines. */
    private static final int MAX_AMBIGUOUS = 20;

    private final WalletLookup lookup;
    private final Wallets wallets;
    private final CustomerDesk customers;
    private final AssetRequestReader reader;
    private final PayoutSubmitter payouts;
    private final Assets assets;
    private final Nodes nodes;
    private final Caller caller;

    MoveInTrialResource(
            WalletLookup lookup,
            Wallets wallets,
            CustomerDesk customers,
            AssetRequestReader reader,
            PayoutSubmitter payouts,
            Assets assets,
            Nodes nodes,
            Caller caller) {
        this.lookup = lookup;
        this.wallets = wallets;
        this.customers = customers;
        this.reader = reader;
        this.payouts = payouts;
        this.assets = assets;
        this.nodes = nodes;
        this.caller = caller;
    }

    /**
     * The payout of an import.
     *
     * @param lines the recipient of each is a customer's reference
     * @param withoutWallet the table's references that may have been erased. Each can cost the derivation of keys. The
     *     command line of 0.8 leaves it out, and cannot skip erased customers
     */
    public record NewMoveIn(
            @Nullable JsonNode account,
            @Nullable List<PaymentBodies.@Nullable NewTransfer> lines,
            @Nullable String asset,
            @Nullable String lastDay,
            @Nullable List<@NotNull String> withoutWallet) {}

    /**
     * What the payout would do.
     *
     * @param repeated whether it was accepted before
     * @param defaultLastDay of the lines without one of their own, if there are any
     * @param frozen the customers whose lines would end unpaid
     * @param erased the customers who must get no wallet
     * @param reused those references of erased customers whose next owners a restore has lost
     * @param ambiguous some new references that may mean another customer. If there are any, nothing else was checked
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record MoveInTrial(
            boolean repeated,
            @Nullable String defaultLastDay,
            List<String> frozen,
            List<ErasedCustomer> erased,
            List<String> reused,
            List<AmbiguousReference> ambiguous) {}

    /** A new reference, and its other spelling in the table, or of a wallet that is stored, lost or erased. */
    public record AmbiguousReference(String reference, String other) {}

    /** A customer of the table who was erased. It has an address if an earlier run has paid that. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ErasedCustomer(String reference, @Nullable String address) {}

    /** The role is the one that creates wallets. */
    @POST
    @RolesAllowed("admin")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(hidden = true)
    @RecoveryNeeds({COMPLETE_HISTORY, REFUSAL})
    public MoveInTrial tryMoveIn(
            @PathParam("id") String id,
            @HeaderParam(WalletInputs.IDEMPOTENCY_KEY) @RequestKey @NotNull String key,
            @NotNull @Valid NewMoveIn body) {
        Wallet issuer = lookup.wallet(id);
        wallets.requireUnlocked();
        AssetRequestReader.PayoutTerms terms =
                reader.terms(body.asset(), "issue", body.lastDay()).orElseThrow();
        int account = RequestReader.index(body.account());
        List<PaymentBodies.NewTransfer> given = linesOf(body);
        List<String> references = given.stream()
                .map(line -> Objects.requireNonNull(line.recipient()))
                .toList();
        List<String> others = body.withoutWallet();
        List<AmbiguousReference> ambiguous = others == null ? List.of() : ambiguousAmong(others);
        if (!ambiguous.isEmpty()) {
            return new MoveInTrial(false, null, List.of(), List.of(), List.of(), ambiguous);
        }
        Set<String> onceErased = others == null ? Set.of() : those(others, customers::wasErased);
        Set<String> vacant = those(onceErased, customers::isVacant);
        List<String> reused =
                onceErased.stream().filter(each -> !vacant.contains(each)).toList();
        Map<String, PublicKey> former = others == null || given.isEmpty()
                ? Map.of()
                : customers.erasedAndPaid(WalletLookup.account(issuer, account), key, references, onceErased);
        List<ErasedCustomer> erased = erased(references, vacant, former);
        if (given.isEmpty()) {
            return new MoveInTrial(false, null, List.of(), erased, reused, List.of());
        }
        Map<PublicKey, String> existing = new HashMap<>();
        List<String> missing = new ArrayList<>();
        List<PayoutReader.Line> lines = addressed(given, former, existing, missing);
        PayoutSubmitter.PreparedPayout payout = reader.payout(issuer, account, terms, lines, key, caller.actor());
        try {
            if (payouts.check(payout)) {
                return new MoveInTrial(true, null, List.of(), erased, reused, List.of());
            }
        } catch (TransferRefusedException e) {
            boolean mayBeIssued = USED_UP.contains(e.document().code())
                    && (!former.isEmpty() || (!missing.isEmpty() && isForgotten(missing.getFirst())));
            if (!mayBeIssued) {
                throw e;
            }
        }
        List<Issue> issues = payout.request().orders().stream()
                .flatMap(order -> ((Order.Assets) order).operations().requested().stream())
                .map(Issue.class::cast)
                .toList();
        String lastDay = IntStream.range(0, lines.size())
                .filter(index -> lines.get(index).transfer().lastDay() == null)
                .mapToObj(index -> issues.get(index).lastDay().toString())
                .findFirst()
                .orElse(null);
        return new MoveInTrial(false, lastDay, frozen(terms.definition().id(), existing), erased, reused, List.of());
    }

    private static List<PaymentBodies.NewTransfer> linesOf(NewMoveIn body) {
        List<PaymentBodies.@Nullable NewTransfer> given = body.lines() == null ? List.of() : body.lines();
        PayoutReader.requireFewEnough(given.size());
        List<PaymentBodies.NewTransfer> lines = new ArrayList<>();
        for (PaymentBodies.NewTransfer line : given) {
            if (line == null || line.recipient() == null) {
                throw ProblemException.malformed("each line needs a customer's reference as `recipient`");
            }
            lines.add(line);
        }
        return lines;
    }

    private List<AmbiguousReference> ambiguousAmong(List<String> references) {
        PayoutReader.requireFewEnough(references.size());
        Map<String, List<String>> alike =
                references.stream().collect(Collectors.groupingBy(each -> new TypedReference(each).plain()));
        return references.stream()
                .flatMap(each -> {
                    List<String> inTable = alike.getOrDefault(new TypedReference(each).plain(), List.of());
                    return customers.otherSpelling(each, inTable).stream()
                            .map(other -> new AmbiguousReference(each, other));
                })
                .limit(MAX_AMBIGUOUS)
                .toList();
    }

    private static Set<String> those(Collection<String> references, Predicate<String> condition) {
        return references.stream().filter(condition).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private List<ErasedCustomer> erased(List<String> references, Set<String> vacant, Map<String, PublicKey> former) {
        return Stream.concat(references.stream(), vacant.stream())
                .distinct()
                .filter(reference -> former.containsKey(reference) || vacant.contains(reference))
                .map(reference -> new ErasedCustomer(
                        reference,
                        Optional.ofNullable(former.get(reference))
                                .map(this::address)
                                .orElse(null)))
                .toList();
    }

    /** Replaces references by addresses, and notes which customers have a wallet. */
    private List<PayoutReader.Line> addressed(
            List<PaymentBodies.NewTransfer> given,
            Map<String, PublicKey> former,
            Map<PublicKey, String> existing,
            List<String> missing) {
        List<PayoutReader.Line> lines = new ArrayList<>();
        for (PaymentBodies.NewTransfer line : given) {
            String reference = Objects.requireNonNull(line.recipient());
            Optional<PublicKey> known = Optional.ofNullable(former.get(reference))
                    .or(() -> wallets.list(WalletQuery.ofReference(reference)).stream()
                            .map(wallet -> wallet.accounts().getFirst().key())
                            .findFirst());
            known.ifPresentOrElse(account -> existing.put(account, reference), () -> missing.add(reference));
            String address = address(known.orElseGet(() -> standIn(reference)));
            lines.add(
                    PayoutReader.Line.of(PaymentBodies.NewTransfer.of(address, null, line.quantity(), null, line.memo())
                            .ofAsset(line.lastDay())));
        }
        return lines;
    }

    private String address(PublicKey account) {
        return new Address(nodes.requireNetwork().addressPrefix(), account).toString();
    }

    /** An account for a customer who has none yet. Deriving the real keys of 10,000 would outlast the request. */
    private static PublicKey standIn(String reference) {
        return PublicKey.of(Sha256.hash(reference.getBytes(StandardCharsets.UTF_8)));
    }

    /** Whether a restore has lost this customer. Only the real payout can then recognise what was issued before. */
    private boolean isForgotten(String reference) {
        return assets.lots(customers.keyOf(reference), null).known();
    }

    private List<String> frozen(AssetId asset, Map<PublicKey, String> existing) {
        return existing.entrySet().stream()
                .gather(Gatherers.mapConcurrent(
                        MAX_AT_ONCE, each -> Map.entry(each.getValue(), assets.lots(each.getKey(), asset))))
                .filter(each -> Assets.standing(each.getValue(), asset).frozen())
                .map(Map.Entry::getKey)
                .toList();
    }
}
