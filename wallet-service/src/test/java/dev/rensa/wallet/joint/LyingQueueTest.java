package dev.rensa.wallet.joint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.api.joint.ProposalView;
import dev.rensa.protocol.api.joint.ProposalsView;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.wallet.fixture.JointMember;
import dev.rensa.wallet.joint.ProposalStanding.Warning;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A node can hide proposals, but it can neither invent one nor end one. */
class LyingQueueTest extends Consortium {

    private static final PrivateKey STRANGER = JointMember.key(7);
    private static final JointPolicy STRANGERS = JointPolicy.of(1, List.of(Ecdsa.keyOf(STRANGER)));

    @Test
    void shouldStoreOnlyWhatAPresentSignerHasSigned() {
        Hash real = bank.propose(pay(Money.COINS, 1));
        JointProposal signed = chain.queue().all().getFirst();
        Signature ofBank = signed.signatures().get(bank.key());
        PolicyRevision first = PolicyRevision.first(policy);
        List<ProposalView> lies = new ArrayList<>(Stream.of(
                        new JointProposal(theft(policy.account(), first), Map.of(bank.key(), ofBank)),
                        JointProposal.unsigned(theft(policy.account(), first)),
                        signed.with(Map.of(hotel.key(), ofBank)),
                        byStranger(theft(policy.account(), first.followedBy(STRANGERS))),
                        byStranger(theft(STRANGERS.account(), PolicyRevision.first(STRANGERS))),
                        byStranger(JointDraft.ofChange(
                                AssetBody.of(networkId(), policy.account(), 0, List.of()), first, STRANGERS)),
                        signed)
                .map(ProposalView::of)
                .toList());
        lies.addFirst(new ProposalView("03ff", List.of()));
        lies.addFirst(null);
        chain.queue().setLie(view -> new ProposalsView(view.height(), view.balance(), 0, null, lies));

        cafe.look();

        assertThat(cafe.listed()).containsExactly(real);
        assertThat(cafe.standing(real).proposal().proposal().signers()).containsExactly(bank.key());
    }

    @Test
    void shouldEndNothingAndKeepTheSignersOnANodesWord() {
        Hash rent = bank.propose(pay(Money.COINS, 1));
        var changed = ProposalsView.ChangedPolicyView.of(new PolicyRevision(1, STRANGERS));
        chain.queue().setLie(view -> new ProposalsView(view.height(), view.balance(), 5, changed, List.of()));

        mine(bank);

        assertThat(bank.state(rent)).isEqualTo(ProposalState.OPEN);
        assertThat(bank.standing(rent).warnings()).containsExactly(Warning.NONCE_USED);
        assertThat(bank.position().policy()).isEqualTo(PolicyRevision.first(policy));
        chain.queue().setLie(view -> view);
        bank.look();
        assertThat(bank.standing(rent).warnings()).isEmpty();
    }

    @Test
    void shouldBelieveNoOtherSignersOfAnUnusedAccount() {
        var changed = ProposalsView.ChangedPolicyView.of(new PolicyRevision(1, STRANGERS));
        chain.queue().setLie(view -> new ProposalsView(view.height(), view.balance(), 0, changed, List.of()));

        assertThatThrownBy(bank::look).hasMessageContaining("proposals has failed");

        assertThat(bank.position().policy()).isEqualTo(PolicyRevision.first(policy));
    }

    @Test
    void shouldWarnOfAFeeThatEmptiesTheAccount() throws IOException {
        JointMember inn = member("inn");
        JointPolicy mixed = JointPolicy.of(2, List.of(inn.key(), Ecdsa.keyOf(STRANGER)));
        inn.add(mixed.account(), mixed);
        JointDraft draft = JointDraft.of(
                AssetBody.of(networkId(), mixed.account(), 0, List.of()).withFee(Amount.ofCoins(99)),
                PolicyRevision.first(mixed));
        chain.queue().put(byStranger(draft));

        inn.look();

        assertThat(inn.standing(draft.digest(chain.network())).warnings()).contains(Warning.HIGH_FEE);
    }

    @Test
    void shouldRefuseToSignWhatItCannotShow() throws IOException {
        JointMember inn = member("inn");
        JointPolicy mixed = JointPolicy.of(2, List.of(inn.key(), Ecdsa.keyOf(STRANGER)));
        inn.add(mixed.account(), mixed);
        var unknown = new AssetOperation.Send(AssetId.fromHex("55".repeat(32)), SUPPLIER, Day.NEVER, 1, "");
        JointDraft draft = JointDraft.of(
                AssetBody.of(networkId(), mixed.account(), 0, List.of(unknown)), PolicyRevision.first(mixed));
        chain.queue().put(byStranger(draft));

        inn.look();

        Hash digest = draft.digest(chain.network());
        assertThat(inn.standing(digest).warnings()).containsExactly(Warning.UNREADABLE, Warning.LACKS_ASSETS);
        assertRefused("not-signable", () -> inn.sign(digest));
        inn.decline(digest);
    }

    @Test
    void shouldLimitWhatOneSignerBringsIn() throws IOException {
        JointMember inn = member("inn");
        JointPolicy mixed = JointPolicy.of(2, List.of(inn.key(), Ecdsa.keyOf(STRANGER)));
        inn.add(mixed.account(), mixed);
        for (int mon = 1; mon <= 70; mon++) {
            TransferBody body = TransferBody.of(networkId(), mixed.account(), 0, SUPPLIER, Amount.ofMon(mon));
            chain.queue().put(byStranger(JointDraft.of(body, PolicyRevision.first(mixed))));
        }

        inn.look();

        assertThat(inn.listed()).hasSize(64);
    }

    private JointDraft theft(PublicKey account, PolicyRevision under) {
        return JointDraft.of(TransferBody.of(networkId(), account, 0, STRANGER.publicKey(), Amount.ofCoins(9)), under);
    }

    private JointProposal byStranger(JointDraft draft) {
        return JointProposal.unsigned(draft).signedBy(STRANGER, chain.network());
    }
}
