package dev.warren.system.chaos;

import dev.warren.local.errors.LocalException;
import dev.warren.system.admin.WritingCommand;
import dev.warren.system.chaos.Schedule.Plan;
import dev.warren.system.chaos.handlers.HandlerChaos;
import dev.warren.system.launcher.Home;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.Site;
import dev.warren.system.shop.AddedServiceReader;
import dev.warren.system.simulation.Situation;
import dev.warren.system.text.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Injects faults into an isolated shop under load, and then checks that nothing was lost or duplicated. */
@Command(
        name = "chaos",
        description = "Inject faults into an isolated system while orders are placed, then check that nothing"
                + " was lost or duplicated.")
public final class ChaosCommand extends WritingCommand {
    private static final int FAULTS_PER_MINUTE = 6;
    private static final int WARM_UP = 20;
    private static final Duration CALM = Duration.ofSeconds(10);

    @Option(names = "--orders", description = "Number of orders to place (default: 2000; 100000 with --long).")
    private @Nullable Integer orders;

    @Option(names = "--minutes", description = "Approximate duration in minutes (default: 5; 90 with --long).")
    private @Nullable Integer minutes;

    @Option(
            names = "--seed",
            description = "Repeat the fault schedule of this seed (default: a new seed, which is printed).")
    private @Nullable Long seed;

    @Option(
            names = "--long",
            description = "Run the long test, which adds further kinds of faults, including long-lasting ones.")
    private boolean isLong;

    @Option(
            names = "--cluster",
            description = "Use a three-node broker cluster. Faults that stop the broker hit the current leader of"
                    + " order-service's queue.")
    private boolean cluster;

    @Option(
            names = "--with",
            paramLabel = "FOLDER",
            description = "Also run the service in this folder, and kill it at every fourth fault.")
    private List<Path> with = List.of();

    @Option(
            names = "--stripe",
            description = "Use the Stripe client with a fake Stripe server instead of the simulated provider.")
    private boolean stripe;

    @Option(
            names = "--handlers",
            description = "Instead of orders, run two instances of a service whose handlers misbehave, behind PgBouncer"
                    + " and through a database fail-over. Takes only --seed.")
    private boolean handlers;

    @Override
    public Integer call() throws IOException, SQLException, InterruptedException {
        if (handlers) {
            requireNoOptionsForOrders();
            return HandlerChaos.run(seed(seed), Home.here(), out()) ? 0 : 1;
        }
        Plan plan = plan();
        var guests = AddedServiceReader.in(with);
        Home home = Home.here();
        var folder = RunFolder.emptied(home.local().resolve("chaos").resolve(Long.toString(plan.seed())));
        folder.write(plan);
        PrintWriter out = out();
        out.printf(
                "Injecting %s faults while placing %s orders over %s s. Logs and results are written to %s%n",
                plan.schedule().size(),
                plan.orders(),
                plan.lasts().toSeconds(),
                home.project().relativize(folder.path()));
        Outcome outcome;
        ChaosRun run;
        try (var bar = Progress.of("chaos", plan.orders()).build();
                var rig = rig(new Site(home.project(), folder.rig(), home.programs(), ChaosRun.ENVIRONMENT, guests)
                        .withStripe(stripe))) {
            bar.setExtraMessage("starting");
            run = new ChaosRun(plan, rig.start(), folder, bar);
            outcome = run.run();
        }
        folder.write(outcome);
        new Report(outcome).timeline().forEach(out::println);
        if (stripe) {
            out.println(run.refunds());
        }
        out.println(Situation.line(run.situations()) + ", held back from shipping " + run.held());
        out.println(run.export());
        outcome.violations().forEach(out::println);
        out.println("report: " + home.project().relativize(folder.report()));
        out.println(outcome);
        return outcome.violations().isEmpty() ? 0 : 1;
    }

    private void requireNoOptionsForOrders() {
        for (var option : spec.commandLine().getParseResult().matchedOptions()) {
            if (!List.of("--handlers", "--seed").contains(option.longestName())) {
                throw new LocalException(
                        "BAD_OPTION",
                        "--handlers takes only --seed but got %s; remove that option".formatted(option.longestName()));
            }
        }
    }

    private Rig rig(Site site) {
        return cluster ? Rig.onCluster(site) : Rig.at(site);
    }

    private Plan plan() {
        int forMinutes = atLeast(1, "--minutes", Objects.requireNonNullElse(minutes, isLong ? 90 : 5));
        return Plan.of(
                seed(seed),
                atLeast(WARM_UP + 1, "--orders", Objects.requireNonNullElse(orders, isLong ? 100_000 : 2_000)),
                WARM_UP,
                Duration.ofMinutes(forMinutes),
                forMinutes * FAULTS_PER_MINUTE,
                isLong ? Kind.Menu.LONG : Kind.Menu.USUAL,
                CALM);
    }
}
