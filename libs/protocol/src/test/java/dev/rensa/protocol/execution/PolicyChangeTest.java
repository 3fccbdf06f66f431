package dev.rensa.protocol.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.JointVectors;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.ReceiptText;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.ChangedPolicy;
import dev.rensa.protocol.state.PolicyKey;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.protocol.verdict.Rejection;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules R-J6 to R-J8. The bank, the café and the hotel have an account, and a market replaces the bank. */
class PolicyChangeTest {

    private static final BlockHash NETWORK = JointVectors.GENESIS.networkHash();
    private static final int NETWORK_ID = Genesis.networkId(NETWORK);
    private static final int BANK = 1;
    private static final int CAFE = 2;
    private static final int HOTEL = 3;
    private static final int MARKET = 4;
    private static final int THIEF = 5;
    private static final PolicyRevision FIRST = PolicyRevision.first(policy(2, BANK, CAFE, HOTEL));
    private static final PolicyRevision SECOND = FIRST.followedBy(policy(2, CAFE, HOTEL, MARKET));
    private static final PublicKey ACCOUNT = FIRST.policy().account();
    private static final String APPLIED = "";

    private final StateOverlay state = new StateOverlay(StateKey::absent);

    /** What a joint account can send. */
    enum Form {
        COINS,
        OPERATIONS,
        CHANGE
    }

    @BeforeEach
    void fund() {
        state.put(new AccountState(ACCOUNT, Amount.ofCoins(10), 0));
    }

    @ParameterizedTest
    @EnumSource
    void shouldLetOnlyTheNextSignersActFromTheChangeOn(Form form) {
        Transaction signedEarlier = signed(draft(form, ACCOUNT, 1, FIRST), BANK, CAFE, THIEF);

        assertThat(apply(change(0, FIRST, SECOND.policy()))).isEqualTo(APPLIED);

        assertThat(apply(signedEarlier)).isEqualTo("wrong-policy");
        assertThat(apply(signed(draft(form, ACCOUNT, 1, new PolicyRevision(1, FIRST.policy())), BANK, CAFE, THIEF)))
                .isEqualTo("wrong-policy");
        assertThat(apply(signed(draft(form, ACCOUNT, 1, SECOND), HOTEL, MARKET, THIEF)))
                .isEqualTo(APPLIED);
    }

    @ParameterizedTest
    @EnumSource
    void shouldReviveNoSignatureWhenAnEarlierPolicyReturns(Form form) {
        PolicyRevision third = new PolicyRevision(2, FIRST.policy());
        assertThat(apply(change(0, FIRST, SECOND.policy()))).isEqualTo(APPLIED);
        assertThat(apply(change(1, SECOND, FIRST.policy()))).isEqualTo(APPLIED);

        assertThat(apply(signed(draft(form, ACCOUNT, 2, FIRST), BANK, CAFE, THIEF)))
                .isEqualTo("wrong-policy");
        assertThat(apply(change(2, third, SECOND.policy()))).isEqualTo(APPLIED);
        assertThat(apply(signed(draft(form, ACCOUNT, 3, SECOND), CAFE, MARKET, THIEF)))
                .isEqualTo("wrong-policy");
        assertThat(state.changedPolicy(ACCOUNT)).contains(new PolicyRevision(3, SECOND.policy()));
    }

    @ParameterizedTest
    @EnumSource
    void shouldLetNoStrangerNameAnAccountAsItsSender(Form form) {
        PublicKey ordinary = key(BANK).publicKey();
        state.put(new AccountState(ordinary, Amount.ofCoins(10), 0));

        for (PublicKey victim : List.of(ordinary, ACCOUNT)) {
            Transaction theft = signed(draft(form, victim, 0, new PolicyRevision(1, policy(1, THIEF))), THIEF);

            assertThat(theft.isSignedFor(NETWORK)).isTrue();
            assertThat(apply(theft)).isEqualTo("wrong-policy");
        }
    }

    @Test
    void shouldKeepThePolicyIfTheChangeFails() {
        assertThat(apply(change(1, FIRST, SECOND.policy()))).isEqualTo("nonce-gap");
        assertThat(apply(change(0, FIRST, SECOND.policy()), RulesVersion.JOINT)).isEqualTo("unknown-version");

        assertThat(state.changedPolicy(ACCOUNT)).isEmpty();
    }

    @Test
    void shouldNeedEnoughSignersOfBothPolicies() {
        JointDraft draft = draft(Form.CHANGE, ACCOUNT, 0, FIRST);

        assertThat(proposal(draft, BANK, CAFE).toTransaction()).isEmpty();
        assertThat(proposal(draft, BANK, THIEF).toTransaction()).isEmpty();
        assertThat(proposal(draft, BANK, CAFE, THIEF).toTransaction()).isPresent();
        assertThatThrownBy(() -> proposal(draft, MARKET)).isInstanceOf(MalformedException.class);
    }

