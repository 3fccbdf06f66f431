package dev.rensa.explorer.web;

import io.quarkus.qute.i18n.Message;
import io.quarkus.qute.i18n.MessageBundle;

/** The words of the lab; Japanese in {@code messages/lab_ja.properties}. */
@MessageBundle("lab")
public interface LabTexts {

    @Message("Lab")
    String title();

    @Message("The lab breaks this network on purpose. Never enable it on a network that people rely on.")
    String warning();

    @Message("No node has a lab. Start the network with ./rensa up --lab, or nodes with rensa.lab.enabled=true; never"
            + " in production.")
    String off();

    @Message("The controls need JavaScript.")
    String needsScript();

    @Message("Split the network")
    String split();

    @Message("Choose a side for each node. Links between the sides stay cut until you restore them.")
    String splitHelp();

    @Message("Side")
    String side();

    @Message("A")
    String sideA();

    @Message("B")
    String sideB();

    @Message("Side of {name}")
    String sideOf(String name);

    @Message("Miner")
    String miner();

    @Message("no lab")
    String noLab();

    @Message("Mine a block")
    String mineOne();

    @Message("Start")
    String start();

    @Message("Stop")
    String stop();

    @Message("Cut A from B")
    String doSplit();

    @Message("Restore all links")
    String doHeal();

    @Message("Disturbed links")
    String links();

    @Message("No link is disturbed.")
    String noLinks();

    @Message("cut")
    String cut();

    @Message("{millis} ms delay")
    String delayed(int millis);

    @Message("and up to {millis} ms more")
    String jitter(int millis);

    @Message("{percent} % lost")
    String lossy(int percent);

    @Message("ends automatically")
    String until();

    @Message("Restore")
    String heal();

    @Message("Between")
    String between();

    @Message("Fault")
    String what();

    @Message("One link")
    String oneLink();

    @Message("Node")
    String from();

    @Message("and node")
    String to();

    @Message("Fault")
    String fault();

    @Message("cut it")
    String faultCut();

    @Message("delay messages")
    String faultSlow();

    @Message("lose messages")
    String faultLossy();

    @Message("Delay, ms")
    String delayField();

    @Message("Loss, %")
    String lossField();

    @Message("Duration in seconds (optional)")
    String secondsField();

    @Message("Apply")
    String disturb();

    @Message("Lying validators")
    String liars();

    @Message(
            "Let validators break the rules, and go on paying. {quorum} of {count} must agree on a block. The ledger is"
                    + " safe while at most {tolerated} lie, and grows while at most {spare} are silent.")
    String liarsHelp(int quorum, int count, int tolerated, int spare);

    @Message("A silent validator neither proposes nor votes. A two-faced one proposes two blocks at a time, shows them"
            + " to different validators and votes for both.")
    String behaviourHelp();

    @Message("Validator")
    String validator();

    @Message("Behaviour")
    String behaviour();

    @Message("honest")
    String honest();

    @Message("silent")
    String silent();

    @Message("two-faced")
    String twoFaced();

    @Message("not running")
    String stopped();

    @Message("Missed turns")
    String missedTurns();

    @Message("slot {slot}")
    String inSlot(long slot);

    @Message("All validators are honest.")
    String allHonest();

    @Message("Blocks stay final. Others skip the turns of the silent validators.")
    String silentHarmless();

    @Message("Blocks stay final, and all honest nodes have the same ones. The contradicting votes prove who lies. Some"
            + " turns are lost.")
    String liesHarmless();

    @Message("Too few validators vote, so no block becomes final. Nothing is lost: payments go on when enough of them"
            + " are honest again.")
    String tooManySilent();

    @Message("More validators lie than this network tolerates. Honest nodes can now have different final blocks. This"
            + " cannot be repaired. Start a new network.")
    String tooManyLies();

    @Message("Make a confirmed payment vanish")
    String story();

