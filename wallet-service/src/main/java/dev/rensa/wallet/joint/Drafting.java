package dev.rensa.wallet.joint;

import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.asset.OpenOperations;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.asset.OperationPlanner;
import dev.rensa.wallet.asset.PlanningState;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.problem.WalletProblem;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Turns an {@link Intent} into a draft, and refuses what the ledger would certainly refuse. It reads the ledger when it
 * is made, so {@link #draft} can run under the account's lock.
 */
final class Drafting {

    private final Intent intent;
    private final Network network;
    private final PlanningState ledger;

    Drafting(Intent intent, PublicKey account, Network network, Assets assets) {
        this.intent = intent;
        this.network = network;
        this.ledger = assets.planningState(account, requested(intent), true);
    }

    private static List<AssetOperation> requested(Intent intent) {
        return switch (intent) {
            case Intent.Asset it -> List.of(it.payment());
            case Intent.Operations it -> it.operations();
            case Intent.Coins _, Intent.Change _ -> List.of();
        };
    }

    /** The draft with the lowest nonce that no open proposal has. */
    JointDraft draft(JointAccount account, AccountPosition position, List<StoredProposal> open) {
        JointAccount.Claim claim = account.claim();
        if (claim.nextNonce() > position.nextNonce() && !claim.policy().equals(position.policy())) {
            throw new ProblemException(
                    WalletProblem.BUSY,
                    "the signers have just changed, and the wallet is reading that block: try again");
        }
        long first = Math.max(position.nextNonce(), claim.nextNonce());
        NavigableMap<Long, JointDraft> taken = new TreeMap<>();
        open.stream()
                .filter(each -> each.nonce() >= first && each.draft().policy().equals(position.policy()))
                .filter(this::goesFirst)
                .forEach(each -> taken.putIfAbsent(each.nonce(), each.draft()));
        long nonce = first;
        while (taken.containsKey(nonce)) {
            nonce++;
        }
        JointDraft draft;
        try {
            draft = encode(account.key(), nonce, position.policy(), taken.values());
        } catch (MalformedException e) {
            throw new ProblemException(e.rejection());
        }
        check(draft, account, position);
        return draft;
    }

    /**
     * A change of the signers does not wait for what only the leaving signers want. Such a signer could otherwise take
     * every nonce, and so prevent its own replacement.
     */
    private boolean goesFirst(StoredProposal open) {
        return !(intent instanceof Intent.Change change)
                || (!open.isDecline()
                        && open.proposal().signersOf(open.draft().policy().policy()).stream()
                                .anyMatch(change.next().keys()::contains));
    }

    private JointDraft encode(PublicKey sender, long nonce, PolicyRevision policy, Collection<JointDraft> others) {
        int networkId = Genesis.networkId(network.hash());
        Amount fee = OperationList.leastFee(requested(intent), network.minimumFee());
        return switch (intent) {
            case Intent.Coins it ->
                JointDraft.of(
                        new TransferBody(
                                networkId, sender, nonce, it.recipient(), it.amount(), fee, it.validUntil(), it.memo()),
                        policy);
            case Intent.Asset it ->
                JointDraft.of(
                        new AssetBody(networkId, sender, nonce, fee, it.validUntilMillis(), withLots(it, others)),
                        policy);
            case Intent.Operations it -> {
                new OperationPlanner(ledger, new OpenOperations())
                        .refusal(it.operations())
                        .ifPresent(why -> {
                            throw new ProblemException(why);
                        });
                yield JointDraft.of(
                        new AssetBody(networkId, sender, nonce, fee, it.validUntilMillis(), it.operations()), policy);
            }
            case Intent.Change it -> {
                JointAccounts.requireUsable(policy.followedBy(it.next()), sender, network);
                yield JointDraft.ofChange(
                        new AssetBody(networkId, sender, nonce, fee, it.validUntilMillis(), List.of()),
                        policy,
                        it.next());
            }
        };
    }

    /** It avoids the lots of other open proposals if it can. They may be declined, so they are no reason to refuse. */
    private List<AssetOperation> withLots(Intent.Asset asset, Collection<JointDraft> others) {
        OperationList list =
                OperationList.of(Map.of(asset.definition().id(), asset.definition()), List.of(asset.payment()), 0);
        OpenOperations reserved = new OpenOperations();
        others.forEach(other -> reserved.add(other.sender(), Drafts.operations(other)));
        OperationPlanner.Plan plan = new OperationPlanner(ledger, reserved).plan(list);
        if (!plan.obstacles().isEmpty()) {
            plan = new OperationPlanner(ledger, new OpenOperations()).plan(list);
        }
        if (!plan.obstacles().isEmpty()) {
            throw new ProblemException(
                    plan.obstacles().getFirst().reason(),
                    plan.obstacles().getFirst().detail());
        }
        // Signers should read one payment, and no clearing of expired lots beside it.
        return plan.operations().stream()
                .filter(each -> !(each instanceof AssetOperation.Clear))
                .toList();
    }

    private void check(JointDraft draft, JointAccount account, AccountPosition position) {
        Transaction blank = draft.blank();
        Amount balance = Amount.ofMon(account.claim().balance());
        if (!position.admits(draft)) {
            throw new ProblemException(
                    WalletProblem.TOO_MANY_PROPOSALS,
                    "the account's next " + JointProposal.OPEN_NONCES
                            + " nonces have open proposals: sign or decline these first");
        }
        if (balance.isLessThan(blank.cost())) {
            throw new ProblemException(
                    WalletProblem.INSUFFICIENT_FUNDS,
                    "it needs " + blank.cost().toCoins() + " " + network.coinSymbol()
                            + " with its fee, but the joint account has " + balance.toCoins());
        }
        if (!ledger.known()) {
            throw new ProblemException(
                    RejectionReason.UNKNOWN_SENDER,
                    "the joint account has never received coins or assets, so it may not send");
        }
        if (blank.size() > network.maxTransactionBytes()) {
            throw new ProblemException(
                    RejectionReason.SIZE_LIMIT, "the transaction with its signatures does not fit into a block");
        }
        if (Drafts.isLate(draft, account.coverage().tip().height() + 1, ledger.timeMillis())) {
            throw new ProblemException(RejectionReason.EXPIRED, "its deadline has passed");
        }
    }
}
