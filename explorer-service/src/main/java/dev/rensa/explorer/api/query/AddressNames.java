package dev.rensa.explorer.api.query;

import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.traffic.SampleAccount;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The public names of addresses. */
@ApplicationScoped
public class AddressNames {

    private final Labels labels;
    private final NodeDirectory directory;
    private final ChainReader chain;

    AddressNames(Labels labels, NodeDirectory directory, ChainReader chain) {
        this.labels = labels;
        this.directory = directory;
        this.chain = chain;
    }

    /** Names by address. The operator's labels take precedence over test accounts, and those over nodes. */
    public Map<String, String> now() {
        Map<String, String> names = rewardAddresses();
        chain.genesis().filter(SampleAccount::existOn).ifPresent(genesis -> {
            for (SampleAccount account : SampleAccount.values()) {
                names.put(account.address(genesis), account.label());
            }
        });
        names.putAll(labels.byAddress());
        return names;
    }

    /** An address that receives the rewards of several nodes is named after none of them. */
    private Map<String, String> rewardAddresses() {
        Map<String, String> names = new HashMap<>();
        Set<String> shared = new HashSet<>();
        directory.views().stream().flatMap(view -> view.report().stream()).forEach(report -> {
            String address = report.status().mining().miner();
            if (address != null && names.put(address, report.status().name()) != null) {
                shared.add(address);
            }
        });
        names.keySet().removeAll(shared);
        return names;
    }
}
