package dev.rensa.wallet.listing;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.received.ReceivedPayment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells which stored postings are earnings. The books store memos without the shop's mark, which alone says so. */
public final class EarningMarks {
    private final Map<Hash, List<AssetOperation>> received = new HashMap<>();

    /** Reads the marks from the received payments of the postings. */
    public EarningMarks(PaymentLists payments, BlockHash network, List<Posting> postings) {
        List<Hash> ids = postings.stream()
                .flatMap(posting -> paymentOfIssue(posting).stream())
                .distinct()
                .toList();
        for (ReceivedPayment payment : payments.findReceived(network, ids)) {
            ReceivedAssets assets = payment.assets();
            received.put(payment.id(), assets == null ? List.of() : assets.operations());
        }
    }

    public Posting marked(Posting posting) {
        boolean isEarning = paymentOfIssue(posting).stream()
                .flatMap(id -> received.getOrDefault(id, List.of()).stream())
                .anyMatch(each -> each instanceof AssetOperation.Issue issue
                        && issue.amount() == posting.amount()
                        && ShopMark.plainMemo(issue).equals(posting.memo())
                        && ShopMark.in(issue).isPresent());
        return isEarning ? posting.asEarning() : posting;
    }

    private static Optional<Hash> paymentOfIssue(Posting posting) {
        return Optional.ofNullable(posting.transaction())
                .filter(_ -> posting.kind() == EntryKind.ISSUE)
                .map(transaction ->
                        ReceivedAssets.idOf(transaction, posting.book().account()));
    }
}
