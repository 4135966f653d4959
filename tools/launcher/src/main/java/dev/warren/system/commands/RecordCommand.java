package dev.warren.system.commands;

import dev.warren.system.admin.OrderIds;
import dev.warren.system.admin.WritingCommand;
import dev.warren.system.fixtures.Recording;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.Running;
import dev.warren.system.shop.Service;
import java.time.Duration;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the events of one order as a fixture. */
@Command(
        name = "record",
        description = "Print all events of an order from the journal (the stream of published events), one"
                + " structured-mode CloudEvent per line. order-service must be running.")
public final class RecordCommand extends WritingCommand {

    private static final Duration LIMIT = Duration.ofMinutes(5);

    @Option(
            names = "--order",
            converter = OrderIds.class,
            paramLabel = "ID",
            required = true,
            description = "The order id. To get all of its events, wait until the order is settled.")
    private UUID order;

    @Override
    public Integer call() throws InterruptedException {
        Running running = Running.in(Home.here());
        var events = Recording.of(order, running.administrator(), running.edge(Service.ORDER), LIMIT);
        // JSON allows U+FFFF as it is, but the reader of event files takes it for bytes of another encoding.
        events.forEach(it -> out().println(String.valueOf(it).replace("\uFFFF", "\\uFFFF")));
        return 0;
    }
}
