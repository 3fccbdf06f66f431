package dev.rensa.node.api;

import dev.rensa.node.api.asset.HoldAnswers;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.LedgerClock;
import dev.rensa.protocol.api.hold.HeldList;
import dev.rensa.protocol.api.hold.HoldView;
import dev.rensa.protocol.api.hold.HoldsPage;
import dev.rensa.protocol.api.route.HoldApi;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves open holds at the head of the chain. */
public class HoldResource implements HoldApi {

    private final ChainView chain;
    private final LedgerClock clock;
    private final String addressPrefix;

    public HoldResource(ChainView chain, LedgerClock clock) {
        this.chain = chain;
        this.clock = clock;
        this.addressPrefix = chain.genesis().addressPrefix();
    }

    @Override
    public HoldsPage holds(
            @Nullable String payer, @Nullable String payee, @Nullable String asset, @Nullable String after, int limit) {
        return read(answers -> answers.page(account(payer), account(payee), asset, after, limit));
    }

    @Override
    public HoldView hold(String id) {
        return read(answers -> answers.hold(Hash.fromHex(id)));
    }

    @Override
    public HeldList held(String addresses) {
        List<PublicKey> payers = RequestChecks.addresses(addresses).stream()
                .map(address -> RequestChecks.account(address, addressPrefix))
                .toList();
        return read(answers -> answers.held(payers));
    }

    private @Nullable PublicKey account(@Nullable String address) {
        return address == null ? null : RequestChecks.account(address, addressPrefix);
    }

    private <T> T read(Function<HoldAnswers, T> answer) {
        return chain.atHead(state -> answer.apply(new HoldAnswers(state, addressPrefix, clock.timeMillis())))
                .orElseThrow(RequestChecks::stillImporting);
    }
}
