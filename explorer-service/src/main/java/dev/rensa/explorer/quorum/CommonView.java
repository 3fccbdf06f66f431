package dev.rensa.explorer.quorum;

import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.ValidatorsView.EvidenceView;
import dev.rensa.protocol.api.ValidatorsView.ValidatorView;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The validators as all nodes together see them.
 *
 * @param newest what the node with the newest final block says
 * @param byNode what each node says, by its key
 */
public record CommonView(ValidatorsView newest, Map<String, ValidatorsView> byNode) {

    private static final Comparator<ValidatorsView> BY_PROGRESS =
            Comparator.comparingLong(ValidatorsView::finalHeight).thenComparingLong(ValidatorsView::slot);

    /** Evidence against one validator, and the keys of the nodes that have it. */
    public record Accusation(EvidenceView evidence, List<String> nodes) {}

    /** What a node says about why no block becomes final. */
    public record Trouble(
            String nodeKey, String problem, @Nullable StandstillView standstill) {}

    /** Merges what nodes say, by their keys; empty if none says anything. */
    public static Optional<CommonView> of(Map<String, ValidatorsView> byNode) {
        return byNode.values().stream().max(BY_PROGRESS).map(newest -> new CommonView(newest, byNode));
    }

    /**
     * Whether no block becomes final although one should: every validator that has the newest final block says so.
     * Followers notice it later, so they count only where no such validator is known.
     */
    public boolean isStandstill() {
        List<ValidatorsView> level = byNode.values().stream()
                .filter(view -> view.finalHeight() == newest.finalHeight())
                .toList();
        List<ValidatorsView> validators = level.stream()
                .filter(view -> view.validators().stream().anyMatch(ValidatorView::self))
                .toList();
        return (validators.isEmpty() ? level : validators).stream().allMatch(view -> view.problem() != null);
    }

    /** What nodes complain of, those with the newest final blocks first, and causes before symptoms. */
    public List<Trouble> troubles() {
        List<Trouble> troubles = new ArrayList<>();
        byNode.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.comparingLong(ValidatorsView::finalHeight)
                        .reversed()
                        .thenComparing(CommonView::cause, StandstillView.CAUSES_FIRST)))
                .forEach(said -> {
                    String problem = said.getValue().problem();
                    if (problem != null) {
                        troubles.add(new Trouble(
                                said.getKey(), problem, said.getValue().standstill()));
                    }
                });
        return troubles;
    }

    /** A node that reports no standstill comes last. */
    private static StandstillView cause(ValidatorsView view) {
        return Objects.requireNonNullElse(view.standstill(), StandstillView.of(StandstillCode.FOLLOWER_WAITING, ""));
    }

    /** What each node says about one validator. Nodes that are behind may know another set. */
    public List<ValidatorView> about(String validator) {
        return byNode.values().stream()
                .filter(view -> view.epoch() == newest.epoch())
                .flatMap(view -> view.validators().stream())
                .filter(view -> view.nodeKey().equals(validator))
                .toList();
    }

    /** Merges what nodes say about one validator. One sign of life is enough. */
    public static String presence(List<ValidatorView> said) {
        List<String> all = said.stream()
                .map(view -> view.connected()
                        ? ValidatorView.CONNECTED
                        : Objects.requireNonNullElse(view.presence(), ValidatorView.ABSENT))
                .toList();
        return Stream.of(ValidatorView.CONNECTED, ValidatorView.ACTIVE, ValidatorView.ABSENT)
                .filter(all::contains)
                .findFirst()
                .orElse(ValidatorView.UNKNOWN);
    }

    /** Validators that contradicted themselves, also former validators, once each: one pair of votes proves it. */
    public List<Accusation> accusations() {
        Map<String, Accusation> byValidator = new LinkedHashMap<>();
        byNode.forEach((node, view) -> view.evidence()
                .forEach(evidence -> byValidator
                        .computeIfAbsent(evidence.validator(), _ -> new Accusation(evidence, new ArrayList<>()))
                        .nodes()
                        .add(node)));
        return List.copyOf(byValidator.values());
    }

    /** What each node says about the rules, by its key. */
    public Map<String, ValidatorsView.RulesView> rulesByNode() {
        Map<String, ValidatorsView.RulesView> said = new LinkedHashMap<>();
        byNode.forEach((node, view) -> Optional.ofNullable(view.rules()).ifPresent(rules -> said.put(node, rules)));
        return said;
    }

    /** The rules, by the node with the newest final block among those that report any. */
    public Optional<ValidatorsView.RulesView> rules() {
        return byNode.values().stream()
                .filter(view -> view.rules() != null)
                .max(BY_PROGRESS)
                .map(ValidatorsView::rules);
    }
}
