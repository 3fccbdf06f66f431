package dev.rensa.cli.demo;

import static dev.rensa.cli.demo.StoryPrinter.check;
import static dev.rensa.cli.demo.StoryPrinter.inSeconds;

import dev.rensa.cli.rest.NodeClient;
import dev.rensa.cli.rest.RefusedException;
import dev.rensa.cli.rest.UnansweredException;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.money.Amount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One coin from A to B, then a crash and a recovery. While it plays, nobody mines but the story, so that what it shows
 * is what it caused; at the end the miners run again.
 */
final class TransferStory {
    /** A chain so old that a block earns less than a tenth of a coin is beyond this demo. */
    private static final int MAX_BLOCKS_FOR_A = 10;

    private static final int BLOCKS_ON_TOP = 3;

    private static final Amount COIN = Amount.ofCoins(1);
    private static final Amount HALF_A_COIN = Amount.ofCoins("0.5");

    private final DemoStage stage;
    private final List<NodeClient> nodes;
    private final StoryPrinter printer;

    private final List<NodeClient> minersAtRest = new ArrayList<>();

    /** Filled by the first steps, for the later ones. */
    private Amount fee = Amount.ZERO;

    private String transaction = "";

    /** What B has left from earlier runs. */
    private Amount savings = Amount.ZERO;

    TransferStory(DemoStage stage) {
        this.stage = stage;
        this.nodes = stage.nodes();
        this.printer = stage.printer();
    }

    List<Step> steps() {
        return List.of(
                new Step("The nodes are one network", this::meet),
                new Step("A and B get wallets", this::createWallets),
                new Step("A earns a coin by mining", this::mineForA),
                new Step("A pays one coin to B, and every node receives it", this::payOneCoin),
                new Step("The same block contains it on every node", this::mineThePayment),
                new Step("B has received the coin on every node", this::readBalances),
                new Step("One node is killed without warning", stage::killVictim),
                new Step("Without it, B gives half a coin back", this::payHalfACoinBack),
                new Step("The killed node returns and catches up", this::bringItBack));
    }

    /** Lets the miners run again that ran before, whatever has happened in between. */
    void tidyUp() {
        for (NodeClient node : minersAtRest) {
            try {
                node.setMining(true);
            } catch (UnansweredException | RefusedException e) {
                printer.say("%s does not mine again: %s", node, String.valueOf(e.getMessage()));
            }
        }
    }

    private void meet() {
        stage.meet();
        for (NodeClient node : nodes) {
            if (node.status().mining().running()) {
                node.setMining(false);
                minersAtRest.add(node);
            }
        }
        stage.agree(nodes);
        printer.say("The miners are stopped now, so that only the demo changes the chain.");
    }

    private void createWallets() {
        printer.say("A  %s", stage.a().address());
        printer.say("B  %s", stage.b().address());
    }

    private void mineForA() {
        GenesisDocument genesis = stage.first().genesis();
        fee = Amount.ofMon(genesis.minimumFee());
        long needed = COIN.plus(fee).mon();

        int blocks = 0;
        // The first block also mines what an interrupted run left in the mempool.
        while (blocks == 0 || DemoStage.balance(stage.first(), stage.a()).mon() < needed) {
            check(blocks < MAX_BLOCKS_FOR_A, "%d blocks did not earn A a coin; the subsidy is too small", blocks);
            stage.first().mine(1, stage.a().address());
            blocks++;
        }
        savings = DemoStage.balance(stage.first(), stage.b());
        Amount earned = DemoStage.balance(stage.first(), stage.a());

        Duration taken = printer.await(
                DemoStage.STEP_LIMIT,
                () -> nodes.stream()
                        .allMatch(node -> DemoStage.balance(node, stage.a()).equals(earned)),
                () -> "A's reward is not on every node");
        printer.say(
                "%s mined %d for A, who now has %s; every node knew after %s.",
                stage.first(), blocks, DemoStage.coins(earned), inSeconds(taken));
    }

    private void payOneCoin() {
        transaction = stage.pay(stage.a(), stage.b(), COIN, fee);
        Duration taken = printer.await(
                DemoStage.STEP_LIMIT,
                () -> nodes.stream().allMatch(node -> isIn(node, transaction, "pending")),
                () -> "The transaction is not in every mempool: "
                        + nodes.stream().map(this::whereTheTransactionIs).collect(Collectors.joining(", ")));
        printer.say("Transaction %s", transaction);
        printer.say(
                "waits in the mempool of %s, %s after the wallet had signed it.",
                DemoStage.names(nodes), inSeconds(taken));
    }

    private void mineThePayment() {
        String block = mineTransaction(nodes);
        for (NodeClient node : nodes) {
            printer.say("%s  %s", node, block);
        }
    }

    private void readBalances() {
        for (NodeClient node : nodes) {
            stage.checkBalance(node, stage.b(), savings.plus(COIN));
            printer.say("%s says: B has %s", node, DemoStage.coins(savings.plus(COIN)));
        }
    }

    private void payHalfACoinBack() {
        // The fee is B's to pay, so B must have more than what it sends.
        transaction = stage.pay(stage.b(), stage.a(), HALF_A_COIN.minus(fee), fee);
        printer.await(
                DemoStage.STEP_LIMIT,
                () -> stage.survivors().stream().allMatch(node -> isIn(node, transaction, "pending")),
                () -> "The transaction is not in every mempool that is left");
        String block = mineTransaction(stage.survivors());
        for (NodeClient node : stage.survivors()) {
            stage.checkBalance(node, stage.b(), savings.plus(HALF_A_COIN));
        }
        // The killed node mines as soon as it is back; so far behind, it cannot get ahead before it has seen the
        // others.
        stage.first().mine(BLOCKS_ON_TOP);
        stage.agree(stage.survivors());
        printer.say(
                "%s agree on block %s and %d on top of it: B has %s",
                DemoStage.names(stage.survivors()), block, BLOCKS_ON_TOP, DemoStage.coins(savings.plus(HALF_A_COIN)));
    }

    private void bringItBack() {
        stage.bringVictimBack(stage.b(), savings.plus(HALF_A_COIN));
    }

    /** Mines a block and waits until these nodes have it, with the transaction in it. Returns its hash. */
    private String mineTransaction(List<NodeClient> among) {
        String block = stage.first().mine(1).getFirst().hash();
        Duration taken = printer.await(
                DemoStage.STEP_LIMIT,
                () -> among.stream().allMatch(node -> node.status().tip().equals(block)),
                () -> "The block %s is not everywhere: %s"
                        .formatted(block, DemoStage.describe(among, StatusView::tip)));
        for (NodeClient node : among) {
            String holder =
                    node.transaction(transaction).map(TransactionView::block).orElse("no block");
            check(block.equals(holder), "On %s the transaction is in %s, not in %s", node, holder, block);
        }
        printer.say(
                "%s found a block; %s after that %s had it.", stage.first(), inSeconds(taken), DemoStage.names(among));
        return block;
    }

    private static boolean isIn(NodeClient node, String transaction, String state) {
        return node.transaction(transaction)
                .filter(found -> found.state().equals(state))
                .isPresent();
    }

    private String whereTheTransactionIs(NodeClient node) {
        return node + " "
                + node.transaction(transaction).map(TransactionView::state).orElse("does not know it");
    }
}
