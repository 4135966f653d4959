package dev.warren.system.chaos.handlers;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstanceTest {

    @Test
    void an_interrupted_run_starts_no_process_that_would_outlive_it(@TempDir Path folder) {
        var instance = new Instance(0, 1, folder);
        instance.close();

        assertThatThrownBy(() -> instance.start(Map.of(), "")).hasMessageContaining("its run has ended");
    }
}
