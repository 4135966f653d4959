package dev.warren.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OldestBrokerTest {
    @TempDir
    Path sources;

    @Test
    void a_module_needs_it_once_a_test_has_the_tag() throws IOException {
        Path folder = Files.createDirectories(sources.resolve("dev/warren"));
        Files.writeString(folder.resolve("OtherIT.java"), "/** Not for the tag broker-version. */ class OtherIT {}");
        assertThat(OldestBroker.mayHaveTests("broker-version", sources)).isFalse();

        Files.writeString(folder.resolve("TaggedIT.java"), "@Tag(\"broker-version\") class TaggedIT {}");
        assertThat(OldestBroker.mayHaveTests("broker-version", sources)).isTrue();
    }

    @Test
    void a_module_without_tests_does_not_need_it() {
        Path missing = sources.resolve("missing");

        assertThat(OldestBroker.mayHaveTests("broker-version", missing)).isFalse();
    }

    @Test
    void a_long_run_needs_it_in_every_module() {
        assertThat(OldestBroker.mayHaveTests("!slow", sources)).isTrue();
    }
}
