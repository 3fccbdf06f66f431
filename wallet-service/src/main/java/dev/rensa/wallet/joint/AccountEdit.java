package dev.rensa.wallet.joint;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.joint.StoredProposal.End;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.ProposalNotice;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One atomic change of a joint account's proposals, with its events. For example, a block has a payment with nonce 4:
 *
 * <ol>
 *   <li>{@link #carryOut} ends the proposal with that draft, and stores it first if the wallet never saw it.
 *   <li>{@link #judge} ends its rivals as lost. After a change of the signers it also ends all later proposals.
 *   <li>{@link AccountEditor} stores the events of these steps, and commits.
 * </ol>
 *
 * It exists only while its thread holds the account's lock.
 */
final class AccountEdit {

    /** One signer can bring in a proposal and a rival for each open nonce, and cannot displace those of others. */
    private static final int MAX_OPEN_PER_SIGNER = 2 * JointProposal.OPEN_NONCES;

    /** As many as the largest policy can bring in. A node that makes up signers cannot add more. */
    private static final int MAX_OPEN = (JointPolicy.MAX_KEYS + 1) * MAX_OPEN_PER_SIGNER;

    private final JointAccountStore accounts;
    private final ProposalStore proposals;
    private final Network network;
    private final long nowMillis;
    private final List<ProposalNotice.Step> steps = new ArrayList<>();
    private JointAccount account;

    AccountEdit(
            JointAccount account,
            JointAccountStore accounts,
            ProposalStore proposals,
            Network network,
            long nowMillis) {
        this.account = account;
        this.accounts = accounts;
        this.proposals = proposals;
        this.network = network;
        this.nowMillis = nowMillis;
    }

    JointAccount account() {
        return account;
    }

    List<ProposalNotice.Step> steps() {
        return steps;
    }

    /** Whether the wallet stores a further proposal beside the open ones. A decline needs no signer's share. */
    static boolean hasRoom(JointProposal offered, List<StoredProposal> open, Network network) {
        if (open.size() >= MAX_OPEN) {
            return false;
        }
        return offered.draft().equals(Drafts.declining(offered.draft(), network))
                || offered.signersOf(offered.draft().policy().policy()).stream()
                        .anyMatch(key -> open.stream()
                                        .filter(each -> !each.isDecline() && each.isSignedBy(key))
                                        .count()
                                < MAX_OPEN_PER_SIGNER);
    }

    /** Stores a proposal, or its new signatures. The caller has verified them. */
    StoredProposal merge(JointProposal offered) {
        StoredProposal known =
                proposals.find(account, offered.draft().digest(network.hash())).orElse(null);
        boolean isNew = known == null || known.state() == ProposalState.DISCARDED;
        StoredProposal before = known == null ? fresh(offered.draft(), nowMillis) : isNew ? known.reopened() : known;
        List<SignerKey> signers = offered.without(before.proposal()).signers();
        if (before.state() != ProposalState.OPEN || (!isNew && signers.isEmpty())) {
            return before;
        }
        StoredProposal after = before.with(offered.signatures());
        proposals.save(after);
        if (after.isDecline()) {
            List<StoredProposal> declined = proposals.declinedBy(after);
            for (StoredProposal each : declined.isEmpty() ? List.of(after) : declined) {
                signers.forEach(signer -> announce(NoticeType.PROPOSAL_DECLINED, each, signer));
            }
        } else {
            if (isNew) {
                announce(NoticeType.PROPOSAL_PROPOSED, after, null);
            }
            signers.forEach(signer -> announce(NoticeType.PROPOSAL_SIGNED, after, signer));
        }
        return after;
    }

    StoredProposal discard(StoredProposal local) {
        StoredProposal discarded = end(local, new End(ProposalState.DISCARDED, nowMillis, null, null));
        proposals.trim(account);
        return discarded;
    }

    /**
     * Records a transaction of the account in a final block.
     *
     * @param isOlder whether the block is below those that were read. What happened before the member added the
     *     account has no event, unless the wallet knew the proposal
     */
    void carryOut(Transaction transaction, Block block, boolean isOlder) {
        JointDraft draft = JointDraft.of(transaction).orElseThrow();
        Optional<StoredProposal> known = proposals.find(account, draft.digest(network.hash()));
        if (known.filter(it -> it.state() == ProposalState.CARRIED_OUT).isPresent()) {
            return;
        }
        long blockMillis = block.header().timestampMillis();
        boolean isHistory = isOlder && known.isEmpty() && blockMillis < account.createdAtMillis();
        StoredProposal mined = known.orElseGet(() -> fresh(draft, blockMillis))
                .with(signaturesOf(transaction))
                .minedAs(transaction);
        End end = new End(
                ProposalState.CARRIED_OUT,
                isHistory ? blockMillis : nowMillis,
                transaction.id(),
                new FollowedBlock(block.height(), block.hash()));
        if (isHistory) {
            proposals.save(mined.ended(end));
        } else {
            end(mined, end);
        }
    }

    /** Takes back a transaction that the ledger has lost. {@link #judge} then takes back what it had ended. */
    void takeBack(StoredProposal carriedOut) {
        reopen(carriedOut);
    }

    void cover(JointAccount.Coverage coverage) {
        accounts.save(account, coverage);
        account = accounts.find(account.id()).orElseThrow();
    }

    /**
     * Derives the states of undecided proposals from the account's transactions.
     *
     * @param againFromNonce ended proposals from this nonce on are judged again
     */
    void judge(long againFromNonce) {
        AccountPosition position = AccountPosition.of(account, proposals);
        for (StoredProposal each : proposals.undecidedOrFrom(account, againFromNonce)) {
            Optional<End> end = endOf(each, position);
            if (end.map(End::state).orElse(ProposalState.OPEN) != each.state()) {
                end.ifPresentOrElse(how -> end(each, how), () -> reopen(each));
            }
        }
        proposals.trim(account);
    }

    private Optional<End> endOf(StoredProposal proposal, AccountPosition position) {
        StoredProposal last =
                proposals.carriedOutUpTo(account, proposal.nonce()).orElse(null);
        PolicyRevision signed = proposal.draft().policy();
        if (last != null) {
            boolean hasNonce = last.nonce() == proposal.nonce();
            PolicyRevision then = hasNonce ? last.draft().policy() : last.policyAfter();
            if (then.number() >= signed.number() && !then.equals(signed)) {
                return endedBy(last, ProposalState.SIGNERS_CHANGED);
            }
            if (hasNonce) {
                return endedBy(
                        last, last.draft().blank().isCancellation() ? ProposalState.CANCELLED : ProposalState.LOST);
            }
        }
        boolean isDead = proposal.nonce() < position.nextNonce()
                || signed.number() < position.policy().number();
        // It stays unknown while the wallet searches again.
        return isDead && (account.coverage().lacksOlder() || proposal.state() == ProposalState.UNKNOWN)
                ? Optional.of(new End(ProposalState.UNKNOWN, nowMillis, null, null))
                : Optional.empty();
    }

    private Optional<End> endedBy(StoredProposal winner, ProposalState state) {
        End won = Objects.requireNonNull(winner.end());
        return Optional.of(new End(state, nowMillis, won.transaction(), won.block()));
    }

    private StoredProposal end(StoredProposal proposal, End end) {
        StoredProposal ended = proposal.ended(end);
        proposals.save(ended);
        announceIfShown(NoticeType.PROPOSAL_ENDED, ended);
        return ended;
    }

    private void reopen(StoredProposal proposal) {
        StoredProposal open = proposal.reopened();
        proposals.save(open);
        announceIfShown(NoticeType.PROPOSAL_REOPENED, open);
    }

    private StoredProposal fresh(JointDraft draft, long seenAtMillis) {
        return new StoredProposal(
                account.id(),
                draft.digest(network.hash()),
                JointProposal.unsigned(draft),
                draft.equals(Drafts.declining(draft, network)),
                seenAtMillis,
                0,
                null,
                null,
                null);
    }

    private static Map<SignerKey, Signature> signaturesOf(Transaction transaction) {
        Map<SignerKey, Signature> all = new HashMap<>();
        Stream.concat(transaction.joint().stream(), transaction.nextSigners().stream())
                .forEach(part -> IntStream.range(0, part.signatures().size())
                        .forEach(at -> all.put(
                                part.signers().get(at), part.signatures().get(at))));
        return all;
    }

    private void announceIfShown(NoticeType type, StoredProposal proposal) {
        if (!proposal.isDecline() || proposals.declinedBy(proposal).isEmpty()) {
            announce(type, proposal, null);
        }
    }

    /** The id follows from the step, so a database that went back gives it the same one again. */
    private void announce(NoticeType type, StoredProposal proposal, @Nullable SignerKey signer) {
        String step = String.join(
                "\n",
                account.id(),
                proposal.digest().toHex(),
                Integer.toString(proposal.reopenings()),
                proposal.state().code(),
                Objects.toString(signer, ""));
        String name = HexFormat.of().formatHex(Sha256.hash(step.getBytes(StandardCharsets.UTF_8)), 0, 16);
        End end = proposal.end();
        steps.add(new ProposalNotice.Step(
                type,
                nowMillis,
                name + "-" + type.code().replace('.', '-'),
                account.wallet(),
                account.network(),
                account.key(),
                proposal.digest(),
                proposal.nonce(),
                proposal.state().code(),
                signer,
                end == null ? null : end.transaction()));
    }
}
