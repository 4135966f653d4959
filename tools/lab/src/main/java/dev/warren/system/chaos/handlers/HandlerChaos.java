package dev.warren.system.chaos.handlers;

import dev.warren.fixtures.TestTool;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Folders;
import dev.warren.system.launcher.Home;
import dev.warren.system.rig.Broker;
import dev.warren.system.rig.IsolatedServers;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** {@code ./warren chaos --handlers}: a run on an isolated broker. */
public final class HandlerChaos {

    private static final int ROUNDS = 2;

    private HandlerChaos() {}

    /** Blocks for the run and prints its report. Returns whether it had no violations. */
    public static boolean run(long seed, Home home, PrintWriter out)
            throws IOException, SQLException, InterruptedException {
        if (TestTool.PGBOUNCER.find().isEmpty()) {
            throw new LocalException("PGBOUNCER_NOT_INSTALLED", "--handlers " + TestTool.PGBOUNCER.howToGet());
        }
        Path folder = home.local().resolve("chaos").resolve("handlers-" + seed);
        Databases.killAbandoned(folder, home.programs());
        out.printf("Seed %s; the logs are in %s%n", seed, home.project().relativize(folder));

        try (var servers = IsolatedServers.in(folder, home.programs(), List.of())) {
            // The run needs no shop's database, but a primary with standbys, which it starts itself.
            Broker broker = servers.broker();
            broker.start();
            var vhost = new Vhost("127.0.0.1", broker.port(), broker.vhost(), broker.admin());
            var run = new HandlerRun(seed, folder, home.programs(), vhost);
            servers.beforeClose(run::close);
            Outcome outcome = run.run(ROUNDS, out::println);
            outcome.report().forEach(out::println);
            return outcome.violations().isEmpty();
        } finally {
            Folders.delete(folder.resolve("broker/data"));
        }
    }
}
