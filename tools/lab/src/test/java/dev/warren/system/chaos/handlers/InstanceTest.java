package dev.warren.system.chaos.handlers;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstanceTest {

    @Test
    void an_interrupted_run_starts_no_process_that_would_outlive_it(@TempDir Path folder) {
        var instance = Instance.of(0, folder, Map::of);
        instance.close();

        assertThatThrownBy(instance.process()::launch).hasMessageContaining("its test system is closed");
    }
}
