package dev.rensa.wallet.joint;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.joint.ProposalStanding.Action;
import dev.rensa.wallet.joint.ProposalStanding.Warning;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.inject.Singleton;
import java.math.BigInteger;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds proposals, and judges their {@link ProposalStanding}. Thread-safe. */
@Singleton
public final class ProposalStandings {

    /** A payment that was carried out within this time makes an equal proposal suspect. */
    static final Duration LATELY = Duration.ofDays(7);

    private final JointAccountStore accounts;
    private final ProposalStore proposals;
    private final Nodes nodes;
    private final Assets assets;
    private final Clock clock;

    /** What the standings of one account's proposals depend on. */
    private record Context(
            JointAccount account, AccountPosition position, List<StoredProposal> open, AssetCover cover) {}

    public ProposalStandings(
            JointAccountStore accounts, ProposalStore proposals, Nodes nodes, Assets assets, Clock clock) {
        this.accounts = accounts;
        this.proposals = proposals;
        this.nodes = nodes;
        this.assets = assets;
        this.clock = clock;
    }

    public AccountPosition position(JointAccount account) {
        return AccountPosition.of(account, proposals);
    }

    /** The proposal of one of a wallet's joint accounts. */
    public ProposalStanding get(WalletId wallet, Hash digest) {
        return accounts.list(nodes.requireNetwork().hash()).stream()
                .filter(account -> account.wallet().equals(wallet))
                .flatMap(account -> proposals.find(account, digest).map(it -> of(it, context(account))).stream())
                .findFirst()
                .orElseThrow(ProposalStandings::unknown);
    }

    public static ProblemException unknown() {
        return new ProblemException(
                WalletProblem.UNKNOWN_PROPOSAL, "this wallet knows no proposal with this digest: see GET /proposals");
    }

    /**
     * A page of the proposals of some accounts, the newest first.
     *
     * @param isOpen null for all states
     */
    public List<ProposalStanding> page(
            List<JointAccount> among, @Nullable Boolean isOpen, @Nullable String before, int limit) {
        Map<String, JointAccount> byId = among.stream().collect(Collectors.toMap(JointAccount::id, each -> each));
        Map<String, Context> contexts = new HashMap<>();
        return proposals.page(among, isOpen, before, limit).stream()
                .map(each -> of(
                        each,
                        contexts.computeIfAbsent(each.joint(), id -> context(Objects.requireNonNull(byId.get(id))))))
                .toList();
    }

    private Context context(JointAccount account) {
        return new Context(account, position(account), proposals.open(account), new AssetCover(account.key(), nodes));
    }

    private ProposalStanding of(StoredProposal proposal, Context context) {
        JointDraft declining = Drafts.declining(proposal.draft(), nodes.requireNetwork());
        JointProposal decline = proposals
                .find(context.account(), declining.digest(context.account().network()))
                .map(StoredProposal::proposal)
                .orElseGet(() -> JointProposal.unsigned(declining));
        Optional<Map<AssetId, AssetDefinition>> definitions = Drafts.definitions(proposal.draft(), assets);
        Set<Warning> warnings = EnumSet.noneOf(Warning.class);
        Set<Action> actions = EnumSet.noneOf(Action.class);
        if (definitions.isEmpty()) {
            warnings.add(Warning.UNREADABLE);
        }
        if (proposal.state() == ProposalState.OPEN) {
            warnings.addAll(warnings(proposal, context));
            actions.addAll(actions(proposal, decline, context.account().ownKey(), warnings));
        } else if (definitions.isPresent() && mayRepeat(context.account(), proposal)) {
            actions.add(Action.REPEAT);
        }
        return new ProposalStanding(context.account(), proposal, decline, definitions.orElse(null), warnings, actions);
    }

