package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import dev.warren.system.documents.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each guarantee in the manual has tests that CI runs. */
class GuaranteesTest {
    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();
    private static final Path PAGE = PROJECT.resolve("docs/reference/guarantees.md");
    private static final Path LIST = PROJECT.resolve("tools/guarantees.txt");
    private static final Pattern BOLD = Pattern.compile("(?s)\\*\\*(.+?)\\.?\\*\\*");
    private static final Pattern TESTS = Pattern.compile("(?m)^ +Tests: (.+)");
    private static final Pattern CONDITION = Pattern.compile("@(Enabled|Disabled)\\w*");
    private static final Pattern ONLY_WHEN_LONG =
            Pattern.compile("(@Enabled|@Disabled|assume)\\w*\\([^;{]*\"warren\\.long\"");

    @Test
    void each_guarantee_of_the_manual_is_in_the_list() throws IOException {
        assertThat(BOLD.matcher(Files.readString(PAGE)).results())
                .map(it -> it.group(1).replaceAll("\\s+", " ") + ".")
                .as("the bold statements of %s, each of which begins an entry of %s", PAGE, LIST)
                .isNotEmpty()
                .isSubsetOf(entries().map(it -> it.split("\n", 2)[0]).toList());
    }

    @Test
    void each_guarantee_names_a_test() throws IOException {
        assertThat(entries()).isNotEmpty().allSatisfy(it -> assertThat(it).containsPattern(TESTS));
    }

    @Test
    void the_named_tests_exist_and_are_never_disabled() throws IOException {
        List<Path> tests = Sources.ofTests();
        var names = TESTS.matcher(Files.readString(LIST))
                .results()
                .flatMap(line -> Stream.of(line.group(1).split(" ")))
                .distinct();

        assertThat(names)
                .isNotEmpty()
                .allSatisfy(name -> assertThat(tests)
                        .filteredOn(test -> test.endsWith(name + ".java"))
                        .as(name)
                        .isNotEmpty()
                        .allSatisfy(test -> assertThat(CONDITION
                                        .matcher(Files.readString(test))
                                        .results()
                                        .map(it -> it.group()))
                                .as("conditions that can skip %s", test)
                                .isEmpty()));
    }

    @Test
    void no_test_runs_only_in_the_long_form() throws IOException {
        var conditional = new ArrayList<Path>();
        for (Path test : Sources.ofTests()) {
            if (ONLY_WHEN_LONG.matcher(Files.readString(test)).find()) {
                conditional.add(test);
            }
        }
        assertThat(conditional).isEmpty();
    }

    @Test
    void after_a_run_the_check_names_each_test_that_was_skipped_or_did_not_run(@TempDir Path project)
            throws IOException {
        write(project.resolve("tools/guarantees.txt"), """
                Nothing is lost.
                    Tests: RanIT PartlyIT
                    Tests: AbsentIT TwinIT
                """);
        for (String test : List.of("RanIT", "PartlyIT", "AbsentIT", "TwinIT", "UnnamedIT")) {
            write(project.resolve("one/src/test/java/shop/" + test + ".java"), "");
        }
        write(project.resolve("other/src/test/java/shop/TwinIT.java"), "");
        write(project.resolve("one/target/failsafe-reports/TEST-shop.RanIT.xml"), """
                <testsuite>
                  <testcase name="a" classname="shop.RanIT$Nested" time="1"/>
                  <testcase name="a" classname="shop.TwinIT" time="1"/>
                  <testcase name="a" classname="shop.PartlyIT" time="1"/>
                  <testcase name="b" classname="shop.PartlyIT" time="0">
                    <skipped message="needs Docker"/>
                  </testcase>
                  <testcase name="a" classname="shop.UnnamedIT" time="0">
                    <skipped/>
                  </testcase>
                </testsuite>
                """);

        var outcome = Command.of(PROJECT.resolve("tools/check-guarantees").toString(), project.toString())
                .run();

        assertThat(outcome.exitCode()).isOne();
        assertThat(outcome.lines())
                .containsExactly(
                        "GUARANTEE_NOT_TESTED: shop.AbsentIT in one did not run",
                        "GUARANTEE_NOT_TESTED: shop.PartlyIT in one skipped a test",
                        "GUARANTEE_NOT_TESTED: shop.TwinIT in other did not run",
                        "These tests are named in tools/guarantees.txt. Their reports give the reasons.");
    }

    private static Stream<String> entries() throws IOException {
        return Stream.of(Files.readString(LIST).split("\n\n")).filter(it -> !it.startsWith("#"));
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
