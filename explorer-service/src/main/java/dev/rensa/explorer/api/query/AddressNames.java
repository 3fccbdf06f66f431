package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.view.NodeRef;
import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.traffic.SampleAccount;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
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
    private final NodeNames nodes;

    AddressNames(Labels labels, NodeDirectory directory, ChainReader chain, NodeNames nodes) {
        this.labels = labels;
        this.directory = directory;
        this.chain = chain;
        this.nodes = nodes;
    }

    /** Names by address. The operator's labels take precedence over test accounts, and those over nodes. */
    public Map<String, String> now() {
        Map<String, String> names = rewardAddresses();
        chain.genesis().ifPresent(genesis -> addMembers(names, genesis.addressPrefix()));
        chain.genesis().filter(SampleAccount::existOn).ifPresent(genesis -> {
            for (SampleAccount account : SampleAccount.values()) {
                names.put(account.address(genesis), account.label());
            }
        });
        names.putAll(labels.byAddress());
        return names;
    }

    /**
     * Names the own address of each listed member that is not asked, and thereby its blocks. A claimed name labels no
     * address, because somebody might pay to it.
     */
    private void addMembers(Map<String, String> names, String prefix) {
        Map<String, NodeRef> others = new HashMap<>(nodes.now().byKey());
        directory.views().forEach(asked -> others.remove(asked.identity()));
        others.forEach((key, node) -> {
            String name = node.name();
            if (name != null && !node.claimed()) {
                names.putIfAbsent(new Address(prefix, PublicKey.fromHex(key)).toString(), name);
            }
        });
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
