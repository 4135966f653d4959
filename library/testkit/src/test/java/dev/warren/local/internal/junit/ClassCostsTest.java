package dev.warren.local.internal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassCostsTest {
    @Test
    void classes_that_run_at_the_same_time_share_the_cpu_time(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("costs");
        var cpu = new AtomicLong(5000);
        var costs = new ClassCosts(file.toString(), cpu::get);

        costs.started("Long");
        cpu.addAndGet(100);
        costs.started("Short");
        cpu.addAndGet(60);
        costs.finished("Short");
        cpu.addAndGet(7);
        costs.finished("Long");

        assertThat(Files.readAllLines(file))
                .map(line -> line.split("\t"))
                .map(fields -> fields[3] + " " + fields[1])
                .containsExactly("Short 30", "Long 137");
    }

    @Test
    void the_cpu_time_includes_that_of_this_jvm() {
        long own =
                ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();

        assertThat(ProcessTree.cpuMillis()).isGreaterThanOrEqualTo(own);
    }
}
