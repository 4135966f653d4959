package dev.warren.system.crash;

import dev.warren.internal.support.FailPoint;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.admin.WritingCommand;
import dev.warren.system.crash.CrashMatrix.Result;
import dev.warren.system.launcher.Home;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.Site;
import dev.warren.system.text.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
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

    private static final Duration QUIET = Duration.ofSeconds(10);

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
    public Integer call() throws IOException {
        atLeast(1, "--times", times);
        long chosen = seed(seed);
        Home home = Home.here();
        Path folder = home.local().resolve("crash-matrix").resolve(Long.toString(chosen));
        PrintWriter out = out();
        out.printf("Seed %s. Logs and results are written to %s%n", chosen, folder);
        Folders.delete(folder);
        PrivateFile.createFolders(folder);
        var matrix = new CrashMatrix(times, chosen, QUIET);
        var site = new Site(home.project(), folder.resolve("rig"), home.programs(), CrashMatrix.ENVIRONMENT)
                .withStripe(stripe);
        Result result;
        try (var rig = Rig.at(site);
                var bar = Progress.of("crashes", matrix.crashes()).build()) {
            result = matrix.run(rig, folder.resolve("history.jsonl"), crash -> {
                bar.setExtraMessage(crash.toString());
                bar.step();
            });
        }
        print(result, out);
        return result.violations().isEmpty() ? 0 : 1;
    }

    private static void print(Result result, PrintWriter out) {
        out.printf("%-24s %7s  %s%n", "fail point", "crashes", "crashes by service");
        for (FailPoint point : FailPoint.ofDeciders()) {
            Map<String, Long> places = result.outcomes().stream()
                    .filter(it -> it.crash().point() == point && it.failure() == null)
                    .collect(Collectors.groupingBy(it -> it.crash().service(), TreeMap::new, Collectors.counting()));
            out.printf("%-24s %7s  %s%n", point, result.hits(point), places);
        }
        result.violations().forEach(out::println);
        out.printf(
                "fail points %s, crashes %s, violations %s, seed %s%n",
                FailPoint.ofDeciders().length,
                result.crashes(),
                result.violations().size(),
                result.seed());
    }
}
