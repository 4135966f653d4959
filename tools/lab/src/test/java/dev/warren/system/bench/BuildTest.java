package dev.warren.system.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildTest {

    private static final String BUILDS = """
            target=$(dirname "$0")/tools/lab/target
            mkdir -p "$target" && echo %s >"$target/lab.jar"
            """;

    @TempDir
    Path folder;

    private final List<String> output = new ArrayList<>();

    @Test
    void a_commit_is_built_once_and_a_branch_that_has_moved_is_built_again() throws IOException {
        commit(BUILDS.formatted("first"));
        Build first = find("HEAD");
        assertThat(find("HEAD")).isEqualTo(first);
        assertThat(output).hasSize(1);

        commit(BUILDS.formatted("second"));
        assertThat(find("HEAD").jar()).hasContent("second");
        assertThat(find("HEAD~1").project()).isEqualTo(first.project());
        assertThat(output).hasSize(2);
    }

    @Test
    void a_failed_build_is_reported_and_not_reused() throws IOException {
        commit("echo cannot find symbol; exit 1");
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> find("HEAD")).hasMessageContainingAll("could not be built", "cannot find symbol");
        }
    }

    @Test
    void an_unknown_revision_is_refused() throws IOException {
        commit(BUILDS.formatted("first"));
        assertThatThrownBy(() -> find("v9.9")).hasMessageContainingAll("--against must be", "'v9.9'");
    }

    @Test
    void a_folder_must_be_built_and_must_contain_the_launcher() throws IOException {
        Files.writeString(folder.resolve("warren"), "");
        assertThatThrownBy(() -> find(folder.toString())).hasMessageContaining("is not built");

        Files.createFile(
                Files.createDirectories(folder.resolve("tools/lab/target")).resolve("lab.jar"));
        Build build = find(folder.toString());
        assertThat(build.project()).isEqualTo(folder);
        // The classes of this build must not be a fallback for those that the other build lacks.
        assertThatThrownBy(() -> build.deployment(folder.resolve("system"), folder.resolve("programs")))
                .isInstanceOfSatisfying(
                        LocalException.class, it -> assertThat(it.code()).isEqualTo("BUILD_INCOMPATIBLE"));
    }

    @Test
    void a_release_from_before_the_lab_runs_from_its_own_jar_and_not_from_a_leftover_one() throws IOException {
        Files.writeString(folder.resolve("warren"), "");
        Files.createFile(
                Files.createDirectories(folder.resolve("tools/lab/target")).resolve("lab.jar"));
        Path proof = Files.createDirectories(folder.resolve("tools/proof/target"));
        Files.createFile(proof.resolveSibling("pom.xml"));
        assertThatThrownBy(() -> find(folder.toString())).hasMessageContaining("is not built");

        Path jar = Files.createFile(proof.resolve("proof.jar"));
        assertThat(find(folder.toString()).jar()).isEqualTo(jar);
    }

    private Build find(String name) throws IOException {
        return Build.of(name, folder, folder.resolve("builds"), output::add);
    }

    private void commit(String script) throws IOException {
        Files.writeString(folder.resolve("warren"), script);
        var outcome = Command.of("sh", "-c", """
                        cd "$0" && git init -q && git add warren &&
                        git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit -qm next
                        """, folder.toString()).run();
        assertThat(outcome.succeeded()).as(outcome.tail()).isTrue();
    }
}
