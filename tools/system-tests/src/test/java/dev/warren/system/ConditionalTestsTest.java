package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code tools/conditional-tests} on a small repository. */
class ConditionalTestsTest {
    private static final Path SCRIPT = Path.of("../conditional-tests").toAbsolutePath();
    private static final List<String> PARTS =
            List.of("lab", "test-runner", "release", "site", "middle-spring-boot-versions");
    private static final int DAY = 24;

    @TempDir
    private Path project;

    private int hour;

    @BeforeEach
    void createProject() throws IOException {
        for (String test : List.of("bench/ReportTest", "bench/Figures", "NamedIT", "simulation/SmallScopeTest")) {
            write("tools/lab/src/test/java/" + test + ".java", "");
        }
        for (String test : List.of("SelectedTestsIT", "release/ReleaseIT", "e2e/JourneyIT")) {
            write("tools/system-tests/src/test/java/" + test + ".java", "");
        }
        write("tools/guarantees.txt", "Nothing is lost.\n    Tests: OtherIT NamedIT\n");
        write("tools/spring-versions/pom.xml", "<module>%s</module>\n".repeat(4).formatted("1", "2", "3", "4"));
        write(".gitignore", ".warren/\n");
        write("pom.xml", "");
        shell("git init -q");
        commit(1, 0);
    }

    @Test
    void a_change_of_the_product_skips_only_tests_of_the_tooling_that_no_guarantee_names() throws IOException {
        write("order-service/Order.java", "");
        commit(30, DAY);

        assertThat(decide("").lines())
                .contains("--projects=!tools/spring-versions/2,!tools/spring-versions/3")
                .anyMatch(line -> line.matches("-Dsurefire.excludesFile=/.*/.warren/skipped/classes"))
                .anyMatch(line -> line.matches("-Dfailsafe.excludesFile=/.*/.warren/skipped/classes"))
                .anyMatch(line -> line.matches("SKIPPED: site, because nothing has changed since .* tools/site .*"));
        assertThat(skipped()).isEqualTo(PARTS);
        assertThat(Files.readAllLines(project.resolve(".warren/skipped/classes")))
                .containsExactly("**/*$*", "bench/ReportTest.java", "SelectedTestsIT.java", "release/ReleaseIT.java");
    }

    @Test
    void a_change_is_recent_until_both_thirty_commits_and_twelve_hours_have_followed() throws IOException {
        write("tools/site/build.js", "");
        commit(1, DAY);
        commit(30, 11);
        assertThat(decide("").lines()).anyMatch(line -> line.startsWith("RUNS: site, because tools/site/build.js"));
        assertThat(skipped()).contains("lab").doesNotContain("site");

        write("tools/lab/Lab.java", "");
        commit(1, DAY);
        commit(29, DAY);
        decide("");
        assertThat(skipped()).contains("site").doesNotContain("lab");
    }

    @Test
    void a_change_counts_before_it_is_committed_and_the_root_pom_concerns_every_part() throws IOException {
        write("library/spring-boot/New.java", "");
        assertThat(decide("HEAD").lines()).noneMatch(line -> line.startsWith("--projects"));
        assertThat(skipped()).containsExactly("lab", "test-runner", "release", "site");

        write("pom.xml", "changed");
        decide("HEAD");
        assertThat(skipped()).isEmpty();
    }

    @Test
    void everything_runs_on_request_in_a_shallow_clone_and_without_a_history() {
        commit(30, DAY);
        String all = "All conditional tests run, because there is no earlier commit to compare with.";
        assertThat(decide("none").lines()).containsExactly(all);
        assertThat(decide("misspelled").succeeded()).isFalse();

        assertThat(shell("git clone -q --depth 5 \"file://$PWD\" clone && cd clone && \"$1\"")
                        .lines())
                .containsExactly(all);
        assertThat(shell("cd clone && rm -rf .git && \"$1\"").lines()).containsExactly(all);
    }

    private Command.Outcome decide(String argument) {
        return shell("\"$1\" " + argument);
    }

    private List<String> skipped() {
        return PARTS.stream()
                .filter(part -> Files.exists(project.resolve(".warren/skipped/" + part)))
                .toList();
    }

    private void commit(int count, int hoursLater) {
        hour += hoursLater;
        String commit = "GIT_COMMITTER_DATE='@" + (1_800_000_000L + hour * 3600L) + " +0000' git -c user.name=Test"
                + " -c user.email=test@example.org -c maintenance.auto=false commit -q --allow-empty -m Change";
        var outcome = shell("git add . && for i in $(seq " + count + "); do " + commit + " || exit; done");
        assertThat(outcome.succeeded()).as(outcome.tail()).isTrue();
    }

    private Command.Outcome shell(String commands) {
        return new Command(
                        List.of("sh", "-c", "cd \"$0\" && " + commands, project.toString(), SCRIPT.toString()),
                        Map.of("GIT_CONFIG_GLOBAL", "/dev/null"))
                .run();
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(project.resolve(file).getParent());
        Files.writeString(project.resolve(file), text);
    }
}
