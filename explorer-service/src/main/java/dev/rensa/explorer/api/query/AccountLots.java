package dev.rensa.explorer.api.query;

import dev.rensa.protocol.api.asset.LotsView;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The unexpired lots and the standing of an account for one asset.
 *
 * @param standing also of an account about which the issuer has decided nothing
 */
record AccountLots(LotsView.StandingView standing, List<LotsView.LotView> lots) {

    /** The assets whose entries these pages have completely. A node lists an account by the ids of its assets. */
    static List<AccountLots> of(List<LotsView> pages) {
        NavigableMap<String, AccountLots> assets = new TreeMap<>();
        pages.stream()
                .flatMap(page -> page.standings().stream())
                .forEach(standing -> assets.put(standing.asset(), new AccountLots(standing, new ArrayList<>())));
        for (LotsView.LotView lot :
                pages.stream().flatMap(page -> page.lots().stream()).toList()) {
            AccountLots held = assets.computeIfAbsent(
                    lot.asset(), id -> new AccountLots(new LotsView.StandingView(id, false, false), new ArrayList<>()));
            if (!lot.expired()) {
                held.lots().add(lot);
            }
        }
        if (pages.getLast().next() != null) {
            // The next page may have more of the last asset.
            assets.pollLastEntry();
        }
        return assets.values().stream()
                .filter(held -> !held.lots().isEmpty()
                        || held.standing().member()
                        || held.standing().frozen())
                .toList();
    }
}
