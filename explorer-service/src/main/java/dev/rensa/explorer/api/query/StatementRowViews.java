package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.view.AccountStatementInfo.StatementRowInfo;
import dev.rensa.explorer.api.view.HoldViews;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.hold.HoldView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.OperationLabel;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;

/** The rows of a statement as JSON. */
record StatementRowViews(String addressPrefix, HoldViews holds) {

    StatementRowInfo of(StatementRows.Row row) {
        Posting posting = row.dated().posting();
        TransactionId transaction = posting.transaction();
        PublicKey other = posting.counterparty();
        HoldTerms terms = row.dated().terms();
        OperationLabel label = posting.label();
        return new StatementRowInfo(
                releasedKind(posting),
                row.dated().atMillis(),
                row.dated().height(),
                transaction == null ? null : transaction.toHex(),
                other == null ? null : new Address(addressPrefix, other).toString(),
                posting.memo(),
                posting.book().lastDay().toText(),
                posting.amount(),
                posting.kind() == EntryKind.FEE ? -posting.amount() : 0,
                row.balance(),
                terms == null ? null : holds.terms(HoldView.of(terms, addressPrefix)),
                posting.held(),
                label.name(),
                label.memo());
    }

    /** Programs match these names, which say the direction of a payment. */
    private static String releasedKind(Posting posting) {
        if (posting.kind() != EntryKind.PAYMENT) {
            return posting.kind() == EntryKind.ALLOCATION
                    ? "genesis"
                    : posting.kind().code();
        }
        if (posting.book().account().equals(posting.counterparty())) {
            return "self";
        }
        return posting.amount() > 0 ? "in" : "out";
    }
}