    private List<Warning> warnings(StoredProposal proposal, Context context) {
        JointAccount account = context.account();
        long next = context.position().nextNonce();
        if (proposal.nonce() < Math.max(next, account.claim().nextNonce())
                || proposal.yieldsToFormerWinner(context.open())) {
            return List.of(Warning.NONCE_USED);
        }
        if (!proposal.draft().policy().equals(context.position().policy())) {
            return List.of(Warning.OTHER_SIGNERS);
        }
        List<StoredProposal> others = context.open().stream()
                .filter(other -> !other.isDecline() && !other.digest().equals(proposal.digest()))
                .filter(other -> other.nonce() >= next
                        && other.draft().policy().equals(proposal.draft().policy()))
                .toList();
        List<StoredProposal> earlier = others.stream()
                .filter(other -> other.nonce() < proposal.nonce())
                .toList();
        long timeMillis = nodes.ledger().map(StatusView.LedgerView::timeMillis).orElseGet(clock::millis);
        long nextHeight = account.coverage().tip().height() + 1;
        List<StoredProposal> payable = earlier.stream()
                .filter(other -> !Drafts.isLate(other.draft(), nextHeight, timeMillis))
                .toList();
        Map<Warning, Boolean> applies = Map.of(
                Warning.LATE,
                Drafts.isLate(proposal.draft(), nextHeight, timeMillis),
                Warning.RIVAL,
                others.stream().anyMatch(other -> other.nonce() == proposal.nonce()),
                Warning.BEHIND_CHANGE,
                earlier.stream().anyMatch(other -> other.draft().nextPolicy().isPresent()),
                Warning.WAITS,
                proposal.nonce() > next,
                Warning.LACKS_COINS,
                lacksCoins(proposal, payable, account.claim().balance()),
                Warning.LACKS_ASSETS,
                context.cover().lacks(proposal, payable),
                Warning.REPEATS,
                !proposal.draft().blank().isCancellation()
                        && recentTwins(account, proposal.draft()).stream()
                                .anyMatch(twin -> twin.nonce() != proposal.nonce()),
                Warning.HIGH_FEE,
                OperationList.leastFee(
                                Drafts.operations(proposal.draft()),
                                nodes.requireNetwork().minimumFee())
                        .isLessThan(proposal.draft().blank().fee()));
        return applies.keySet().stream()
                .filter(it -> applies.getOrDefault(it, false))
                .toList();
    }

    /** The proposals that do the same as a draft, and that are open or have lately ended with a possible payment. */
    private List<StoredProposal> recentTwins(JointAccount account, JointDraft draft) {
        long sinceMillis = clock.millis() - LATELY.toMillis();
        return proposals.twins(account, draft).stream()
                .filter(twin -> twin.end() == null || twin.end().atMillis() >= sinceMillis)
                .toList();
    }

    /** Of rivals, the most expensive one counts. */
    private static boolean lacksCoins(StoredProposal proposal, List<StoredProposal> earlier, long balance) {
        Map<Long, Long> costs = Stream.concat(earlier.stream(), Stream.of(proposal))
                .collect(Collectors.toMap(
                        StoredProposal::nonce,
                        each -> each.draft().blank().cost().mon(),
                        Math::max));
        BigInteger sum = costs.values().stream().map(BigInteger::valueOf).reduce(BigInteger.ZERO, BigInteger::add);
        return !proposal.draft().blank().cost().isZero() && sum.compareTo(BigInteger.valueOf(balance)) > 0;
    }

    private static List<Action> actions(
            StoredProposal proposal, JointProposal decline, SignerKey own, Set<Warning> warnings) {
        List<Action> actions = new ArrayList<>();
        boolean isDead = warnings.contains(Warning.NONCE_USED) || warnings.contains(Warning.OTHER_SIGNERS);
        if (!isDead
                && !proposal.isDecline()
                && decline.toTransaction().isEmpty()
                && !warnings.contains(Warning.LATE)
                && !warnings.contains(Warning.UNREADABLE)) {
            actions.add(Action.ATTACH);
            if (proposal.draft().keys().contains(own) && !proposal.isSignedBy(own)) {
                actions.add(Action.SIGN);
            }
        }
        if (proposal.isLocal()) {
            actions.add(Action.DISCARD);
        } else if (!isDead) {
            actions.add(Action.ATTACH_DECLINE);
            if (decline.draft().keys().contains(own) && !decline.signatures().containsKey(own)) {
                actions.add(Action.DECLINE);
            }
        }
        return actions;
    }

    private boolean mayRepeat(JointAccount account, StoredProposal ended) {
        return (ended.state() == ProposalState.LOST || ended.state() == ProposalState.SIGNERS_CHANGED)
                && !ended.draft().blank().isCancellation()
                && !wasRepeated(account, ended);
    }

    /** Whether the same is proposed again, or was carried out by the winner or since. */
    boolean wasRepeated(JointAccount account, StoredProposal ended) {
        // After a change of the signers, a new proposal can have a lower nonce than the one that it repeats.
        return proposals.twins(account, ended.draft()).stream()
                .anyMatch(twin -> twin.nonce() >= ended.nonce()
                        || twin.draft().policy().number()
                                > ended.draft().policy().number());
    }
}
