package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.warren.Warren;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.saga.SagaEngine;
import dev.warren.internal.support.Lifecycle;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Defines the layers of the core. The {@code package-info} of each package says what it contains. */
@Tag("slow")
class CoreLayersTest {

    /** A package uses only those that follow it. */
    private static final List<String> PACKAGES = List.of(
            "dev.warren.internal.starter",
            "dev.warren",
            "dev.warren.internal.spi",
            "dev.warren.internal.runtime",
            "dev.warren.internal.declarations",
            "dev.warren.internal.recovery",
            "dev.warren.internal.saga",
            "dev.warren.saga",
            "dev.warren.internal.handlers",
            "dev.warren.internal.deadletters",
            "dev.warren.internal.decider",
            "dev.warren.internal.consume",
            "dev.warren.internal.requests",
            "dev.warren.internal.publish",
            "dev.warren.internal.journal",
            "dev.warren.internal.health",
            "dev.warren.internal.events",
            "dev.warren.internal.jdbc",
            "dev.warren.internal.amqp",
            "dev.warren.messaging.requests",
            "dev.warren.messaging.database",
            "dev.warren.internal.codec",
            "dev.warren.messaging.recovery",
            "dev.warren.messaging",
            "dev.warren.internal.connections",
            "dev.warren.messaging.registry",
            "dev.warren.messaging.deadletters",
            "dev.warren.messaging.broker",
            "dev.warren.messaging.encoding",
            "dev.warren.internal.support");

    private static final JavaClasses CORE = new ClassFileImporter()
            .importUrl(Warren.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void the_list_has_each_package_once() {
        assertThat(PACKAGES)
                .containsExactlyInAnyOrderElementsOf(
                        CORE.stream().map(JavaClass::getPackageName).distinct().toList());
    }

    @Test
    void a_package_uses_only_those_that_follow_it() {
        assertThat(CORE.stream().flatMap(type -> type.getDirectDependenciesFromSelf().stream()))
                .filteredOn(use -> PACKAGES.contains(packageOf(use.getTargetClass())))
                .isNotEmpty()
                .filteredOn(use -> PACKAGES.indexOf(packageOf(use.getTargetClass()))
                        < PACKAGES.indexOf(packageOf(use.getOriginClass())))
                .map(Dependency::getDescription)
                .isEmpty();
    }

    @Test
    void only_the_engine_starts_the_parts_of_a_service() {
        assertThat(callers(Lifecycle.class, "start|add")).containsOnly("Engine", "Lifecycle");
    }

    @Test
    void no_part_reaches_another_through_the_service() {
        List<String> assembling = List.of("Engine", "RunningService", "ServiceAssembly");
        var users = CORE.stream()
                .filter(it -> assembling.contains(it.getSimpleName()))
                .flatMap(it -> it.getAccessesToSelf().stream())
                .filter(it -> !assembling.contains(it.getOriginOwner().getSimpleName()))
                .map(it -> it.getOriginOwner().getSimpleName() + " uses "
                        + it.getTargetOwner().getSimpleName());

        assertThat(users).containsOnly("WarrenBuilder uses ServiceAssembly");
    }

    @Test
    void no_part_of_the_sagas_reaches_another_through_their_engine() {
        assertThat(CORE.get(SagaEngine.class).getMethod("services").getAccessesToSelf())
                .map(it -> it.getOriginOwner().getSimpleName() + "."
                        + it.getOrigin().getName())
                .containsOnly("SagaTable.<init>");
    }

    @Test
    void only_the_failure_policy_and_its_test_write_tell_an_outage_from_another_failure() {
        assertThat(callers(Failures.class, "of|isAmbiguous|isLostConnection"))
                .containsOnly("FailurePolicy", "Availability");
    }

    private static List<String> callers(Class<?> type, String methods) {
        return CORE.get(type).getAccessesToSelf().stream()
                .filter(it -> it.getName().matches(methods))
                .map(it -> it.getOriginOwner().getSimpleName())
                .toList();
    }

    private static String packageOf(JavaClass type) {
        return type.getPackageName();
    }
}