    /** So nobody without a key can change what was signed. */
    @ParameterizedTest
    @EnumSource
    void shouldAcceptNoOtherBit(Form form) {
        byte[] bytes =
                signed(draft(form, ACCOUNT, 1, SECOND), CAFE, MARKET, THIEF).toBytes();

        for (int bit = 0; bit < bytes.length * Byte.SIZE; bit++) {
            byte[] changed = bytes.clone();
            changed[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            assertThat(isValid(changed)).as("bit %d", bit).isFalse();
        }
        assertThat(isValid(bytes)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void shouldReadAndMeasureEachForm(Form form) {
        for (PolicyRevision policy : List.of(FIRST, SECOND)) {
            JointProposal proposal = proposal(draft(form, ACCOUNT, 1, policy), CAFE, HOTEL);
            Transaction signed = signed(proposal.draft(), CAFE, HOTEL, THIEF);
            byte[] bytes = signed.toBytes();

            assertThat(ByteReader.decodeAll(proposal.toBytes(), JointProposal::read))
                    .isEqualTo(proposal);
            assertThat(JointDraft.of(signed)).contains(proposal.draft());
            assertThat(proposal.draft().blank().size()).isEqualTo(bytes.length);
            assertThat(signed.isCancellation()).isEqualTo(form == Form.OPERATIONS);
            assertThat(Transaction.sizeAt(Arrays.copyOf(bytes, bytes.length + 9), 0))
                    .hasValue(bytes.length);
            for (int length = 0; length < bytes.length; length++) {
                assertThat(Transaction.sizeAt(Arrays.copyOf(bytes, length), 0)).isEmpty();
            }
        }
    }

    @Test
    void shouldReadItsEntriesAlsoInAnUndoRecord() {
        PolicyKey key = new PolicyKey(ACCOUNT);
        JointPolicy largest =
                policy(1, IntStream.rangeClosed(1, JointPolicy.MAX_KEYS).toArray());
        ChangedPolicy entry = new ChangedPolicy(key, FIRST.followedBy(largest));

        assertThat(entry.size()).isEqualTo(StateEntry.MAX_BYTES);
        assertThat(ByteReader.decodeAll(entry.toBytes(), StateEntry::read)).isEqualTo(entry);
        assertThat(ByteReader.decodeAll(key.absent().toBytes(), StateEntry::readPossiblyEmpty))
                .isEqualTo(key.absent());
    }

    @Test
    void shouldNameTheNextSignersInTheTextOfAReceipt() throws InvalidReceiptException {
        assertThat(new ReceiptText(JointVectors.receipt("second-change"), JointVectors.GENESIS).lines(true, 0))
                .anyMatch(line -> line.matches("\\s*new policy +from here on, 1 of 1 must sign"))
                .noneMatch(line -> line.contains("operations"));
    }

    private static boolean isValid(byte[] bytes) {
        try {
            return Transaction.decode(bytes).isSignedFor(NETWORK);
        } catch (MalformedException _) {
            return false;
        }
    }

    /** A change gives the account to the thief alone. */
    private static JointDraft draft(Form form, PublicKey sender, long nonce, PolicyRevision policy) {
        AssetBody empty = AssetBody.of(NETWORK_ID, sender, nonce, List.of());
        return switch (form) {
            case COINS ->
                JointDraft.of(
                        TransferBody.of(NETWORK_ID, sender, nonce, key(THIEF).publicKey(), Amount.ofCoins(1)), policy);
            case OPERATIONS -> JointDraft.of(empty, policy);
            case CHANGE -> JointDraft.ofChange(empty, policy, policy(1, THIEF));
        };
    }

    private static Transaction change(long nonce, PolicyRevision present, JointPolicy next) {
        return signed(
                JointDraft.ofChange(AssetBody.of(NETWORK_ID, ACCOUNT, nonce, List.of()), present, next), CAFE, HOTEL);
    }

    /** Those of the signers sign who are in the draft. */
    private static Transaction signed(JointDraft draft, int... signers) {
        int[] able = Arrays.stream(signers)
                .filter(signer -> draft.keys().contains(Ecdsa.keyOf(key(signer))))
                .toArray();
        return proposal(draft, able).toTransaction().orElseThrow();
    }

    private static JointProposal proposal(JointDraft draft, int... signers) {
        JointProposal proposal = JointProposal.unsigned(draft);
        for (int signer : signers) {
            proposal = proposal.signedBy(key(signer), NETWORK);
        }
        return proposal;
    }

    private String apply(Transaction transaction) {
        return apply(transaction, RulesVersion.POLICY_CHANGES);
    }

    private String apply(Transaction transaction, int rules) {
        return StateTransition.apply(transaction, new BlockContext(rules, 0, "EXC"), state)
                        instanceof ExecutionResult.Rejected(Rejection why)
                ? why.reason().code()
                : APPLIED;
    }

    private static JointPolicy policy(int required, int... signers) {
        return JointPolicy.of(
                required,
                Arrays.stream(signers).mapToObj(it -> Ecdsa.keyOf(key(it))).toList());
    }

    private static PrivateKey key(int number) {
        return PrivateKey.of(ByteBuffer.allocate(32).putInt(number).array());
    }
}
