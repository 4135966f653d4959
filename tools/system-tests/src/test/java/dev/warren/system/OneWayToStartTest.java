package dev.warren.system;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.warren.fixtures.RabbitCluster;
import dev.warren.local.internal.servers.LocalPostgres;
import dev.warren.local.internal.servers.RabbitNode;
import dev.warren.system.launcher.ProcessLauncher;

/** The tests and the lab start a shop with the launcher's code, so they run what users run. */
@AnalyzeClasses(
        packages = {
            "dev.warren.system.commands",
            "dev.warren.system.launcher",
            "dev.warren.system.rig",
            "dev.warren.system.bench",
            "dev.warren.system.chaos",
            "dev.warren.system.timings"
        },
        importOptions = DoNotIncludeTests.class)
@ArchTag("slow")
class OneWayToStartTest {

    /** These run jcmd, RabbitMQ's PerfTest, the programs in tools/contest, and {@code ./warren} itself. */
    private static final String RUN_OTHER_PROGRAMS = ".*\\.(StopDiagnostics|PerfTest|ContestantProcess|IsolatedShop)";

    @ArchTest
    static final ArchRule one_class_starts_the_processes_of_a_shop = noClasses()
            .that()
            .doNotBelongToAnyOf(ProcessLauncher.class)
            .and()
            .haveNameNotMatching(RUN_OTHER_PROGRAMS)
            .should()
            .accessTargetWhere(target(owner(type(ProcessBuilder.class).or(type(Runtime.class))))
                    .and(target(nameMatching("start|startPipeline|exec"))));

    /** The exception is the fault run of the handlers, which has no shop, and needs a primary with standbys. */
    @ArchTest
    static final ArchRule the_lab_gets_its_servers_from_the_harness = noClasses()
            .that()
            .resideOutsideOfPackages("dev.warren.system.launcher", "dev.warren.system.rig")
            .and()
            .haveNameNotMatching(".*\\.chaos\\.handlers\\.Databases")
            .should()
            .accessTargetWhere(target(owner(
                            type(RabbitNode.class).or(type(RabbitCluster.class)).or(type(LocalPostgres.class))))
                    .and(target(nameMatching("start"))));
}
