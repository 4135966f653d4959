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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The table of the core's packages in the manual is the definition of its layers. */
@Tag("slow")
class CoreLayersTest {
    private static final String ROOT = Warren.class.getPackageName();
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z.]+)` \\|");
    private static final JavaClasses CORE = new ClassFileImporter()
            .importUrl(Warren.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void the_table_has_each_package_once() throws IOException {
        assertThat(packages())
                .containsExactlyInAnyOrderElementsOf(
                        CORE.stream().map(JavaClass::getPackageName).distinct().toList());
    }

    @Test
    void a_package_uses_only_those_that_follow_it() throws IOException {
        List<String> packages = packages();

        assertThat(CORE.stream().flatMap(type -> type.getDirectDependenciesFromSelf().stream()))
                .filteredOn(use -> packages.contains(packageOf(use.getTargetClass())))
                .isNotEmpty()
                .filteredOn(use -> packages.indexOf(packageOf(use.getTargetClass()))
                        < packages.indexOf(packageOf(use.getOriginClass())))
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

    private static List<String> packages() throws IOException {
        return ROW.matcher(Files.readString(Path.of("../../docs/reference/architecture.md")))
                .results()
                .map(row -> row.group(1).equals(ROOT) ? ROOT : ROOT + "." + row.group(1))
                .toList();
    }
}
