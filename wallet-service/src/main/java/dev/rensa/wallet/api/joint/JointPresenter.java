package dev.rensa.wallet.api.joint;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.joint.AccountPosition;
import dev.rensa.wallet.joint.JointAccount;
import dev.rensa.wallet.joint.ProposalStanding;
import dev.rensa.wallet.joint.ProposalStandings;
import dev.rensa.wallet.joint.ProposalState;
import dev.rensa.wallet.joint.StoredProposal;
import dev.rensa.wallet.transfer.FollowedBlock;
import jakarta.inject.Singleton;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Shows joint accounts and their proposals. */
@Singleton
final class JointPresenter {

    private final Presenter presenter;
    private final ProposalStandings standings;

    JointPresenter(Presenter presenter, ProposalStandings standings) {
        this.presenter = presenter;
        this.standings = standings;
    }

    JointViews.JointAccountView account(JointAccount account) {
        AccountPosition position = standings.position(account);
        JointPolicy policy = position.policy().policy();
        return new JointViews.JointAccountView(
                account.wallet().value(),
                account.name(),
                presenter.address(account.key()),
                account.claim().balance(),
                Amount.ofMon(account.claim().balance()).toCoins(),
                position.nextNonce(),
                position.policy().number(),
                policy.required(),
                policy.keys().stream()
                        .map(key -> new JointViews.JointSignerView(
                                key.toHex(), account.names().get(key), key.equals(account.ownKey()), null, null, null))
                        .toList(),
                position.isProven()
                        || (position.nextNonce() == 0 && position.policy().isFirst()));
    }

    JointViews.JointProposalView proposal(ProposalStanding standing) {
        StoredProposal stored = standing.proposal();
        JointDraft draft = stored.draft();
        Transaction blank = draft.blank();
        Map<AssetId, AssetDefinition> definitions = standing.definitions();
        ProposedOperations operations =
                new ProposedOperations(presenter, Objects.requireNonNullElse(definitions, Map.of()));
        Optional<StoredProposal.End> end = Optional.ofNullable(stored.end());
        Optional<StoredProposal.Refusal> refusal = Optional.ofNullable(stored.refusal());
        return new JointViews.JointProposalView(
                stored.digest().toHex(),
                standing.account().wallet().value(),
                presenter.address(draft.sender()),
                standing.account().name(),
                draft.nonce(),
                kind(draft),
                stored.state().code(),
                definitions == null ? null : operations.of(draft),
                operations.amount(Leg.ofCoins(blank.fee().mon())),
                blank instanceof CoinTransaction it && it.validUntil() != 0 ? it.validUntil() : null,
                blank instanceof AssetTransaction it && it.validUntilMillis() != 0 ? it.validUntilMillis() : null,
                policy(standing, draft.policy().policy(), Transaction::joint),
                draft.nextPolicy()
                        .map(next -> policy(standing, next, Transaction::nextSigners))
                        .orElse(null),
                standing.decline().draft().digest(standing.account().network()).toHex(),
                standing.decline().missingOf(draft.policy().policy()),
                standing.warnings().stream().map(ProposalStanding::code).toList(),
                standing.actions().stream().map(ProposalStanding::code).toList(),
                refusal.map(StoredProposal.Refusal::code).orElse(null),
                refusal.map(StoredProposal.Refusal::detail).orElse(null),
                end.map(StoredProposal.End::transaction)
                        .map(TransactionId::toHex)
                        .orElse(null),
                end.map(StoredProposal.End::block).map(FollowedBlock::height).orElse(null),
                stored.seenAtMillis(),
                end.map(StoredProposal.End::atMillis).orElse(null),
                HexFormat.of().formatHex(draft.toBytes()));
    }

    private static String kind(JointDraft draft) {
        if (draft.nextPolicy().isPresent()) {
            return "change";
        }
        return draft.blank().isCancellation() ? "cancellation" : "operations";
    }

    private static JointViews.JointPolicyView policy(
            ProposalStanding standing, JointPolicy policy, Function<Transaction, Optional<JointSignatures>> part) {
        StoredProposal stored = standing.proposal();
        JointAccount account = standing.account();
        List<SignerKey> recorded = Optional.ofNullable(stored.mined())
                .filter(_ -> stored.state() == ProposalState.CARRIED_OUT)
                .flatMap(part)
                .map(JointSignatures::signers)
                .orElse(List.of());
        return new JointViews.JointPolicyView(
                policy.required(),
                stored.proposal().missingOf(policy),
                policy.keys().stream()
                        .map(key -> new JointViews.JointSignerView(
                                key.toHex(),
                                account.names().get(key),
                                key.equals(account.ownKey()),
                                !stored.isDecline() && stored.isSignedBy(key),
                                standing.decline().signatures().containsKey(key),
                                recorded.contains(key)))
                        .toList());
    }
}