    @Message("An attacker splits the network, pays a merchant on one side, and spends the same coins on the other "
            + "side.")
    String storyHelp();

    @Message("Confirmations the merchant waits for")
    String confirmations();

    @Message("Blocks the attacker mines meanwhile")
    String attackerBlocks();

    @Message("Start step by step")
    String begin();

    @Message("Next step")
    String next();

    @Message("Cancel")
    String end();

    @Message("The attacker mines a block. Its reward will be spent twice.")
    String stepFund();

    @Message("The network is cut in two. Neither side receives the blocks of the other.")
    String stepSplit();

    @Message("The attacker pays the merchant (green coin). On the other side, the same money goes back to the "
            + "attacker (red coin).")
    String stepPay();

    @Message("The merchant sees {confirmations} {#if confirmations == 1}confirmation{#else}confirmations{/if} and "
            + "hands over the goods. The attacker secretly mines {blocks} {#if blocks == 1}block{#else}blocks{/if}.")
    String stepMine(int confirmations, int blocks);

    @Message("The links are restored. The nodes reconnect and follow the branch with more work.")
    String stepHeal();

    @Message("failed")
    String stateFailed();

    @Message("The double spend was cancelled. The links are restored.")
    String ended();

    @Message("The merchant’s side had more work, so the attacker’s branch was abandoned.")
    String paymentStands();

    @Message("It had {confirmations} {#if confirmations == 1}confirmation{#else}confirmations{/if}, but the "
            + "attacker’s branch had more work. The merchant has lost both the goods and the coins.")
    String paymentGone(long confirmations);

    @Message("Payment to the merchant")
    String payment();

    @Message("Payment to the attacker")
    String doubleSpend();

    @Message("The attacker has {share} of the hash rate. A real attack would succeed with a probability of "
            + "{exact}.")
    String oddsHere(String share, String exact);

    @Message("Probability of a double spend")
    String odds();

    @Message("The attacker’s share of the hash rate")
    String share();

    @Message("Use the share of side B")
    String shareOfB();

    @Message("Nakamoto, 2008")
    String nakamoto();

    @Message("Rosenfeld, exact")
    String rosenfeld();

    @Message("The risk falls with each confirmation that the merchant waits for.")
    String oddsHelp();

    @Message("Confirmations for a risk below 0.1 %")
    String safe();

    @Message("No number is enough. An attacker with half of the hash rate always succeeds.")
    String never();

    @Message("Selfish mining would earn")
    String selfish();

    @Message("The explorer’s admin key, if it has one")
    String adminKey();

    @Message("Done by all nodes")
    String reportDone();

    @Message("Some commands failed")
    String reportFailed();

    @Message("These nodes are on neither side and join the two")
    String reportBridges();

    @Message("Working…")
    String working();

    @Message("Click a link to cut or restore it.")
    String mapHelp();

    @Message("Click a node to stop or start its miner.")
    String minerHelp();

    @Message("Cut the link")
    String cutLink();

    @Message("Restore the link")
    String restoreLink();

    @Message("Stop the miner")
    String stopMiner();

    @Message("Start the miner")
    String startMiner();

    @Message("More controls: sides, delays, message loss")
    String controls();

    @Message("The double spend needs at least two nodes.")
    String needsTwo();

    @Message("Double spend with your own numbers (the attacker is on side B)")
    String custom();

    @Message("Play the double spend")
    String play();

    @Message("Play again")
    String playAgain();

    @Message("Copy link to this moment")
    String copyMoment();

    @Message("Fund")
    String nameFund();

    @Message("Split")
    String nameSplit();

    @Message("Pay")
    String namePay();

    @Message("Confirm")
    String nameMine();

    @Message("Reconnect")
    String nameHeal();

    @Message("Merchant")
    String merchantSide();

    @Message("Attacker")
    String attackerSide();

    @Message("This payment is still valid")
    String standsTitle();
}
