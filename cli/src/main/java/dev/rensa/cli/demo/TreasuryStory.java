package dev.rensa.cli.demo;

import static dev.rensa.cli.demo.StoryPrinter.check;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.error.JointException;
import dev.rensa.client.joint.JointAccount;
import dev.rensa.client.joint.JointLedger;
import dev.rensa.client.joint.JointPolicy;
import dev.rensa.client.joint.Proposal;
import dev.rensa.client.joint.Signer;
import dev.rensa.client.joint.Submission;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.joint.Ecdsa;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A joint account of three signers, and a payment that one of them cannot make and two can. */
final class TreasuryStory {

    private static final Coins AMOUNT = Coins.of("0.25");

    private final DemoStage stage;
    private final StoryPrinter printer;
    private final JointLedger ledger;

    /** New in each run. The account is empty afterwards. */
    private final Map<String, PrivateKey> keys = new LinkedHashMap<>();

    /** Made by the first step, for the later ones. */
    private @Nullable Proposal proposal;

    TreasuryStory(DemoStage stage) {
        this.stage = stage;
        this.printer = stage.printer();
        this.ledger = stage.first().jointLedger();
    }

    List<Step> steps() {
        return List.of(
                new Step("Bank, café and hotel share a treasury that needs two of them", this::propose),
                new Step("The bank alone cannot pay from it", this::tryAlone),
                new Step("Bank and hotel together can, and only once", this::payTogether));
    }

    private void propose() {
        SecureRandom random = new SecureRandom();
        for (String name : List.of("bank", "cafe", "hotel")) {
            byte[] secret = new byte[PrivateKey.LENGTH];
            random.nextBytes(secret);
            keys.put(name, PrivateKey.of(secret));
        }
        JointAccount treasury = ledger.create(new JointPolicy(
                2,
                keys.entrySet().stream()
                        .map(key -> new Signer(
                                key.getKey(), Ecdsa.keyOf(key.getValue()).toHex()))
                        .toList()));
        Coins funds = AMOUNT.plus(Coins.ofMon(stage.first().genesis().minimumFee()));
        stage.a().pay(funds, treasury.address()).send();
        printer.await(
                DemoStage.STEP_LIMIT,
                () -> stage.first().account(treasury.address()).balance() == funds.mon(),
                () -> "The treasury has not got its coins");
        printer.say("A has paid %s coins into it. Somebody proposes to pay them back:", funds);
        Proposal made = ledger.propose(treasury).pay(AMOUNT, stage.a().address(), "the demo's treasury");
        made.describe().forEach(line -> printer.say("  %s", line));
        proposal = made;
    }

    private void tryAlone() {
        try {
            var _ = ledger.submit(signedBy("bank"), DemoStage.STEP_LIMIT);
        } catch (JointException refusal) {
            check(refusal.code().equals("too-few-signatures"), "%s", String.valueOf(refusal.getMessage()));
            printer.say("%s", String.valueOf(refusal.getMessage()));
            return;
        }
        throw new StoryBrokenException("One signature was enough");
    }

    private void payTogether() {
        Submission paid = ledger.submit(signedBy("bank", "hotel"), DemoStage.STEP_LIMIT);
        check(paid.outcome() == Submission.Outcome.FINAL, "The payment is %s", paid.outcome());
        printer.say("Transaction %s is final.", paid.proof().orElseThrow().transactionId());
        Submission again = ledger.submit(signedBy("cafe", "hotel"), DemoStage.STEP_LIMIT);
        check(again.outcome() == Submission.Outcome.REPEATED, "The repetition is %s", again.outcome());
        printer.say("Café and hotel submit the same proposal, and nothing is paid again.");
    }

    private Proposal signedBy(String... names) {
        Proposal signed = Objects.requireNonNull(proposal);
        for (String name : names) {
            signed = signed.withSignature(Ecdsa.sign(Objects.requireNonNull(keys.get(name)), signed.digest())
                    .toBytes());
        }
        return signed;
    }
}
