package dev.rensa.node.api;

import dev.rensa.node.api.asset.AssetAnswers;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.LedgerClock;
import dev.rensa.protocol.api.asset.AssetDaysView;
import dev.rensa.protocol.api.asset.AssetView;
import dev.rensa.protocol.api.asset.AssetsPage;
import dev.rensa.protocol.api.asset.LotsList;
import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.api.asset.ReversalsView;
import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.api.proof.LotProofView;
import dev.rensa.protocol.api.route.AssetApi;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.service.books.StatementCsv;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves assets, statements and lots at the head of the chain, and proofs of lots at the latest committed checkpoint. */
public class AssetResource implements AssetApi {

    private final ChainView chain;
    private final LedgerClock clock;
    private final String addressPrefix;

    public AssetResource(ChainView chain, LedgerClock clock) {
        this.chain = chain;
        this.clock = clock;
        this.addressPrefix = chain.genesis().addressPrefix();
    }

    @Override
    public AssetsPage assets(@Nullable String after, int limit) {
        return read(views -> views.assets(after, limit));
    }

    @Override
    public AssetView asset(String asset) {
        return read(views -> views.asset(asset));
    }

    @Override
    public AssetDaysView assetDays(String asset, @Nullable String from, @Nullable String to) {
        return read(views -> views.days(asset, from, to));
    }

    @Override
    public StatementView assetStatement(String asset, @Nullable String from, @Nullable String to) {
        return read(views -> views.statement(asset, from, to));
    }

    @Override
    public Response assetStatementCsv(String asset, @Nullable String from, @Nullable String to) {
        return StatementCsv.response(read(views -> views.statement(asset, from, to)));
    }

    @Override
    public ShopsPage assetShops(
            String asset,
            @Nullable String from,
            @Nullable String to,
            @Nullable String shop,
            @Nullable String after,
            int limit) {
        AssetAnswers.ShopChoice choice = new AssetAnswers.ShopChoice(account(shop), account(after), limit);
        return read(views -> views.shops(asset, from, to, choice, chain.genesis()));
    }

    @Override
    public ReversalsView assetReversals(String asset, String sale) {
        return read(views -> views.reversals(asset, TransactionId.fromHex(sale)));
    }

    private @Nullable PublicKey account(@Nullable String address) {
        return address == null ? null : RequestChecks.account(address, addressPrefix);
    }

    @Override
    public LotsView lots(String address, @Nullable String asset, @Nullable String after, int limit) {
        PublicKey holder = RequestChecks.account(address, addressPrefix);
        return read(views -> views.lots(holder, asset, after, limit));
    }

    @Override
    public LotsList lotsOfAccounts(String addresses, @Nullable String asset) {
        List<PublicKey> holders = RequestChecks.addresses(addresses).stream()
                .map(address -> RequestChecks.account(address, addressPrefix))
                .toList();
        return read(views -> new LotsList(holders.stream()
                .map(holder -> views.lots(holder, asset, null, LOTS_PER_ACCOUNT))
                .toList()));
    }

    @Override
    public LotProofView lotProof(String address, String asset, String lastDay) {
        PublicKey holder = RequestChecks.account(address, addressPrefix);
        LotKey lot = read(views -> views.lotKey(holder, asset, lastDay));
        CheckpointProof found = CheckpointProof.of(lot, chain);
        return LotProofView.of(lot, addressPrefix, found.height(), found.header(), found.proof());
    }

    private <T> T read(Function<AssetAnswers, T> answer) {
        return chain.atHead(state -> answer.apply(new AssetAnswers(state, addressPrefix, clock.timeMillis())))
                .orElseThrow(RequestChecks::stillImporting);
    }
}
