package dev.rensa.network.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.JointException;
import dev.rensa.client.joint.JointAccount;
import dev.rensa.client.joint.JointLedger;
import dev.rensa.client.joint.JointPolicy;
import dev.rensa.client.joint.Proposal;
import dev.rensa.client.joint.ProposalOrder;
import dev.rensa.client.joint.Signer;
import dev.rensa.client.joint.Submission.Outcome;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.NewHold;
import dev.rensa.client.request.Operation;
import dev.rensa.client.request.Where;
import dev.rensa.fixture.Patience;
import dev.rensa.junit.RensaNetwork;
import dev.rensa.junit.RensaTest;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.joint.Ecdsa;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The library's ceremony against a real node. */
@ExtendWith(LibraryIT.ThisCheckout.class)
@RensaTest
class JointLedgerIT {

    private static final List<PrivateKey> KEYS = IntStream.range(0, 3)
            .mapToObj(i -> PrivateKey.of(Sha256.hash(new byte[] {(byte) i})))
            .toList();

    private final RensaNetwork network = RensaNetwork.shared();

    @Test
    void shouldPayOnceWithAnyTwoSignersAndRecoverAnAssetAsItsGuardian(RensaWallet cafe) {
        try (JointLedger ledger = JointLedger.at(network.nodeUrl().toString())) {
            JointAccount treasury = ledger.create(new JointPolicy(
                    2,
                    IntStream.range(0, 3)
                            .mapToObj(i ->
                                    new Signer("s" + i, Ecdsa.keyOf(KEYS.get(i)).toHex()))
                            .toList()));
            cafe.pay(Coins.of(3), treasury.address()).sendAndWait();
            payOnce(ledger, ledger.propose(treasury));
            recover(ledger, treasury, cafe);
        }
    }

    @Test
    void shouldPlaceTakeAndReleaseHolds(RensaWallet cafe) {
        try (JointLedger ledger = JointLedger.at(network.nodeUrl().toString())) {
            JointAccount treasury = ledger.create(new JointPolicy(
                    1, List.of(new Signer("s0", Ecdsa.keyOf(KEYS.get(0)).toHex()))));
            ProposalOrder order = ledger.propose(treasury);
            String symbol = network.newSymbol("MILE");
            LocalDate lastDay =
                    LocalDate.ofInstant(network.now(), ZoneOffset.UTC).plusYears(1);
            cafe.perform(
                            Operation.define(NewAsset.of(symbol, "Miles")),
                            Operation.issue(Quantity.of(500, symbol), cafe.address(), lastDay))
                    .sendAndWait();

            String deposit = place(cafe, NewHold.of(Coins.of(5), treasury.address()));
            assertThat(codeOf(() -> order.take(deposit, Coins.of(6)))).isEqualTo("more-than-held");
            assertThat(carryOut(ledger, order.take(deposit, Coins.of(4))))
                    .containsSubsequence(
                            "TAKE        4 RNS", "  from      " + cafe.address(), "  hold id   " + deposit);

            Quantity miles = Quantity.of(500, symbol);
            String offer = place(cafe, NewHold.of(miles, treasury.address()).price(Coins.of(2)));
            assertThat(codeOf(() -> order.take(offer, miles))).isEqualTo("hold-has-price");
            assertThat(carryOut(ledger, order.accept(offer)))
                    .containsSubsequence("PAY         2 RNS", "TAKE        " + miles, "  last day  " + lastDay);

            NewHold resale =
                    NewHold.of(Quantity.of(200, symbol), cafe.address()).price(Coins.of(1));
            assertThat(carryOut(ledger, order.hold(resale.lasting(Duration.ofDays(1)), "resale")))
                    .containsSubsequence(
                            "OFFER       200 " + symbol,
                            "  to        " + cafe.address(),
                            "  for       1 RNS",
                            "  memo      \"resale\"");
            String own = cafe.holds().incoming(Where.any()).items().getFirst().id();
            assertThat(codeOf(() -> order.release(own))).isEqualTo("hold-not-late");
            cafe.holds().accept(own).sendAndWait();

            String unwanted = place(cafe, NewHold.of(Coins.of(7), treasury.address()));
            assertThat(carryOut(ledger, order.release(unwanted))).contains("RELEASE     7 RNS");

            assertThat(cafe.balance(symbol)).isEqualTo(Quantity.of(200, symbol));
            // The café has paid 1 for its asset, 4 of its deposit and the price of 1, and has got the price of 2.
            assertThat(cafe.coins()).isEqualTo(Coins.of(996));
        }
    }

