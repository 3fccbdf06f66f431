package dev.rensa.cli.demo;

import static dev.rensa.cli.demo.StoryPrinter.check;
import static dev.rensa.cli.demo.StoryPrinter.inSeconds;

import dev.rensa.cli.rest.NodeClient;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.Payment;
import dev.rensa.protocol.api.FinalityView;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.money.Amount;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A payment that is final within seconds, the death of a validator, and its return: the demo of a quorum network. */
final class FinalityStory {
    private static final Amount TWO_COINS = Amount.ofCoins(2);
    private static final Amount COIN = Amount.ofCoins(1);
    private static final Amount HALF_A_COIN = Amount.ofCoins("0.5");

    private final DemoStage stage;
    private final StoryPrinter printer;

    /** Filled by the first steps, for the later ones. */
    private String transaction = "";

    /** What B has left from earlier runs. */
    private Amount savings = Amount.ZERO;

    FinalityStory(DemoStage stage) {
        this.stage = stage;
        this.printer = stage.printer();
    }

    List<Step> steps() {
        return List.of(
                new Step("The nodes are one network", stage::meet),
                new Step("A gets two coins from the faucet", this::fund),
                new Step(
                        "A pays one coin to B, and nothing can undo it",
                        () -> payAndWait(stage.a(), stage.b(), COIN, stage.nodes())),
                new Step("The validators signed for it", this::showVotes),
                new Step("One node is killed without warning", stage::killVictim),
                new Step("The others go on: B gives half a coin back", this::payHalfACoinBack),
                new Step(
                        "The killed node returns and catches up",
                        () -> stage.bringVictimBack(stage.b(), savings.plus(HALF_A_COIN))));
    }

    private void fund() {
        savings = DemoStage.balance(stage.first(), stage.b());
        Amount funded = DemoStage.balance(stage.first(), stage.a()).plus(TWO_COINS);
        stage.wallet().faucet(Coins.ofMon(TWO_COINS.mon()), stage.a().address()).send();
        Duration taken = printer.await(
                DemoStage.STEP_LIMIT,
                () -> stage.nodes().stream()
                        .allMatch(node -> DemoStage.balance(node, stage.a()).equals(funded)),
                () -> "The coins are not on every node");
        printer.say("Every node says after %s: A has %s", inSeconds(taken), DemoStage.coins(funded));
    }

    private void payAndWait(RensaWallet from, RensaWallet to, Amount amount, List<NodeClient> among) {
        transaction = stage.pay(from, to, amount, Amount.ZERO);
        Duration taken = printer.await(
                DemoStage.STEP_LIMIT,
                () -> among.stream().allMatch(this::isFinal),
                () -> "The payment did not become final on every node");
        printer.say("Transaction %s", transaction);
        printer.say("is final on %s, %s after the wallet had submitted it.", DemoStage.names(among), inSeconds(taken));
        awaitFinalInTheWallet(from);
    }

    private void awaitFinalInTheWallet(RensaWallet from) {
        printer.await(
                DemoStage.STEP_LIMIT,
                () -> from.sent(Where.coins()).items().stream()
                        .filter(payment -> payment.transactionId().equals(Optional.of(transaction)))
                        .anyMatch(Payment::isFinal),
                () -> "The wallet does not say that the payment is final");
        printer.say("The wallet says so, too.");
    }

    private boolean isFinal(NodeClient node) {
        return node.transaction(transaction).filter(TransactionView::isFinal).isPresent();
    }

    private void showVotes() {
        NodeClient node = stage.first();
        Optional<String> block = node.transaction(transaction).map(TransactionView::block);
        check(block.isPresent(), "%s does not name the block of the payment", node);
        @Nullable
        FinalityView finality = node.block(block.get())
                .orElseThrow(() -> new StoryBrokenException(node + " lost a block"))
                .finality();
        if (finality == null) {
            throw new StoryBrokenException(node + " does not tell how the block became final");
        }
        printer.say("Validator %s… proposed the block.", finality.proposer().substring(0, 12));
        finality.voters()
                .forEach(voter -> printer.say("Validator %s… signed that it is final.", voter.substring(0, 12)));
        printer.say("A receipt proves it to anybody: %s/transactions/%s/receipt", node.base(), transaction);
    }

    private void payHalfACoinBack() {
        payAndWait(stage.b(), stage.a(), HALF_A_COIN, stage.survivors());
        for (NodeClient node : stage.survivors()) {
            stage.checkBalance(node, stage.b(), savings.plus(HALF_A_COIN));
        }
        printer.say("%s say: B has %s", DemoStage.names(stage.survivors()), DemoStage.coins(savings.plus(HALF_A_COIN)));
    }
}
