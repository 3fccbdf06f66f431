package dev.rensa.wallet.transfer;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.ArrayList;
import java.util.List;

/** Decides whether an account can take further requests, and adds them to the ledger. Owned by the writer thread. */
final class Admission {

    private final Ledger ledger;
    private final TransferStore store;
    private final ForeignLaneSpending foreignSpending = new ForeignLaneSpending();

    Admission(Ledger ledger, TransferStore store) {
        this.ledger = ledger;
        this.store = store;
    }

    /**
     * Adds a request without committing.
     *
     * @param view the sender's account as a node sees it
     * @throws TransferRefusedException if the account cannot pay it, or too many are open
     */
    Transfer request(TransferRequest request, AccountView view) {
        Transfer transfer = Transfer.requested(ledger.nextId(), request, Transfer.PAYMENT, ledger.now());
        admit(List.of(transfer), view);
        return transfer;
    }

    /**
     * Adds the lines of a payout, all or none, without committing.
     *
     * @throws TransferRefusedException if the account cannot pay all of them, or too many are open
     */
    List<Transfer> request(PayoutRequest payout, AccountView view) {
        List<Transfer> lines = new ArrayList<>(payout.orders().size());
        for (Order order : payout.orders()) {
            lines.add(Transfer.requested(
                    ledger.nextId(),
                    new TransferRequest(
                            payout.network(), payout.from(), order, null, payout.requestHash(), payout.actor()),
                    Marks.ofLine(payout.from().wallet(), payout.idempotencyKey(), lines.size()),
                    Transfer.PAYMENT,
                    ledger.now()));
        }
        admit(lines, view);
        return lines;
    }

    /** Called after the added requests are committed. */
    void committed() {
        foreignSpending.clear();
    }

    private void admit(List<Transfer> requested, AccountView view) {
        PublicKey sender = requested.getFirst().sender();
        boolean here = ledger.holds(sender);
        Lane lane = ledger.lane(sender);
        if (here) {
            lane.use(ledger.now());
            ledger.recognition().learn(lane, sender, view);
        }
        Funds.requireRoom(ledger.openCount(), requested.size());
        long cost = cost(requested);
        long promised = here
                ? lane.promised(view.nextNonce())
                : foreignSpending.promised(sender, store.promised(ledger.network(), sender, view.nextNonce()));
        if (cost > view.balance() - promised) {
            boolean isBehind = here ? !lane.isCertain() : ledger.recognition().isBehind(sender, view);
            requirePaidOrPayable(requested, view, promised, isBehind);
        }
        if (here) {
            requested.forEach(ledger::add);
        } else {
            foreignSpending.add(sender, cost);
        }
    }

    /** The money may be missing because a forgotten request was paid. A refusal would say that it was not. */
    private void requirePaidOrPayable(List<Transfer> requested, AccountView view, long promised, boolean isBehind) {
        ledger.recognition().refresh();
        Recognition.Matches matches = ledger.recognition().search(requested);
        long unpaid =
                cost(requested.stream().filter(each -> !matches.mayBePaid(each)).toList());
        if (unpaid > 0 && unpaid > view.balance() - promised) {
            if (isBehind) {
                throw TransferRefusedException.reconciling();
            }
            Funds.requirePayable(unpaid, view, promised);
        }
    }

    private static long cost(List<Transfer> transfers) {
        return Funds.cost(transfers.stream().map(Transfer::order).toList());
    }
}
