package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestReportTest {
    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    @Test
    void the_report_ranks_classes_by_cpu_time_and_adds_up_their_runs(@TempDir Path folder) throws IOException {
        String maven = """
                printf '9000\\t1000\\t%s/core\\tWaitsIT\\n' "$(pwd -P)" >>test.log.costs
                printf '2000\\t1500\\t%s/core\\tWorksIT\\n' "$(pwd -P)" "$(pwd -P)" >>test.log.costs
                echo '[INFO] Tested core in 12 s'
                echo '[INFO] Measured phase build: 20 s, 31 CPU-s'""";
        String report = "cd \"$0\" && { until [ -f test.log.costs ]; do sleep 0.1; done\n%s\n} | \"$1\" test.log"
                .replace("%s", maven);

        var outcome = Command.of("sh", "-c", report, folder.toString(), PROJECT + "/tools/test-report")
                .run();

        assertThat(Files.readAllLines(folder.resolve("test-times.tsv")))
                .containsExactly(
                        "20\t31\tphase\tbuild",
                        "12\t4\tmodule\tcore",
                        "4\t3\tclass\tcore\tWorksIT",
                        "9\t1\tclass\tcore\tWaitsIT");
        assertThat(outcome.lines())
                .map(it -> it.strip().replaceAll(" +", " "))
                .containsSubsequence("20 31 build", "4 3 core WorksIT", "9 1 core WaitsIT");
    }
}
