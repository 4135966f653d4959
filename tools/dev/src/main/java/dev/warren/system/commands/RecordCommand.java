package dev.warren.system.commands;

import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.Running;
import dev.warren.system.launcher.Service;
import dev.warren.system.replay.Recording;
import java.time.Duration;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints what was said about one order, as a fixture holds it. */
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
