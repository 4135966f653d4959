package dev.warren.system.monitoring;

import dev.warren.fixtures.TestTool;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Command.Outcome;
import java.nio.file.Path;

/** Prometheus' own tool, which knows what is right in its files. Without it a test is left out. */
final class Promtool {

    private Promtool() {}

    /** Blocks until it ends. */
    static Outcome run(String... arguments) {
        return Command.of(TestTool.PROMTOOL.orLeaveOut().toString(), arguments).run();
    }

    /** Whether what a service tells is as it should be; it says nothing about what is. */
    static Outcome checkMetrics(Path scraped) {
        String promtool = TestTool.PROMTOOL.orLeaveOut().toString();
        return Command.of("sh", "-c", "\"$0\" check metrics < \"$1\"", promtool, scraped.toString())
                .run();
    }
}
