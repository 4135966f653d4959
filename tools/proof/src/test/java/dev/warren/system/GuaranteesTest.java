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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each guarantee in the manual names tests that CI runs. */
class GuaranteesTest {
    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();
    private static final Path PAGE = PROJECT.resolve("docs/reference/guarantees.md");
    private static final Pattern MENTION = Pattern.compile("`(\\w+(?:Test|IT))`(†?)");
    private static final Pattern CONDITION = Pattern.compile("@(Enabled|Disabled)\\w*");
    private static final Pattern ONLY_WHEN_LONG =
            Pattern.compile("(@Enabled|@Disabled|assume)\\w*\\([^;{]*\"warren\\.long\"");

    @Test
    void each_guarantee_names_a_test() throws IOException {
        assertThat(Files.readString(PAGE).split("\n\n(?=\\*\\*|#)"))
                .filteredOn(paragraph -> paragraph.startsWith("**"))
                .isNotEmpty()
                .allSatisfy(guarantee -> assertThat(guarantee).containsPattern(MENTION));
    }

    @Test
    void the_named_tests_exist_are_never_disabled_and_are_marked_if_slow() throws IOException {
        List<Path> tests = Sources.ofTests();
        assertThat(MENTION.matcher(Files.readString(PAGE)).results())
                .isNotEmpty()
                .allSatisfy(mention -> assertThat(tests)
                        .filteredOn(test -> test.endsWith(mention.group(1) + ".java"))
                        .as(mention.group())
                        .isNotEmpty()
                        .allSatisfy(test -> {
                            String source = Files.readString(test);
                            assertThat(CONDITION.matcher(source).results().map(it -> it.group()))
                                    .as("conditions that can skip %s", test)
                                    .isEmpty();
                            assertThat(source.contains("\n@Tag(\"slow\")"))
                                    .as("%s is tagged slow", test)
                                    .isEqualTo(!mention.group(2).isEmpty());
                        }));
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
        write(project.resolve("docs/reference/guarantees.md"), "`RanIT`, `PartlyIT`†, `AbsentIT` and `TwinIT`.");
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
                        "The manual names these tests as proof of a guarantee. Their reports give the reasons.");
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
