package dev.rensa.client.joint;

import static dev.rensa.client.joint.Treasury.signed;
import static dev.rensa.client.joint.Treasury.signer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.JointException;
import dev.rensa.client.joint.OpenProposals.Standing;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.Operation;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.Transaction;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Signer 3 replaces signer 0, and members find each other's proposals in the queue. The protocol's rules judge. */
class SignerChangeTest {

    private static final JointPolicy NEXT = new JointPolicy(2, List.of(signer(1), signer(2), signer(3)));

    private final Treasury treasury = new Treasury();
    private final JointAccount account = treasury.account;
    private final RealLedger state = new RealLedger(GenesisDocument.parse(treasury.genesis));
    private final JointLedger ledger = JointLedger.over(state::answer);
    private final ProposalOrder order = ledger.propose(account);

    @BeforeEach
    void defineAnAsset() {
        state.put(new AccountState(Address.parse(account.address(), "ex").key(), Amount.ofCoins(10), 0));
        carryOut(signed(order.perform(Operation.define(NewAsset.of("TOWN", "Town points"))), 0, 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSpendUnderTheNextSignersWithTheSameAccountFile(boolean isAsset) {
        Proposal early = signed(spend(order.nonce(2), isAsset), 0, 1);
        carryOut(signed(order.changeSigners(NEXT), 0, 1, 3));

        Proposal later =
                Proposal.parse(account, signed(spend(order, isAsset), 3).toJson());

        assertThat(later.account().address()).isEqualTo(account.address());
        assertThat(later.account().toJson()).isEqualTo(account.toJson());
        assertThatThrownBy(() -> signed(later, 0)).isInstanceOf(JointException.class);
        assertThat(ledger.open(account).standingOf(early)).isEqualTo(Standing.OTHER_SIGNERS);
        assertThat(state.apply(decode(early))).contains("wrong-policy");
        carryOut(signed(later, 2));
        assertThat(ledger.open(account).standingOf(later)).isEqualTo(Standing.NONCE_USED);
    }

    @Test
    void shouldShowAChangeAndNeedBothPolicies() {
        Proposal change =
                Proposal.parse(account, signed(order.changeSigners(NEXT), 0, 1).toJson());

        assertThat(change.describe())
                .contains("  stays     " + signer(1), "  LEAVES    " + signer(0))
                .anyMatch(
                        line -> line.matches("  JOINS     key-.{8}=" + signer(3).key()))
                .anyMatch(line -> line.endsWith("0 more of the present signers, and 1 more of the next ones"));
        assertThatThrownBy(change::transaction).isInstanceOf(JointException.class);
        assertThat(change.isBodyOf(signed(change, 2).transaction())).isTrue();
        assertThat(change.isBodyOf(
                        signed(order.changeSigners(Treasury.POLICY), 0, 1).transaction()))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTakeTheNextFreeNonceAndNameWhatStandsInTheWay(boolean isAsset) {
        Proposal first = share(signed(spend(order, isAsset), 0));
        Proposal change = share(signed(order.changeSigners(NEXT), 1));
        Proposal third = spend(order, isAsset);

        OpenProposals open = ledger.open(account);

        assertThat(List.of(first.nonce(), change.nonce(), third.nonce())).containsExactly(1L, 2L, 3L);
        assertThat(open.proposals()).map(Proposal::signed).containsExactly(List.of(signer(0)), List.of(signer(1)));
        assertThat(open.proposals().get(0).toJson()).isEqualTo(first.toJson());
        assertThat(open.standingOf(first)).isEqualTo(Standing.OPEN);
        assertThat(open.standingOf(order.cancel(first))).isEqualTo(Standing.RIVAL);
        assertThat(open.standingOf(third)).isEqualTo(Standing.BEHIND_CHANGE);
    }

    @Test
    void shouldProposeAChangeAlthoughOneSignerHasTakenEveryNonce() {
        for (int i = 0; i < 32; i++) {
            share(signed(spend(order, false), 0));
        }

        assertThat(order.changeSigners(NEXT).nonce()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"7, LATE", "8, OPEN"})
    void shouldKnowTheLastHeightOfAnotherClientsPayment(long lastHeight, Standing expected) {
        String unsigned = account.signedPartOf(
                order.pay(Coins.of(1), account.address(), "").toQueueEntry().text("draft"));
        String limited =
                unsigned.substring(0, unsigned.length() - 20) + HexFormat.of().toHexDigits(lastHeight) + "0000";

        assertThat(ledger.open(account).standingOf(new Proposal(account, limited, List.of())))
                .isEqualTo(expected);
    }

    @Test
    void shouldNotShowASignatureThatTheNodeHasForged() {
        JsonObject other = signed(spend(order, true), 0).toQueueEntry();
        state.queue.add(other.with("draft", spend(order, false).toQueueEntry().text("draft")));

        OpenProposals open = ledger.open(account);

        assertThat(open.proposals()).isEmpty();
        assertThat(open.unreadableNonces()).containsExactly(1L);
    }

    @Test
    void shouldRefuseAChangeBeforeRules5() {
        assertThatThrownBy(() -> treasury.propose().changeSigners(NEXT))
                .isInstanceOfSatisfying(
                        JointException.class, e -> assertThat(e.code()).isEqualTo("needs-rules"));
    }

    private Proposal spend(ProposalOrder from, boolean isAsset) {
        return isAsset
                ? from.perform(Operation.issueForever(Quantity.of(5, "TOWN"), account.address()))
                : from.pay(Coins.of(1), account.address(), "rent");
    }

    private Proposal share(Proposal proposal) {
        JsonObject entry = proposal.toQueueEntry();
        JointDraft draft = ByteReader.decodeAll(HexFormat.of().parseHex(entry.text("draft")), JointDraft::read);
        assertThat(draft.digest(treasury.network).toBytes()).isEqualTo(proposal.digest());
        state.queue.add(entry);
        return proposal;
    }

    private void carryOut(Proposal proposal) {
        Transaction transaction = decode(proposal);
        assertThat(transaction.isSignedFor(treasury.network)).isTrue();
        assertThat(state.apply(transaction)).isEmpty();
    }

    private static Transaction decode(Proposal proposal) {
        return Transaction.decode(HexFormat.of().parseHex(proposal.transaction()));
    }
}
