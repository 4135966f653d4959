package dev.warren.system.commands;

import dev.warren.system.launcher.ComposeProject;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.OneAtATime;
import dev.warren.system.launcher.RestoredServers;
import dev.warren.system.launcher.ToolsContainer;
import dev.warren.system.launcher.Undo;
import dev.warren.system.restore.AfterRestore;
import dev.warren.system.restore.RestoredShop;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The one step between putting a backup in place and starting the services. */
@Command(
        name = "after-restore",
        description = "Prepare restored databases and the broker for the start of the services, which must be stopped."
                + " Can be repeated until they start. For other servers, set WARREN_AMQP_URI, WARREN_AMQP_ADMIN_URI"
                + " and WARREN_JDBC_URL_ORDERS, _USERS, _PAYMENTS and _NOTIFICATIONS.")
public final class AfterRestoreCommand extends WritingCommand {

    @Mixin
    private Which which;

    @Option(
            names = "--restored-to",
            required = true,
            paramLabel = "TIME",
            description = "The moment whose data the databases now have, such as 2027-01-04T03:00:00Z.")
    private Instant restoredTo;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "SERVICE",
            description = "The services whose databases were restored, if the others have kept theirs.")
    private Set<String> only = Set.of();

    @Override
    public Integer call() throws IOException, SQLException, InterruptedException, TimeoutException {
        Home home = Home.here();
        Optional<ToolsContainer> tools = ToolsContainer.current();
        if (tools.isEmpty() && which.hasComposeOption()) {
            return inToolsContainer(home);
        }
        Optional<RestoredShop> running =
                tools.map(RestoredServers::inContainer).or(() -> RestoredServers.named(home, System.getenv()));
        if (running.isPresent()) {
            run(running.get());
        } else {
            runLocally(home);
        }
        report("Now start the services.");
        return 0;
    }

    /** Only that container can read the saved listeners. */
    private int inToolsContainer(Home home) {
        var words =
                new ArrayList<>(List.of("run", "--rm", "-T", "tools", "after-restore", "--restored-to=" + restoredTo));
        only.forEach(it -> words.add("--only=" + it));
        ComposeProject.in(home.project()).run(words.toArray(String[]::new)).forEach(this::report);
        return 0;
    }

    private void runLocally(Home home) throws IOException, SQLException, InterruptedException, TimeoutException {
        OneAtATime turn = OneAtATime.in(home);
        Undo undo = Undo.armed(() -> {});
        try {
            run(RestoredServers.startLocally(home, System.getenv(), undo, this::report));
        } finally {
            undo.run();
            turn.close();
        }
    }

    private void run(RestoredShop shop) throws IOException, SQLException, InterruptedException, TimeoutException {
        // PostgreSQL would round it, and a repetition would then not find its record.
        new AfterRestore(shop, restoredTo.truncatedTo(ChronoUnit.MICROS), this::report).run(only);
    }

    private void report(String line) {
        out().println(line);
        out().flush();
    }
}
