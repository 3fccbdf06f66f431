package dev.rensa.cli.demo;

import static dev.rensa.cli.demo.StoryPrinter.check;
import static dev.rensa.cli.demo.StoryPrinter.inSeconds;

import dev.rensa.cli.local.HomeProcesses;
import dev.rensa.cli.local.ProcessName;
import dev.rensa.cli.local.ServiceKind;
import dev.rensa.cli.rest.NodeClient;
import dev.rensa.cli.rest.UnansweredException;
import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PaymentState;
import dev.rensa.protocol.api.BlockView;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.money.Amount;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The network that a story plays on, and what every story does with it. */
record DemoStage(List<NodeClient> nodes, Rensa wallet, HomeProcesses processes, StoryPrinter printer) {

    /** How long a step waits. Most take milliseconds, but a busy machine must not look like a broken network. */
    static final Duration STEP_LIMIT = Duration.ofMinutes(2);

    private static final Amount COIN = Amount.ofCoins(1);

    DemoStage {
        check(nodes.size() >= 2, "The demo needs at least two nodes. Start them with ./rensa up --nodes 3");
        nodes = List.copyOf(nodes);
    }

    NodeClient first() {
        return nodes.getFirst();
    }

    NodeClient victim() {
        return nodes.getLast();
    }

    List<NodeClient> survivors() {
        return nodes.subList(0, nodes.size() - 1);
    }

    /** The wallet that pays first. Later runs find it again. */
    RensaWallet a() {
        return wallet.wallets().getOrCreate("A of the demo");
    }

    RensaWallet b() {
        return wallet.wallets().getOrCreate("B of the demo");
    }

    /** Waits until every node has found the others, and checks that all are of one network. */
    void meet() {
        printer.await(
                STEP_LIMIT,
                () -> nodes.stream().allMatch(node -> node.status().peers() >= nodes.size() - 1),
                () -> "Not every node found the others: " + describe(nodes, status -> status.peers() + " peers"));
        String network = first().status().networkHash();
        for (NodeClient node : nodes) {
            StatusView status = node.status();
            check(
                    status.networkHash().equals(network),
                    "%s belongs to another network, %s",
                    node,
                    status.networkHash());
            printer.say("%s  %s  %d peers, height %d", node, node.base(), status.peers(), status.height());
        }
    }

    void killVictim() {
        try {
            processes.kill(victimsProcess());
        } catch (IOException e) {
            throw new StoryBrokenException(victim() + " cannot be killed: " + e);
        }
        try {
            victim().status();
        } catch (UnansweredException e) {
            printer.say("%s (SIGKILL) no longer answers.", victim());
            return;
        }
        throw new StoryBrokenException(victim() + " still answers");
    }

    /** Starts the killed node, and waits until it has what the first one has now. */
    void bringVictimBack(RensaWallet account, Amount balance) {
        try {
            processes.start(victimsProcess());
        } catch (IOException e) {
            throw new StoryBrokenException(victim() + " cannot be started: " + e);
        }
        String tip = first().status().tip();
        Duration taken = printer.await(
                STEP_LIMIT,
                () -> victim().block(tip).map(BlockView::canonical).orElse(false),
                () -> "%s has not caught up; its tip is %s, that of %s %s"
                        .formatted(victim(), victim().status().tip(), first(), tip));
        checkBalance(victim(), account, balance);
        printer.say(
                "%s had the block that it missed %s after its start, and says: B has %s",
                victim(), inSeconds(taken), coins(balance));
    }

    /** Pays, and waits until the transaction is on its way. Returns its id. */
    String pay(RensaWallet from, RensaWallet to, Amount amount, Amount fee) {
        String transfer = from.pay(Coins.ofMon(amount.mon()), to.address())
                .fee(Coins.ofMon(fee.mon()))
                .send()
                .id();
        printer.await(
                STEP_LIMIT,
                () -> isSubmitted(transfer),
                () -> "The wallet has not submitted the transfer; it is "
                        + wallet.payments().get(transfer).state().code());
        return wallet.payments().get(transfer).transactionId().orElseThrow();
    }

    private boolean isSubmitted(String transfer) {
        Payment now = wallet.payments().get(transfer);
        PaymentState state = now.state();
        check(
                !state.isUnpaid(),
                "The wallet ended the transfer: it is %s, %s",
                state.code(),
                now.reason().orElse(""));
        return state == PaymentState.SUBMITTED || state == PaymentState.MINED || state == PaymentState.FINAL;
    }

    void agree(List<NodeClient> among) {
        printer.await(
                STEP_LIMIT,
                () -> among.stream().map(node -> node.status().tip()).distinct().count() == 1,
                () -> "The nodes do not agree: " + describe(among, StatusView::tip));
    }

    private List<ProcessName> victimsProcess() {
        return List.of(new ProcessName(ServiceKind.NODE, nodes.size()));
    }

    void checkBalance(NodeClient node, RensaWallet account, Amount expected) {
        Amount balance = balance(node, account);
        check(balance.equals(expected), "%s says that B has %s, not %s", node, coins(balance), coins(expected));
    }

    static Amount balance(NodeClient node, RensaWallet account) {
        return Amount.ofMon(node.account(account.address()).balance());
    }

    static String describe(List<NodeClient> nodes, Function<StatusView, String> what) {
        return nodes.stream()
                .map(node -> node + " " + what.apply(node.status()))
                .collect(Collectors.joining(", "));
    }

    static String names(List<NodeClient> nodes) {
        return nodes.stream().map(NodeClient::name).collect(Collectors.joining(", "));
    }

    static String coins(Amount amount) {
        return amount.toCoins() + (amount.equals(COIN) ? " coin" : " coins");
    }
}
