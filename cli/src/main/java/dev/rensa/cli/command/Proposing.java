package dev.rensa.cli.command;

import dev.rensa.cli.session.ArgumentTypes;
import dev.rensa.cli.session.NodeSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.joint.JointAccount;
import dev.rensa.client.joint.JointPolicy;
import dev.rensa.client.joint.Proposal;
import dev.rensa.client.joint.ProposalOrder;
import dev.rensa.client.request.NewHold;
import dev.rensa.client.request.Operation;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of each command that writes a proposal. */
public final class Proposing {

    @Mixin
    AccountFile account = new AccountFile();

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "the new file of the proposal")
    Path out = Path.of("");

    @Option(names = "--memo", paramLabel = "TEXT", description = PayCommands.MEMO)
    String memo = "";

    @Option(
            names = "--nonce",
            paramLabel = "N",
            description = "its nonce (default: the first one that the queue has free)")
    @Nullable
    Integer nonce;

    @Option(names = "--fee", paramLabel = "COINS", description = "the fee (default: the least)")
    @Nullable
    String fee;

    @Mixin
    NodeSession session;

    public Proposing(NodeSession session) {
        this.session = session;
    }

    /** Takes null or the coin's symbol for coins. */
    void pay(BigDecimal amount, @Nullable String symbol, String recipient, @Nullable String lastDay) {
        JointAccount payer = account.read(session.terminal());
        if (symbol != null && !symbol.equalsIgnoreCase(payer.coinSymbol())) {
            Operation transfer =
                    Operation.transfer(new Quantity(amount, symbol), recipient).memo(memo);
            propose(payer, order -> order.perform(ProposeCommands.fromLot(transfer, lastDay)));
        } else if (lastDay == null) {
            propose(payer, order -> order.pay(Coins.of(amount), recipient, memo));
        } else {
            throw CommandFailure.usage("Coins do not expire, so they take no --last-day.");
        }
    }

    void perform(Operation operation) {
        propose(account.read(session.terminal()), order -> order.perform(operation.memo(memo)));
    }

    void hold(Function<HoldOptions.Symbols, NewHold> terms) {
        JointAccount payer = account.read(session.terminal());
        NewHold hold = terms.apply(symbols(payer));
        propose(payer, order -> order.hold(hold, memo));
    }

    void take(String id, BigDecimal amount, @Nullable String symbol) {
        JointAccount payee = account.read(session.terminal());
        refuseMemo();
        propose(
                payee,
                order -> Optional.ofNullable(symbol)
                        .flatMap(it -> symbols(payee).apply(amount, it))
                        .map(quantity -> order.take(id, quantity))
                        .orElseGet(() -> order.take(id, Coins.of(amount))));
    }

    private static HoldOptions.Symbols symbols(JointAccount payer) {
        return (amount, symbol) -> symbol.equalsIgnoreCase(payer.coinSymbol())
                ? Optional.empty()
                : Optional.of(ProposeCommands.quantity(amount, symbol));
    }

    /** Accepts or releases a hold. */
    void endHold(Function<ProposalOrder, Proposal> content) {
        refuseMemo();
        propose(account.read(session.terminal()), content);
    }

    private void refuseMemo() {
        if (!memo.isEmpty()) {
            throw CommandFailure.usage("Every operation on a hold has the memo of that hold, so it takes no --memo.");
        }
    }

    void changeSigners(JointPolicy next) {
        if (!memo.isEmpty()) {
            throw CommandFailure.usage("A change of the signers has no memo.");
        }
        propose(account.read(session.terminal()), order -> order.changeSigners(next));
    }

    void cancel(Path file) {
        if (nonce != null || !memo.isEmpty()) {
            throw CommandFailure.usage("A cancellation has the nonce of its proposal, and no memo.");
        }
        Proposal other = account.read(List.of(file), session.terminal());
        write(other.account(), order -> order.cancel(other));
        session.terminal().say("Until it is final, enough signatures can still carry out " + file + ".");
    }

    private void propose(JointAccount payer, Function<ProposalOrder, Proposal> content) {
        Proposal proposal = write(payer, content);
        session.terminal()
                .say("Until `joint share` has put it into the queue, a further proposal needs --nonce "
                        + (proposal.nonce() + 1) + ".");
    }

    private Proposal write(JointAccount payer, Function<ProposalOrder, Proposal> content) {
        Terminal terminal = session.terminal();
        Coins chosenFee =
                fee == null ? null : fee.matches("0+(\\.0+)?") ? Coins.ZERO : Coins.of(ArgumentTypes.amount(fee));
        Proposal proposal = session.reach().getFirst().withJointLedger(ledger -> {
            ProposalOrder order = ledger.propose(payer);
            order = nonce == null ? order : order.nonce(nonce);
            return content.apply(chosenFee == null ? order : order.fee(chosenFee));
        });
        AccountFile.create(out, proposal.toJson());
        AccountFile.show(proposal, terminal);
        terminal.say("Send " + out + " to the signers. Nothing was signed yet.");
        return proposal;
    }
}
