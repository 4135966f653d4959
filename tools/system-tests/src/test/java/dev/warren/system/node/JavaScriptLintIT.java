package dev.warren.system.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.rig.NeedsNoSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsNoSystem
@Tag("slow")
class JavaScriptLintIT {

    @Test
    void the_new_scripts_follow_the_recommended_rules() throws IOException {
        var outcome = NodePrograms.run("lint.mjs", Path.of("../..").toAbsolutePath());

        assertThat(outcome.succeeded()).as(outcome.tail()).isTrue();
    }

    @Test
    void a_mistake_fails_only_a_new_script(@TempDir Path project) throws IOException {
        Path folder = Files.createDirectories(project.resolve("examples/checkout"));
        Files.writeString(folder.resolve("checkout.js"), "documnet.close();");
        Files.writeString(folder.resolve("coupons.js"), "documnet.close();");

        var outcome = NodePrograms.run("lint.mjs", project);

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.tail()).contains("coupons.js:1", "no-undef", "1 files checked");
    }
}
