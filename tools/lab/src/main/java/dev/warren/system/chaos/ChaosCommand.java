package dev.warren.system.chaos;

import dev.warren.fixtures.TestTool;
import dev.warren.local.errors.LocalException;
import dev.warren.system.admin.WritingCommand;
import dev.warren.system.chaos.handlers.HandlerWorkload;
import dev.warren.system.chaos.handlers.Vhost;
import dev.warren.system.chaos.runner.FaultRunner;
import dev.warren.system.chaos.runner.RunFolder;
import dev.warren.system.launcher.Home;
import dev.warren.system.rig.Broker;
import dev.warren.system.rig.IsolatedServers;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.Site;
import dev.warren.system.shop.AddedServiceReader;
import java.nio.file.Path;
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
    private static final Duration IDLE = Duration.ofSeconds(10);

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
    public Integer call() throws Exception {
        return handlers ? runHandlers(seed(seed), Home.here()) : runShop(plan(), Home.here());
    }

    private int runShop(Plan plan, Home home) throws Exception {
        var added = AddedServiceReader.in(with);
        try (var folder = RunFolder.announced(home.local().resolve("chaos/" + plan.seed()), plan.seed(), home, out());
                var rig = rig(new Site(home.project(), folder.rig(), home.programs(), plan.environment(), added)
                        .withStripe(stripe));
                var shop = new ShopWorkload(plan, rig, folder)) {
            return new FaultRunner<>(shop, folder, out())
                    .run(plan.schedule(), shop::report)
                    .exitCode();
        }
    }

    private int runHandlers(long chosenSeed, Home home) throws Exception {
        requireNoOptionsForOrders();
        if (TestTool.PGBOUNCER.find().isEmpty()) {
            throw new LocalException("PGBOUNCER_NOT_INSTALLED", "--handlers " + TestTool.PGBOUNCER.howToGet());
        }
        Path path = home.local().resolve("chaos/handlers-" + chosenSeed);
        HandlerWorkload.killAbandoned(path, home.programs());
        try (var folder = RunFolder.announced(path, chosenSeed, home, out());
                var servers = IsolatedServers.in(folder.rig(), home.programs(), List.of())) {
            // Only the broker is needed, because the workload starts its own primary and standbys.
            Broker broker = servers.broker();
            broker.start();
            var vhost = new Vhost("127.0.0.1", broker.port(), broker.vhost(), broker.admin());
            var workload = new HandlerWorkload(chosenSeed, false, folder.path(), home.programs(), vhost);
            servers.beforeClose(workload::close);
            return new FaultRunner<>(workload, folder, out())
                    .run(workload.schedule(), workload::report)
                    .exitCode();
        }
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
        int count = atLeast(WARM_UP + 1, "--orders", Objects.requireNonNullElse(orders, isLong ? 100_000 : 2_000));
        long chosenSeed = seed(seed);
        var kinds = (isLong ? Kind.Scope.LONG : Kind.Scope.USUAL).kinds();
        var faults = Schedule.of(chosenSeed, kinds, forMinutes * FAULTS_PER_MINUTE);
        return Plan.chaos(chosenSeed, faults, count, WARM_UP, Duration.ofMinutes(forMinutes), IDLE);
    }
}
