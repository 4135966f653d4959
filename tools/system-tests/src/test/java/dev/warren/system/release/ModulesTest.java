package dev.warren.system.release;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.documents.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ModulesTest {
    private static final Path PROJECT = Path.of("../..");

    /** Each depends on the one before it. */
    private static final List<String> TOOLS = List.of("admin", "launcher", "harness", "lab", "system-tests");

    @Test
    void a_tool_depends_on_the_one_before_it_and_on_no_later_one() {
        for (int i = 0; i < TOOLS.size(); i++) {
            assertThat(dependencies("tools/" + TOOLS.get(i)))
                    .as(TOOLS.get(i))
                    .containsAll(TOOLS.subList(Math.max(0, i - 1), i))
                    .doesNotContainAnyElementsOf(TOOLS.subList(i, TOOLS.size()));
        }
    }

    @Test
    void no_other_module_of_the_shop_or_the_library_depends_on_a_tool() {
        assertThat(new Pom(PROJECT.resolve("pom.xml")).all("modules/module | profiles/profile[id='shop']//module"))
                .filteredOn(module -> !TOOLS.contains(module.replace("tools/", "")))
                .contains("library/core", "order-service", "tools/fixtures")
                .allSatisfy(module -> assertThat(dependencies(module)).doesNotContainAnyElementsOf(TOOLS));
    }

    @Test
    void no_package_is_split_over_two_modules() throws IOException {
        Map<String, Set<String>> modulesByPackage = Sources.ofProduct().stream()
                .map(file -> file.getParent().toString().split("/src/main/java"))
                .filter(parts -> parts.length == 2)
                .collect(groupingBy(parts -> parts[1], mapping(parts -> parts[0], toSet())));

        assertThat(modulesByPackage.entrySet())
                .isNotEmpty()
                .filteredOn(it -> it.getValue().size() > 1)
                .isEmpty();
    }

    private static List<String> dependencies(String module) {
        return new Pom(PROJECT.resolve(module + "/pom.xml")).all("//dependency[groupId='dev.warren']/artifactId");
    }
}