    private static String place(RensaWallet payer, NewHold hold) {
        return payer.holds()
                .place(hold.lasting(Duration.ofDays(1)))
                .sendAndWait()
                .hold()
                .orElseThrow()
                .id();
    }

    /** Returns what the signer has seen. */
    private static List<String> carryOut(JointLedger ledger, Proposal proposal) {
        assertThat(submit(ledger, proposal, 0)).isEqualTo(Outcome.FINAL);
        return proposal.describe();
    }

    private static String codeOf(Supplier<Proposal> proposing) {
        return catchThrowableOfType(JointException.class, proposing::get).code();
    }

    private void payOnce(JointLedger ledger, ProposalOrder order) {
        RensaWallet payee = network.newWallet("payee");
        Proposal first = order.pay(Coins.of(1), payee.address(), "first");
        Proposal rival = order.pay(Coins.of(1), payee.address(), "rival");
        Proposal second = order.nonce(1).pay(Coins.of("0.5"), payee.address(), "second");
        Proposal third = order.nonce(2).pay(Coins.of("0.25"), payee.address(), "third");

        assertThat(submit(ledger, second, 0, 1)).isEqualTo(Outcome.QUEUED);
        assertThat(submit(ledger, second, 1, 2)).isEqualTo(Outcome.QUEUED);
        assertThat(submit(ledger, third, 0, 1)).isEqualTo(Outcome.QUEUED);
        assertThat(submit(ledger, order.cancel(third), 0, 2)).isEqualTo(Outcome.QUEUED);
        assertThat(submit(ledger, first, 0, 2)).isEqualTo(Outcome.FINAL);

        assertThat(submit(ledger, first, 0, 2)).isEqualTo(Outcome.REPEATED);
        assertThat(submit(ledger, first, 1, 2)).isEqualTo(Outcome.REPEATED);
        assertThat(submit(ledger, rival, 0, 1)).isEqualTo(Outcome.NONCE_TAKEN);
        assertThat(submit(ledger, second, 0, 2)).isEqualTo(Outcome.REPEATED);
        assertThat(submit(ledger, third, 0, 1)).isEqualTo(Outcome.CANCELLED);
        Patience.until("the payee has both payments once", () -> payee.coins().equals(Coins.of("1.5")));
    }

    private void recover(JointLedger ledger, JointAccount treasury, RensaWallet cafe) {
        String points = network.newSymbol("POINT");
        RensaWallet heir = network.newWallet("heir");
        cafe.perform(
                        Operation.define(NewAsset.of(points, "Points").controllable()),
                        Operation.appoint(points, treasury.address()),
                        Operation.issue(Quantity.of(500, points), cafe.address()))
                .sendAndWait();
        Operation reclaim = Operation.reclaimAll(points, cafe.address(), heir.address());
        ProposalOrder order = ledger.propose(treasury);
        assertThat(catchThrowableOfType(JointException.class, () -> order.perform(reclaim))
                        .code())
                .isEqualTo("not-issuer");

        Proposal recovery = order.perform(Operation.handOver(points, treasury.address()), reclaim);

        assertThat(catchThrowableOfType(JointException.class, () -> submit(ledger, recovery, 1))
                        .code())
                .isEqualTo("too-few-signatures");
        assertThat(submit(ledger, recovery, 1, 2)).isEqualTo(Outcome.FINAL);
        Patience.until("the heir has the points", () -> heir.balance(points).equals(Quantity.of(500, points)));
    }

    private static Outcome submit(JointLedger ledger, Proposal proposal, int... signers) {
        Proposal signed = proposal;
        for (int index : signers) {
            signed = signed.withSignature(
                    Ecdsa.sign(KEYS.get(index), signed.digest()).toBytes());
        }
        return ledger.submit(signed, Patience.BOUND).outcome();
    }
}
