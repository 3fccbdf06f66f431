package dev.rensa.node.app.report;

import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.ValidatorsView.ValidatorView;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** One series for each validator, so that an alert can name it. A claimed name is never a label. */
public final class ValidatorGauges {

    private final MultiGauge absent;
    private final MultiGauge contradicts;

    private volatile Set<String> absentKeys = Set.of();
    private volatile Set<String> contradictingKeys = Set.of();

    /** Until it knows validators, each meter has one series with empty labels. */
    public ValidatorGauges(MeterRegistry registry) {
        this.absent = gauge("rensa.validator.absent", "1 for a validator that this node finds absent", registry);
        this.contradicts = gauge("rensa.validator.contradicts", "1 for a validator that contradicted itself", registry);
    }

    private static MultiGauge gauge(String name, String description, MeterRegistry registry) {
        MultiGauge gauge = MultiGauge.builder(name).description(description).register(registry);
        gauge.register(List.<MultiGauge.Row<?>>of(MultiGauge.Row.of(Tags.of("key", "", "member", ""), 0)));
        return gauge;
    }

    /** A series stays registered while its labels stay, because a gap would restart the waiting time of an alert. */
    public void update(ValidatorsView view) {
        absentKeys = view.validators().stream()
                .filter(validator -> ValidatorView.ABSENT.equals(validator.presence()))
                .map(ValidatorView::nodeKey)
                .collect(Collectors.toSet());
        contradictingKeys = view.evidence().stream()
                .map(ValidatorsView.EvidenceView::validator)
                .collect(Collectors.toSet());
        absent.register(rows(view, key -> absentKeys.contains(key)));
        contradicts.register(rows(view, key -> contradictingKeys.contains(key)));
    }

    private static List<MultiGauge.Row<?>> rows(ValidatorsView view, Predicate<String> holds) {
        return view.validators().stream()
                .<MultiGauge.Row<?>>map(validator -> MultiGauge.Row.of(
                        Tags.of("key", validator.nodeKey(), "member", Objects.requireNonNullElse(validator.name(), "")),
                        () -> holds.test(validator.nodeKey()) ? 1 : 0))
                .toList();
    }
}
