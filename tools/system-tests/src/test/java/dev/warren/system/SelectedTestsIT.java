package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import dev.warren.system.rig.SharedRig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Runs {@code ./warren test NAME} with the real root POM on two small modules, of which "app" depends on "base". */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("one build at a time")
@Order(SharedRig.LAST_BUT_ONE)
class SelectedTestsIT {
    private static final List<String> BUILD_FILES = List.of(
            "warren",
            "mvnw",
            "tools/find-tests",
            "tools/test-report",
            ".mvn/jvm.config",
            ".mvn/discard-outdated-classes.xml",
            ".mvn/wrapper/maven-wrapper.properties");

    private static final String POM = """
            <project>
                <modelVersion>4.0.0</modelVersion>
                <parent><groupId>dev.warren</groupId><artifactId>warren</artifactId><version>0.1.0-SNAPSHOT</version></parent>
                <artifactId>%s</artifactId>
                <dependencies>%s</dependencies>
            </project>""";

    private static final String TEST = """
            import static org.junit.jupiter.api.Assertions.*;
            class %s { @org.junit.jupiter.api.Test void check() { %s } }""";

    @TempDir
    private Path project;

    /** A build without a time limit takes only the CPU time that the last tests with a shop leave. */
    private String niceness = "19";

    @BeforeEach
    void createProject() throws IOException {
        for (String file : BUILD_FILES) {
            Files.createDirectories(project.resolve(file).getParent());
            Files.copy(Path.of("../..", file), project.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        write(
                "pom.xml",
                Files.readString(Path.of("../../pom.xml"))
                        .replaceAll("<module>.*</module>", "")
                        .replaceFirst("<modules>", "$0<module>base</module><module>app</module>"));
        // Last, so that it is newer than the POM, and is not built again.
        Files.copy(
                Path.of("../test-queue/target/test-queue.jar"),
                Files.createDirectories(project.resolve("tools/test-queue/target"))
                        .resolve("test-queue.jar"));
        write("base/pom.xml", POM.formatted("base", ""));
        write("app/pom.xml", POM.formatted("app", """
                <dependency><groupId>dev.warren</groupId><artifactId>base</artifactId><version>${project.version}</version></dependency>"""));
        setLimit(1);
        write("app/src/main/java/App.java", "class App { static int limit() { return Base.LIMIT; } }");
        writeTest("base", "BaseTest", "assertTrue(Base.LIMIT > 0);");
        // The compiler copies a constant into the classes that use it, so outdated classes have the old value.
        writeTest("app", "AppTest", """
                assertEquals("1 1 kept", App.limit() + " " + Base.LIMIT
                        + (App.class.getResource("/old.sql") == null ? " deleted" : " kept"));""");
        write("base/src/main/resources/old.sql", "");
    }

    @Test
    void only_what_has_changed_is_built_even_if_an_earlier_run_has_built_the_change() throws IOException {
        assertThat(run(0, "AppTest")).contains("1 passed, 0 failed").doesNotContain("BaseTest");
        assertThat(project.resolve("base/target/test-classes")).doesNotExist();
        assertThat(project.resolve(".warren/test-times.tsv"))
                .content()
                .contains("\tphase\tbuild\n", "\tstep\t", "\tmodule\tapp\n", "\tclass\tapp\tAppTest\n");

        assertThat(run(1, "AppTest#misspelled")).contains("NO_TESTS_RAN");
        assertThat(project.resolve(".warren/test.log")).content().doesNotContain("Compiling", "Building jar");

        setLimit(2);
        Files.delete(project.resolve("base/src/main/resources/old.sql"));
        Files.delete(project.resolve("base/src/main/resources"));
        assertThat(run(0, "BaseTest")).contains("1 passed, 0 failed");

        assertThat(run(1, "AppTest")).contains("but was: <2 2 deleted>");
    }

    @Test
    void neither_a_failure_nor_a_crash_hides_the_results_of_a_dependent_module() throws IOException {
        niceness = "0";
        // It ends only after the test of "app", which therefore must not wait for it.
        writeTest("base", "BaseTest", """
                assertTimeoutPreemptively(java.time.Duration.ofMinutes(2), () -> {
                    while (!new java.io.File("../app/target/surefire-reports/AppTest.txt").exists()) Thread.sleep(100);
                });
                fail("1 < 2");""");
        assertThat(run(1, "*Test"))
                .contains("TEST-BaseTest.xml\n  check: 1 < 2\n1 passed, 1 failed")
                .containsPattern("ok .* AppTest");

        writeTest("base", "BaseTest", "Runtime.getRuntime().halt(1);");
        assertThat(run(1, "*Test", "-q"))
                .contains("Crashed tests")
                .containsPattern("1 passed, 0 failed.*\nFAILED: .*maven-surefire-plugin.* on project base");
    }

    @Test
    void a_null_error_fails_every_run_although_an_earlier_build_has_compiled_the_class() throws IOException {
        write("base/pom.xml", POM.formatted("base", """
                <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>"""));
        write(
                "base/src/main/java/Name.java",
                "@org.jspecify.annotations.NullMarked class Name { String get() { return null; } }");
        run(0, "AppTest");

        assertThat(run(1, "BaseTest")).contains("[NullAway]");
        assertThat(run(1, "BaseTest")).contains("[NullAway]");
    }

    @Test
    void a_null_error_also_fails_a_run_that_checks_the_code_beside_the_last_tests() throws IOException {
        write("base/pom.xml", POM.formatted("base", """
                <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>"""));
        write(
                "base/src/main/java/Name.java",
                "@org.jspecify.annotations.NullMarked class Name { String get() { return null; } }");
        write(
                "app/pom.xml",
                Files.readString(project.resolve("app/pom.xml"))
                        .replace("</project>", "<properties><test.alone>true</test.alone></properties></project>"));

        assertThat(run(1, "*Test"))
                .contains("[NullAway]", "2 passed, 0 failed", "system-tests", "the ten most costly classes")
                .containsPattern("FAILED: .*error-prone.* on project base");
    }

    @Test
    void a_second_run_in_the_same_checkout_is_refused() throws IOException {
        write(".warren/test.pid", Long.toString(ProcessHandle.current().pid()));

        assertThat(run(1, "AppTest")).startsWith("TESTS_RUNNING: ");
        assertThat(project.resolve(".warren/test.pid")).exists();
    }

    @Test
    void a_compilation_error_or_an_unknown_name_fails_the_command() throws IOException {
        write("base/src/main/java/Base.java", "class Base {");

        assertThat(run(1, "AppTest")).contains("COMPILATION ERROR", "Base.java", "NO_TESTS_RAN");
        assertThat(run(1, "OtherTest")).startsWith("NO_SUCH_TEST: there is no test class 'OtherTest'");
        assertThat(run(1, "other"))
                .startsWith("NO_SUCH_TEST: there is no module 'other'")
                .contains("app base");
    }

    private String run(int exitCode, String name, String... options) {
        var words = new ArrayList<>(
                List.of("nice", "-n", niceness, project.resolve("warren").toString(), "test", name));
        words.addAll(List.of(options));
        var outcome = new Command(words, Map.of()).run();
        String output = String.join("\n", outcome.lines());
        assertThat(outcome.exitCode()).as(output).isEqualTo(exitCode);
        return output;
    }

    private void setLimit(int limit) throws IOException {
        write("base/src/main/java/Base.java", "class Base { static final int LIMIT = " + limit + "; }");
    }

    private void writeTest(String module, String name, String body) throws IOException {
        write(module + "/src/test/java/" + name + ".java", TEST.formatted(name, body));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(project.resolve(file).getParent());
        Files.writeString(project.resolve(file), text);
    }
}
