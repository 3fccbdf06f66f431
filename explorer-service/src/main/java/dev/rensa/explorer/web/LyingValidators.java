package dev.rensa.explorer.web;

import dev.rensa.explorer.api.view.LabInfo;
import dev.rensa.explorer.api.view.LabInfo.LabNodeInfo;
import dev.rensa.explorer.api.view.NodeRef;
import dev.rensa.explorer.api.view.ValidatorsInfo;
import dev.rensa.explorer.api.view.ValidatorsInfo.EvidenceInfo;
import dev.rensa.explorer.api.view.ValidatorsInfo.ValidatorInfo;
import dev.rensa.protocol.api.ValidatorsView.ValidatorView;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The validators of a quorum network with what the lab lets them do.
 *
 * @param network what all nodes say about them
 * @param rows in the order in which they lead
 */
record LyingValidators(ValidatorsInfo network, List<Row> rows) {

    /**
     * One validator.
     *
     * @param behaviour as {@link LabNodeInfo} has it; absent if the lab does not command it
     * @param stopped whether no node is connected to it
     * @param slot in which it contradicted itself; absent if nobody has evidence
     */
    record Row(
            NodeRef node,
            long missed,
            @Nullable String behaviour,
            boolean stopped,
            @Nullable Long slot) {}

    /** What the behaviour of all together leads to. */
    enum Outcome {
        HONEST,
        HARMLESS_SILENCE,
        HARMLESS_LIES,
        STANDSTILL,
        UNSAFE
    }

    static LyingValidators of(ValidatorsInfo network, LabInfo lab) {
        return new LyingValidators(
                network,
                network.validators().stream()
                        .map(validator -> row(validator, network, lab))
                        .toList());
    }

    private static Row row(ValidatorInfo validator, ValidatorsInfo network, LabInfo lab) {
        String key = validator.node().nodeKey();
        Optional<LabNodeInfo> node =
                lab.nodes().stream().filter(each -> each.nodeKey().equals(key)).findFirst();
        Optional<EvidenceInfo> evidence = network.evidence().stream()
                .filter(found -> found.validator().nodeKey().equals(key))
                .findFirst();
        return new Row(
                validator.node(),
                validator.missed(),
                node.map(LabNodeInfo::behaviour).orElse(null),
                validator.presence().equals(ValidatorView.ABSENT),
                evidence.map(EvidenceInfo::slot).orElse(null));
    }

    public Outcome outcome() {
        long silent = rows.stream()
                .filter(row -> row.stopped() || "silent".equals(row.behaviour()))
                .count();
        long lying =
                rows.stream().filter(row -> "two-faced".equals(row.behaviour())).count();
        if (lying > network.tolerated()) {
            return Outcome.UNSAFE;
        }
        if (silent > network.spare()) {
            return Outcome.STANDSTILL;
        }
        return lying > 0 ? Outcome.HARMLESS_LIES : silent > 0 ? Outcome.HARMLESS_SILENCE : Outcome.HONEST;
    }
}
