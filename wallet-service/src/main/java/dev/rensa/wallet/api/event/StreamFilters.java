package dev.rensa.wallet.api.event;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.TransferLookup;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.TransferId;
import jakarta.inject.Singleton;
import java.util.Collections;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the filter of a stream. It refuses one that no event can match, because that stream would stay silent. */
@Singleton
final class StreamFilters {
    private final WalletLookup wallets;
    private final TransferLookup transfers;
    private final Caller caller;

    StreamFilters(WalletLookup wallets, TransferLookup transfers, Caller caller) {
        this.wallets = wallets;
        this.transfers = transfers;
        this.caller = caller;
    }

    TransferFeed.Filter read(@Nullable String wallet, @Nullable String transfer, @Nullable String names) {
        Set<NoticeType> types = EventTypes.parse(names);
        if (caller.scope().isLimited()
                && !types.isEmpty()
                && NoticeType.named("chain").containsAll(types)) {
            throw new ProblemException(
                    WalletProblem.KEY_LIMITED,
                    "this key is limited to some wallets, and the event `chain` concerns all");
        }
        if (wallet != null && !caller.scope().permits(wallet)) {
            throw WalletLookup.unknownWallet();
        }
        return new TransferFeed.Filter(
                wallet == null ? null : wallets.wallet(wallet).id(),
                transfer == null ? null : transfer(transfer, wallet, types),
                types);
    }

    private TransferId transfer(String id, @Nullable String wallet, Set<NoticeType> types) {
        Transfer transfer = transfers.transfer(
                id, owner -> caller.scope().permits(owner) && (wallet == null || wallet.equals(owner)));
        String subject = transfer.request().order() instanceof Order.Assets ? "asset-transfer" : "transfer";
        if (!types.isEmpty() && Collections.disjoint(types, NoticeType.named(subject))) {
            throw ProblemException.malformed(
                    "this transfer has only events `" + subject + "`: name them in `types`, or leave `types` out");
        }
        return transfer.id();
    }
}
