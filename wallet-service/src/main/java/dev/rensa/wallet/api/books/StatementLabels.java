package dev.rensa.wallet.api.books;

import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.OperationLabel;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.books.StatementRow;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.received.ReceivedPayment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Names the rows of a statement. The books store memos without the shop's mark, which alone tells an earning. */
final class StatementLabels {
    private final Map<Hash, List<AssetOperation>> received = new HashMap<>();

    /** Reads the marks from the received payments of the rows. */
    StatementLabels(PaymentLists payments, BlockHash network, List<StatementRow> rows) {
        List<Hash> ids = rows.stream()
                .flatMap(row -> paymentOfIssue(row.posting()).stream())
                .distinct()
                .toList();
        for (ReceivedPayment payment : payments.findReceived(network, ids)) {
            ReceivedAssets assets = payment.assets();
            received.put(payment.id(), assets == null ? List.of() : assets.operations());
        }
    }

    OperationLabel of(Posting posting) {
        return paymentOfIssue(posting).stream()
                .flatMap(id -> received.getOrDefault(id, List.of()).stream())
                .filter(each -> each instanceof AssetOperation.Issue issue
                        && issue.amount() == posting.amount()
                        && ShopMark.plainMemo(issue).equals(posting.memo()))
                .findFirst()
                .map(OperationLabel::of)
                .orElseGet(() -> OperationLabel.of(posting.kind().code(), posting.memo()));
    }

    private static Optional<Hash> paymentOfIssue(Posting posting) {
        return Optional.ofNullable(posting.transaction())
                .filter(_ -> posting.kind() == EntryKind.ISSUE)
                .map(transaction ->
                        ReceivedAssets.idOf(transaction, posting.book().account()));
    }
}
