package dev.warren.system.chaos.handlers;

import dev.warren.local.DebianPackage;
import dev.warren.local.RabbitNode;
import dev.warren.local.TestTool;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.launcher.Home;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.SQLException;

/** {@code ./warren chaos --handlers}: a run on a broker of its own. */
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
        Path brokerFolder = folder.resolve("broker");
        RabbitNode.attach(brokerFolder).ifPresent(RabbitNode::kill);
        Databases.killAbandoned(folder, home.programs());
        Folders.delete(folder);
        PrivateFile.createFolders(folder);
        out.printf("Seed %s; the logs are in %s%n", seed, home.project().relativize(folder));

        RabbitNode broker = RabbitNode.in(brokerFolder, JobService.NAME);
        // The servers would outlive this process after Ctrl-C.
        Runtime.getRuntime().addShutdownHook(new Thread(broker::kill));
        try {
            broker.start(DebianPackage.requireBroker(out::println));
            var vhost = new Vhost("127.0.0.1", broker.amqpPort(), broker.vhost(), broker.admin());
            try (var run = new HandlerRun(seed, folder, home.programs(), vhost)) {
                Runtime.getRuntime().addShutdownHook(new Thread(run::close));
                Outcome outcome = run.run(ROUNDS, out::println);
                outcome.report().forEach(out::println);
                return outcome.violations().isEmpty();
            }
        } finally {
            broker.kill();
            Folders.delete(brokerFolder.resolve("data"));
        }
    }
}
