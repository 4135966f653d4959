package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import dev.warren.system.topology.DescribedService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deleting or renaming a source file is an edit like any other. */
class DeletedSourcesTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"rm $file", "mv $file $file.old"})
    void the_script_notices_it(String edit) throws IOException {
        String script = Files.readString(Path.of("../../warren"));
        int begin = script.indexOf("changed_since() {");
        create("service/src/main/resources/V001__draft.sql");

        var outcome = Command.of(
                        "sh",
                        "-ec",
                        script.substring(begin, script.indexOf("\n}\n", begin)) + """

                }
                root=$0 file=$0/service/src/main/resources/V001__draft.sql
                find "$root" -exec touch -t 202001010000 {} +
                touch -t 202101010000 "$root/built"
                changed_since "$root/built" "$root/service" || echo unchanged
                eval "$1"
                changed_since "$root/built" "$root/service" && echo changed
                """,
                        folder.toString(),
                        edit)
                .run();

        assertThat(outcome.lines()).containsExactly("unchanged", "changed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "forwarder",
                "loyalty",
                "micronaut",
                "micronaut-rabbitmq",
                "plain-java",
                "saga",
                "spring-boot",
                "stock"
            })
    void a_template_discards_its_copies_but_keeps_what_runs_if_the_build_fails(String template) throws IOException {
        Path copy = create("target/classes/db/migration/V900__draft.sql");
        Path jar = create("target/service.jar");
        Path library = create("target/lib/library.jar");
        String build = DescribedService.buildCommand(Path.of("../../examples", template))
                .orElseThrow();

        Command.of("sh", "-c", "mvn() { false; }; cd \"$0\" && " + build, folder.toString())
                .run();

        assertThat(copy).doesNotExist();
        assertThat(jar).exists();
        assertThat(library).exists();
    }

    private Path create(String name) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.createFile(folder.resolve(name));
    }
}
