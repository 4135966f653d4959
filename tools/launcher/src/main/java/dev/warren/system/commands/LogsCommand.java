package dev.warren.system.commands;

import dev.warren.local.Await;
import dev.warren.system.admin.OrderIds;
import dev.warren.system.admin.WritingCommand;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.Instance;
import dev.warren.system.launcher.StateFile;
import dev.warren.system.shop.Service;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows what the services have logged, as one log. */
@Command(
        name = "logs",
        description = "Show the logs of all services in chronological order, with one color per service."
                + " The files are in .warren/logs. The shop's services rotate theirs at 20 MB and keep four older ones,"
                + " which can have the JVM's own messages, such as an OutOfMemoryError. The broker's log is in"
                + " .warren/broker/logs, or in its Docker container.",
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {"1:no log was found, or the service is unknown", "130:interrupted with Ctrl-C"})
public final class LogsCommand extends WritingCommand {

    private static final Duration LOOK = Duration.ofMillis(200);
    private static final Duration LONG = Duration.ofDays(1);
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\\t]]");

    /** Checking the output flushes it. */
    private static final int LINES_PER_CHECK = 1_000;

    @Parameters(
            arity = "0..1",
            paramLabel = "SERVICE",
            description = "Only this service, such as order-service, or one instance of it, such as payment-service-2.")
    private String service;

    @Option(
            names = "--order",
            converter = OrderIds.class,
            paramLabel = "ID",
            description = "Only log entries that mention this order.")
    private UUID order;

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing new log entries until you press Ctrl-C.")
    private boolean follow;

    @Override
    public Integer call() {
        Home home = Home.here();
        List<Service> services = StateFile.of(home).read().all();
        try (Logs logs = Logs.in(home.logs(), services, service, Objects.toString(order, null));
                OrderLines ofOrder = order == null ? null : new OrderLines(order.toString(), home.logs())) {
            boolean isRead = print(logs, ofOrder, services);
            while (follow && isRead) {
                Await.until(LONG, LOOK, logs::hasNext);
                isRead = print(logs, ofOrder, services);
            }
            return 0;
        }
    }

    /** Prints the available lines. Returns false if the reader, such as {@code head}, has closed the pipe. */
    private boolean print(Logs logs, @Nullable OrderLines ofOrder, List<Service> services) {
        PrintWriter out = out();
        var prefixes = new HashMap<String, String>();
        long lines = 0;
        for (Optional<Logs.LogLine> line = logs.next(); line.isPresent(); line = logs.next()) {
            if (ofOrder == null || ofOrder.includes(line.get())) {
                String prefix = prefixes.computeIfAbsent(line.get().instance(), it -> prefix(it, services, Ansi.AUTO));
                out.print(prefix + shown(line.get()) + System.lineSeparator());
            }
            if (++lines % LINES_PER_CHECK == 0 && out.checkError()) {
                return false;
            }
        }
        return !out.checkError();
    }

    static String prefix(String instance, List<Service> services, Ansi ansi) {
        var colour = Instance.of(instance, services).orElseThrow().service().colour();
        return ansi.string("@|%s %-20s|@".formatted(colour, instance)) + "  ";
    }

    /** A stack trace must not control the terminal, whatever is in its messages. */
    static String shown(Logs.LogLine line) {
        return CONTROL.matcher(line.text()).replaceAll("?");
    }
}
