package dev.rensa.wallet.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaEnumConstant;
import com.tngtech.archunit.core.domain.JavaMethod;
import dev.rensa.fixture.PackageRules;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each route declares what it needs from the recovery phase, and its code asks the phase for those needs. */
class RouteRecoveryTest {

    private static final List<String> HTTP_METHODS =
            List.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");

    /** These classes name needs only to define or to report them. */
    private static final Set<String> NO_CHECKS = Set.of("RecoveryNeed", "TrackingProgress");

    private final JavaClasses wallet = PackageRules.read("target/classes");

    @Test
    void shouldDeclareTheNeedsThatEachRouteChecks() {
        List<JavaMethod> routes = wallet.stream()
                .flatMap(type -> type.getMethods().stream())
                .filter(method ->
                        HTTP_METHODS.stream().anyMatch(name -> method.isAnnotatedWith("jakarta.ws.rs." + name)))
                .toList();

        List<String> wrong = routes.stream()
                .filter(route -> !declaredBy(route).equals(Optional.of(checkedBy(route))))
                .map(route -> route.getOwner().getSimpleName() + "." + route.getName() + " checks " + checkedBy(route))
                .toList();

        assertThat(routes).isNotEmpty();
        assertThat(wrong)
                .as("routes whose @RecoveryNeeds is missing or differs")
                .isEmpty();
    }

    private static Optional<Set<String>> declaredBy(JavaMethod route) {
        return route.tryGetAnnotationOfType(RecoveryNeeds.class.getName())
                .map(annotation -> Stream.of((Object[]) annotation.get("value").orElseThrow())
                        .map(need -> ((JavaEnumConstant) need).name())
                        .collect(Collectors.toSet()));
    }

    /** The needs in all code that a route can call. */
    private Set<String> checkedBy(JavaMethod route) {
        Set<String> needs = new TreeSet<>();
        Set<JavaCodeUnit> visited = new HashSet<>();
        Deque<JavaCodeUnit> pending = new ArrayDeque<>(List.of(route));
        while (!pending.isEmpty()) {
            JavaCodeUnit code = pending.remove();
            if (!NO_CHECKS.contains(code.getOwner().getSimpleName()) && visited.add(code)) {
                code.getFieldAccesses().stream()
                        .filter(access -> access.getTargetOwner().isEquivalentTo(RecoveryNeed.class))
                        .map(JavaAccess::getName)
                        .forEach(needs::add);
                pending.addAll(calledBy(code));
            }
        }
        return needs;
    }

    /** Includes lambdas, method references, implementations, and the writer's side of its queue of requests. */
    private List<JavaCodeUnit> calledBy(JavaCodeUnit code) {
        List<JavaCodeUnit> called = new ArrayList<>();
        Stream.concat(code.getCallsFromSelf().stream(), code.getCodeUnitReferencesFromSelf().stream())
                .forEach(call -> call.getTarget().resolveMember().ifPresent(called::add));
        code.getOwner().getAllSubclasses().stream()
                .flatMap(type -> type.getMethods().stream())
                .filter(method -> method.getName().equals(code.getName()))
                .forEach(called::add);
        if (code.getOwner().isEquivalentTo(TransferWriter.class)
                && code.getName().equals("accept")) {
            called.add(code.getOwner().getMethod("acceptAll", List.class));
        }
        return called;
    }
}
