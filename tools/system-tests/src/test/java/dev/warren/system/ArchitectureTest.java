package dev.warren.system;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.warren.events.EventContract;
import dev.warren.internal.amqp.Delivery;
import dev.warren.system.documents.Sources;
import dev.warren.system.text.Progress;
import dev.warren.system.topology.DescribedService;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.text.DecimalFormat;
import java.text.MessageFormat;
import java.text.NumberFormat;
import java.text.SimpleDateFormat;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;

/** Dependencies point one way: services → service-support → library, services → events-schema, tools → everything. */
@AnalyzeClasses(packages = "dev.warren", importOptions = DoNotIncludeTests.class)
@ArchTag("slow")
class ArchitectureTest {

    /** A service's package is named as its database is. */
    private static final List<String> PACKAGES =
            SystemTopology.SERVICES.stream().map(DescribedService::database).toList();

    private static final String[] SERVICES =
            PACKAGES.stream().map("dev.warren.%s.."::formatted).toArray(String[]::new);

    private static final String[] LIBRARY = {
        "dev.warren", "dev.warren.messaging..", "dev.warren.saga", "dev.warren.internal.."
    };

    /** Of the engine only {@link EventContract} knows what it has to tell it. */
    @ArchTest
    static final ArchRule the_events_stand_alone = noClasses()
            .that()
            .resideInAPackage("dev.warren.events..")
            .and()
            .doNotBelongToAnyOf(EventContract.class)
            .should()
            .dependOnClassesThat(resideInAPackage("dev.warren..").and(not(resideInAPackage("dev.warren.events.."))));

    @ArchTest
    static final ArchRule the_core_knows_no_business_event_and_no_other_module = noClasses()
            .that()
            .resideInAnyPackage(LIBRARY)
            .should()
            .dependOnClassesThat(resideInAPackage("dev.warren..").and(not(resideInAnyPackage(LIBRARY))));

    @ArchTest
    static final ArchRule only_the_database_packages_borrow_connections_and_set_auto_commit = noClasses()
            .that()
            .resideInAnyPackage(LIBRARY)
            .and()
            .resideOutsideOfPackages(
                    "dev.warren.messaging.database", "dev.warren.internal.connections", "dev.warren.internal.jdbc")
            .should()
            .accessTargetWhere(target(owner(assignableTo(DataSource.class))).and(target(name("getConnection"))))
            .orShould()
            .accessTargetWhere(target(owner(assignableTo(Connection.class))).and(target(name("setAutoCommit"))));

    /** The other classes acknowledge no events for handlers, but requests, dead letters, markers and a reader's place in the journal. */
    @ArchTest
    static final ArchRule one_package_acknowledges_events = noClasses()
            .that()
            .resideInAnyPackage(LIBRARY)
            .and()
            .resideOutsideOfPackage("dev.warren.internal.consume")
            .and()
            .haveNameNotMatching(
                    ".*\\.(amqp\\.Delivery|requests\\.RequestServer|deadletters\\.DeadQueueDrain|journal\\.Cursor|recovery\\.MarkerQueue)(\\$.*)?")
            .should()
            .accessTargetWhere(
                    target(owner(assignableTo(Channel.class))).and(target(nameMatching("basic(Ack|Nack|Reject)"))))
            .orShould()
            .accessTargetWhere(target(owner(type(Delivery.class))).and(target(name("acknowledge"))));

    @ArchTest
    static final ArchRule the_core_knows_no_framework = noClasses()
            .that()
            .resideInAnyPackage(LIBRARY)
            .or()
            .resideInAPackage("dev.warren.simulation..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.micronaut..", "jakarta..", "org.springframework..");

    /** Only the beans that start a service know the shop's events. */
    @ArchTest
    static final ArchRule the_http_layer_knows_only_the_core_and_the_console = noClasses()
            .that()
            .resideInAPackage("dev.warren.edge..")
            .and()
            .resideOutsideOfPackage("dev.warren.edge.beans")
            .should()
            .dependOnClassesThat(resideInAPackage("dev.warren..")
                    .and(not(resideInAnyPackage(LIBRARY)))
                    .and(not(resideInAnyPackage("dev.warren.edge..", "dev.warren.console.."))));

