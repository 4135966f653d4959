package dev.warren.system.chaos;

import dev.warren.internal.support.FailPoint;
import dev.warren.system.admin.WritingCommand;
import dev.warren.system.chaos.Schedule.Planned;
import dev.warren.system.chaos.runner.FaultRunner;
import dev.warren.system.chaos.runner.FaultRunner.Result;
import dev.warren.system.chaos.runner.RunFolder;
import dev.warren.system.launcher.Home;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.Site;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Halts the real services at every fail point under load, and checks that nothing was lost. */
@Command(
        name = "crash-matrix",
        description = "Crash the services of an isolated system repeatedly under load, at every fail point (a"
                + " marked step such as just before a commit). Then check that nothing was lost.")
public final class CrashMatrixCommand extends WritingCommand {

    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final String ROW = "%-24s %7s  %s";

    @Option(
            names = "--times",
            defaultValue = "20",
            description = "Number of crashes at each fail point (default: ${DEFAULT-VALUE}).")
    private int times;

    @Option(names = "--seed", description = "Repeat the crashes of this seed (default: a new seed, which is printed).")
    private @Nullable Long seed;

    @Option(
            names = "--stripe",
            description = "Use the Stripe client with a fake Stripe server instead of the simulated provider.")
    private boolean stripe;

    @Override
    public Integer call() throws Exception {
        var plan = Plan.crashMatrix(seed(seed), atLeast(1, "--times", times), IDLE);
        Home home = Home.here();
        Path path = home.local().resolve("crash-matrix/" + plan.seed());
        try (var folder = RunFolder.announced(path, plan.seed(), home, out());
                var rig = Rig.at(new Site(home.project(), folder.rig(), home.programs(), plan.environment())
                        .withStripe(stripe));
                var shop = new ShopWorkload(plan, rig, folder)) {
            return new FaultRunner<>(shop, folder, out())
                    .run(plan.schedule(), result -> report(result, plan.seed()))
                    .exitCode();
        }
    }

    static List<String> report(Result<Planned> result, long seed) {
        List<Crash> crashes = result.faults().stream()
                .filter(it -> it.failures().isEmpty())
                .map(it -> Crash.parse(it.planned().target()))
                .toList();
        var lines = new ArrayList<>(List.of(ROW.formatted("fail point", "crashes", "crashes by service")));
        for (FailPoint point : FailPoint.ofDeciders()) {
            List<Crash> there =
                    crashes.stream().filter(it -> it.point() == point).toList();
            var byService =
                    there.stream().collect(Collectors.groupingBy(Crash::service, TreeMap::new, Collectors.counting()));
            lines.add(ROW.formatted(point, there.size(), byService));
        }
        lines.add("fail points %s, crashes %s, violations %s, seed %s"
                .formatted(
                        FailPoint.ofDeciders().length,
                        crashes.size(),
                        result.violations().size(),
                        seed));
        return lines;
    }
}
