package dev.rensa.node.joint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.fuzz.JointSamples;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Who keeps its proposals when strangers or a signer flood the pool. */
class ProposalPoolTest {

    private static final PublicKey TREASURY = account(0);

    /** More accounts than fit into the pool with one proposal each. */
    private static final int FLOOD = 7_000;

    private final StateOverlay state = new StateOverlay(StateKey::absent);
    private final ProposalPool pool = new ProposalPool(state, _ -> {});
    private int strangers;

    @Test
    void shouldKeepAndAdmitATreasuryAmongStrangersWithMoreCoinsInAll() {
        fund(TREASURY, 10_000);
        assertThat(add(TREASURY, 0, 0)).isEmpty();

        flood(1_000);

        assertThat(add(TREASURY, 1, 0)).isEmpty();
        flood(1_000);
        assertThat(pool.of(TREASURY)).hasSize(2);
        assertThat(pool.all().stream().mapToLong(Queued::bytes).sum())
                .isBetween(ProposalPool.MAX_BYTES - 2_000L, (long) ProposalPool.MAX_BYTES);
        assertThat(add(account(-1), 0, 0)).contains(RejectionReason.QUEUE_FULL);
    }

    @Test
    void shouldNotLetTheSameCoinsProtectManyAccounts() {
        fund(TREASURY, 10);
        add(TREASURY, 0, 0);

        for (int i = 1; i <= FLOOD; i++) {
            fund(account(i), 1_000);
            add(account(i), 0, 0);
            fund(account(i), 0);
            pool.rankAgain(account(i));
        }

        assertThat(pool.of(TREASURY)).hasSize(1);
    }

    @Test
    void shouldCountCoinsThatArriveAfterTheProposal() {
        add(TREASURY, 0, 0);
        fund(TREASURY, 10_000);

        flood(1_000);

        assertThat(pool.of(TREASURY)).hasSize(1);
    }

    @Test
    void shouldLeaveRoomForTheOtherSigners() {
        int nonce = 0;
        while (add(TREASURY, nonce, 0).isEmpty() && nonce < FLOOD) {
            nonce++;
        }

        assertThat(nonce).isBetween(2 * JointProposal.OPEN_NONCES, 100);
        assertThat(add(TREASURY, nonce, 0)).contains(RejectionReason.SENDER_LIMIT);
        assertThat(add(TREASURY, nonce, 1)).isEmpty();
    }

    @Test
    void shouldKeepAFollowedTreasuryWithoutCoinsUntilNobodyAsks() {
        pool.follow(TREASURY, 0);
        flood(1_000);
        IntStream.rangeClosed(1, FLOOD).forEach(stranger -> pool.follow(account(stranger), 1));

        assertThat(add(TREASURY, 0, 0)).isEmpty();
        flood(2_000);
        assertThat(pool.of(TREASURY)).hasSize(1);

        pool.forgetFollowers(ProposalPool.FOLLOWED_MILLIS);
        flood(3_000);
        assertThat(pool.of(TREASURY)).isEmpty();
    }

    @Test
    void shouldSendATreasurysProposalsBeforeABacklogWhoseCoinsHaveMovedOn() {
        List<PublicKey> sent = new ArrayList<>();
        ProposalOutbox outbox = new ProposalOutbox(linkTo(sent));
        for (int i = 1; i <= 1_000; i++) {
            fund(account(i), 1_000);
            add(account(i), 0, 0);
            fund(account(i), 0);
            pool.rankAgain(account(i));
        }
        fund(TREASURY, 10);
        add(TREASURY, 0, 0);
        pool.all().forEach(outbox::sendLater);

        outbox.tick();
        add(TREASURY, 1, 0);
        outbox.send(pool.of(TREASURY).getLast());

        assertThat(sent).startsWith(TREASURY).endsWith(TREASURY).hasSizeLessThan(30);
        pool.all().forEach(outbox::send);
        assertThat(sent).hasSizeLessThan(50);
    }

    /** Notes the account of each proposal that is sent. */
    private static PeerLink linkTo(List<PublicKey> sent) {
        return (PeerLink) Proxy.newProxyInstance(
                PeerLink.class.getClassLoader(),
                new Class<?>[] {PeerLink.class},
                (_, _, arguments) -> sent.add(((Message.SharedProposal) arguments[0])
                        .proposal()
                        .draft()
                        .sender()));
    }

    private void flood(long monEach) {
        for (int i = 0; i < FLOOD; i++) {
            PublicKey stranger = account(++strangers);
            fund(stranger, monEach);
            add(stranger, 0, 0);
        }
    }

    /** The pool verifies no signature. */
    private Optional<RejectionReason> add(PublicKey account, long nonce, int signer) {
        JointDraft draft =
                JointDraft.of(TransferBody.of(0, account, nonce, TREASURY, Amount.ofMon(1)), JointSamples.SECOND);
        JointProposal proposal =
                new JointProposal(draft, Map.of(draft.keys().get(signer), Signature.of(new byte[Signature.LENGTH])));
        return pool.add(proposal, draft.digest(BlockHash.ZERO), 0).map(Rejection::reason);
    }

    private void fund(PublicKey account, long mon) {
        state.put(new AccountState(account, Amount.ofMon(mon), 1));
    }

    private static PublicKey account(int number) {
        return PublicKey.of(ByteBuffer.allocate(PublicKey.LENGTH)
                .putInt(number)
                .put((byte) 1)
                .array());
    }
}