    @ArchTest
    static final ArchRule services_know_the_contract_the_edge_and_messaging_only = noClasses()
            .that()
            .resideInAnyPackage(SERVICES)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("dev.warren.system..", "dev.warren.local..", "dev.warren.fixtures..");

    @ArchTest
    static final ArchRule services_never_import_each_other = slices().matching(
                    "dev.warren.(" + String.join("|", PACKAGES) + ")..")
            .should()
            .notDependOnEachOther();

    /** Each package can be read on its own, after those that it imports. */
    @ArchTest
    static final ArchRule the_packages_are_free_of_cycles =
            slices().assignedFrom(new PackageOfWrittenClass()).should().beFreeOfCycles();

    /** The system tests share their packages with the tools, so they could close a cycle that main code alone does not have. */
    @ArchTest
    static void the_packages_of_the_tools_and_their_tests_are_free_of_cycles(JavaClasses unused) {
        the_packages_are_free_of_cycles.check(new ClassFileImporter().importPackages("dev.warren.system"));
    }

    /** Ending the process is the documented purpose of {@code messaging.migrations.only} and of {@code warren.fail-point}. */
    @ArchTest
    static void a_library_ends_the_process_only_where_a_setting_asks_for_it(JavaClasses unused) throws IOException {
        assertThat(librarySources("(System\\.|getRuntime\\(\\)\\s*\\.|::)(exit|halt)\\b"))
                .map(file -> file.getFileName().toString())
                .containsExactlyInAnyOrder("Engine.java", "FailPoint.java");
    }

    /** Returns the main source files of the published modules that contain a match of the pattern. */
    private static List<Path> librarySources(String regex) throws IOException {
        var pattern = Pattern.compile(regex);
        var matching = new ArrayList<Path>();
        for (Path file : Sources.ofProduct()) {
            boolean isPublished = file.startsWith("../../library") || file.startsWith("../../events-schema");
            if (isPublished && pattern.matcher(Files.readString(file)).find()) {
                matching.add(file);
            }
        }
        return matching;
    }

    /** Leaves out the classes that Micronaut generates beside each bean. */
    private static final class PackageOfWrittenClass implements SliceAssignment {

        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return type.getName().contains(".$") ? SliceIdentifier.ignore() : SliceIdentifier.of(type.getPackageName());
        }

        @Override
        public String getDescription() {
            return "packages";
        }
    }

    /** What it shared with the services it could not hold against them. */
    @ArchTest
    static final ArchRule the_checker_reckons_for_itself = noClasses()
            .that()
            .resideInAPackage("dev.warren.system.check")
            .should()
            .dependOnClassesThat(
                    resideInAPackage("dev.warren..").and(not(resideInAPackage("dev.warren.system.check"))));

    /** Text that programs read, too, would have other digits and letters elsewhere. */
    @ArchTest
    static final ArchRule nothing_is_written_in_the_language_of_the_machine = noClasses()
            .should()
            .callMethod(String.class, "toLowerCase")
            .orShould()
            .callMethod(String.class, "toUpperCase")
            .orShould()
            .callMethod(DateTimeFormatter.class, "ofPattern", String.class)
            .orShould()
            .callMethod(NumberFormat.class, "getInstance")
            .orShould()
            .callMethod(MessageFormat.class, "format", String.class, Object[].class)
            .orShould()
            .callConstructor(DecimalFormat.class, String.class)
            .orShould()
            .callConstructor(SimpleDateFormat.class, String.class);

    /** Any other draws itself into pipes and files, too, with colours. */
    @ArchTest
    static final ArchRule progress_is_shown_on_a_terminal_only = noClasses()
            .that()
            .doNotBelongToAnyOf(Progress.class)
            .should()
            .callConstructorWhere(target(owner(type(ProgressBar.class).or(type(ProgressBarBuilder.class)))));

    /** But for the simulated provider, whose slowness is what it is for. */
    @ArchTest
    static final ArchRule nothing_sleeps_where_a_message_is_handled = noClasses()
            .that()
            .resideInAnyPackage("dev.warren.messaging..", "dev.warren.internal..", "dev.warren.edge..")
            .or()
            .resideInAnyPackage(SERVICES)
            .and()
            .resideOutsideOfPackage("dev.warren.payments.provider.simulated")
            .should()
            .accessTargetWhere(target(owner(type(Thread.class))).and(target(name("sleep"))));
}
