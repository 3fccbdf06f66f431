package dev.rensa.node.maintenance;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.member.ValidatorKeyText;
import dev.rensa.protocol.quorum.TrustedBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What one command has done so far, and what it has failed to do. Only the command's thread uses it. */
public final class MaintenanceResult {
    private final ObjectNode facts = JsonNodeFactory.instance.objectNode();
    private final List<String> failures = new ArrayList<>();
    private ResultCode code = ResultCode.DONE;

    /** Notes a failure. The first one decides the code. */
    public void fail(ResultCode cause, String sentence) {
        if (failures.isEmpty()) {
            code = cause;
        }
        failures.add(sentence);
    }

    /** Counts blocks whose file is on the disk. */
    public void addBlocks(long count) {
        facts.put("addedBlocks", facts.path("addedBlocks").asLong() + count);
    }

    public void restored(ChainRestore.Restored chain) {
        facts.put("trustedBlock", chain.trustedBlock().toString())
                .put("height", chain.trustedBlock().height())
                .put("baseHeight", chain.baseHeight());
    }

    /** Names the key that a closed network must permit. */
    public void joiningAs(PublicKey key) {
        facts.put("nodeKey", ValidatorKeyText.of(key));
    }

    public void joined(BlockHash network, Genesis genesis, Optional<TrustedBlock> anchor) {
        facts.put("network", network.toHex())
                .put("name", genesis.name())
                .put("quorum", genesis.quorum().isPresent());
        anchor.ifPresent(block -> facts.put("trustedBlock", block.toString()));
    }

    public ResultCode code() {
        return code;
    }

    public List<String> failures() {
        return List.copyOf(failures);
    }

    /** The content of the file that {@code --result} names. */
    public String toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("code", code.code());
        json.setAll(facts);
        if (!failures.isEmpty()) {
            json.put("message", String.join(" ", failures));
        }
        return json + "\n";
    }
}
