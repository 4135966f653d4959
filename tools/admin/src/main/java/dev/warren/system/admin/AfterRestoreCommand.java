package dev.warren.system.admin;

import dev.warren.system.restore.AfterRestore;
import dev.warren.system.restore.RestoredShop;
import dev.warren.system.shop.ComposeProject;
import dev.warren.system.shop.LocalShop;
import dev.warren.system.shop.Project;
import dev.warren.system.shop.RestoredServers;
import dev.warren.system.shop.ToolsContainer;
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
    private SystemOptions which;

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
        Optional<ToolsContainer> tools = ToolsContainer.current();
        if (tools.isEmpty() && which.hasComposeOption()) {
            return inToolsContainer();
        }
        Optional<RestoredShop> running =
                tools.map(RestoredServers::inContainer).or(() -> RestoredServers.named(System.getenv()));
        if (running.isPresent()) {
            run(running.get());
        } else {
            try (LocalShop.Servers servers = LocalShop.get().startServers(this::report)) {
                run(servers.shop());
            }
        }
        report("Now start the services.");
        return 0;
    }

    /** Only that container can read the saved listeners. */
    private int inToolsContainer() {
        var words =
                new ArrayList<>(List.of("run", "--rm", "-T", "tools", "after-restore", "--restored-to=" + restoredTo));
        only.forEach(it -> words.add("--only=" + it));
        ComposeProject.in(Project.here().folder())
                .run(words.toArray(String[]::new))
                .forEach(this::report);
        return 0;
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
