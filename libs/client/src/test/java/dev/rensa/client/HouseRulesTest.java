package dev.rensa.client;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.base.DescribedPredicate;
import dev.rensa.fixture.PackageRules;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The root package joins the others. */
class HouseRulesTest extends PackageRules {

    HouseRulesTest() {
        super(
                "dev.rensa.client",
                Map.of(
                        "amount",
                        Set.of(),
                        "json",
                        Set.of(),
                        "view",
                        Set.of("amount", "json"),
                        "error",
                        Set.of("json", "view"),
                        "request",
                        Set.of("amount", "json", "view"),
                        "http",
                        Set.of("error", "json"),
                        "event",
                        Set.of("amount", "error", "http", "json", "view"),
                        "joint",
                        Set.of("amount", "error", "http", "json", "receipt", "request"),
                        "receipt",
                        Set.of("amount", "error", "json", "view")));
    }

    @Test
    void shouldNeedOnlyTheJdkAndOneParserAndLogNothing() {
        classes()
                // Its dependency is optional.
                .that()
                .doNotHaveSimpleName("WordsSignature")
                .should()
                .onlyDependOnClassesThat(DescribedPredicate.describe(
                        "are permitted",
                        type -> type.getPackageName()
                                .matches(
                                        "(java(?!.util.logging)|dev.rensa.client|com.fasterxml.jackson.core|org.jspecify"
                                                + "|com.google.errorprone.annotations).*|")))
                .check(ours());
    }
}
