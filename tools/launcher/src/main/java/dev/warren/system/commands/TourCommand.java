package dev.warren.system.commands;

import dev.warren.local.errors.LocalException;
import dev.warren.system.admin.WritingCommand;
import dev.warren.system.http.Edge;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.Running;
import dev.warren.system.launcher.StripePart;
import dev.warren.system.shop.Service;
import dev.warren.system.tour.Damage;
import dev.warren.system.tour.Tour;
import dev.warren.system.tour.Tour.Guide;
import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Option;

/** Guides the user through failures and their repair on the running system. */
@Command(
        name = "tour",
        description = "Take a guided tour that causes failures in the running system and shows how it"
                + " recovers. The live page offers the same tour.",
        footer = {
            "%nThe tour needs the simulated payment provider. It buys the first article of the price list, or else"
                    + " book, so an approver such as stock must have that article. If you leave early, it ends its"
                    + " outage and discards its dead letters.",
            "%nOne step cancels the orders that wait for the provider. To see them reach their deadline instead,"
                    + " first run ORDERS_PAYMENT_DEADLINE=30s ./warren up."
        },
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:all steps completed and the balances are correct",
            "1:a step failed or the balances are incorrect"
        })
public final class TourCommand extends WritingCommand {

    @Option(names = "--damage", description = "Only publish up to three malformed messages about cancelled orders.")
    private boolean damageOnly;

    @Option(
            names = "--user",
            paramLabel = "ID",
            description = "With --damage, use only the orders of this user (default: any user).")
    private UUID user;

    @Option(names = "--no-pause", description = "Do not wait for Enter between steps.")
    private boolean withoutPause;

    @Override
    public Integer call() throws IOException, TimeoutException {
        new StripePart(Home.here()).refuse("tour");
        PrintWriter out = out();
        var running = Running.in(Home.here());
        Edge gateway = running.edge(Service.ORDER);
        if (damageOnly) {
            int damaged = new Damage(running.administrator()).ofNewest(gateway, Optional.ofNullable(user));
            out.printf("Published %s malformed messages to user-service.%n", damaged);
            return 0;
        }
        var tour = new Tour(gateway, running.administrator(), new Terminal(out, Ansi.AUTO, console()));
        var atInterrupt = new Thread(() -> cleanUp(tour), "tour-at-interrupt");
        Runtime.getRuntime().addShutdownHook(atInterrupt);
        tour.run();
        Runtime.getRuntime().removeShutdownHook(atInterrupt);
        return 0;
    }

    /** Ctrl-C must leave neither the outage nor the tour's dead letters behind. */
    private void cleanUp(Tour tour) {
        try {
            tour.cleanUp();
        } catch (IOException | IllegalStateException | LocalException e) {
            err().println("Could not undo the tour. On the live page, end its outage under Services and discard its"
                    + " messages under Dead letters. Cause: " + e.getMessage());
        }
    }

    private @Nullable Console console() {
        return withoutPause ? null : System.console();
    }

    /** @param console null if the command is not interactive */
    private record Terminal(
            PrintWriter out, Ansi ansi, @Nullable Console console) implements Guide {

        @Override
        public void begins(int number, String title, String text) {
            if (number > 1 && console != null) {
                console.readLine("   Press Enter to continue … ");
            }
            out.println();
            out.println(ansi.string("@|bold %s  %s|@".formatted(number, title)));
            out.println("   " + text);
        }

        @Override
        public void sees(String what) {
            out.println(ansi.string("   @|green ✓|@ ") + what);
        }
    }
}
