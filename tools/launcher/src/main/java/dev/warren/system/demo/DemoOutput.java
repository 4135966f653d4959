package dev.warren.system.demo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.system.demo.Demo.Ending;
import dev.warren.system.demo.EventTap.ObservedEvent;
import java.io.PrintWriter;
import java.net.URI;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Help.Ansi;

/** Prints the demo: one line per step, one colour per order, and a table at the end. */
public record DemoOutput(PrintWriter out, Ansi ansi) {

    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);
    private static final String[] COLOURS = {"green", "red", "yellow", "magenta", "cyan", "blue", "white", "bold,green"
    };

    synchronized void print(String line) {
        out.println(LocalTime.now(ZoneId.systemDefault()).format(CLOCK) + "  " + line);
        out.flush();
    }

    synchronized void event(int number, ObservedEvent event) {
        String time = event.at().atZone(ZoneId.systemDefault()).format(CLOCK);
        String line = "%s  #%s %s%s"
                .formatted(time, number, "  ".repeat(depth(event.type())) + event.type(), detail(event.data()));
        out.println(ansi.string("@|%s %s|@".formatted(COLOURS[(number - 1) % COLOURS.length], line)));
        out.flush();
    }

    /** Each publisher has its own column. */
    private static int depth(String type) {
        return switch (type.substring(0, type.indexOf('.'))) {
            case "order" -> 0;
            case "user" -> 2;
            case "order-approval" -> 3;
            case "payment" -> 4;
            default -> 6;
        };
    }

    private static String detail(JsonNode data) {
        if (data.has("approver")) {
            return "  %s  %s"
                    .formatted(data.get("approver").asText(), data.path("code").asText())
                    .stripTrailing();
        }
        if (data.hasNonNull("reason")) {
            return "  " + data.get("reason").asText();
        }
        if (data.has("tracking")) {
            return "  " + data.at("/tracking/trackingNumber").asText();
        }
        for (String field : List.of("refund", "total", "amount")) {
            if (data.has(field)) {
                return "  %s %s"
                        .formatted(
                                data.at("/" + field + "/amount").asText(),
                                data.at("/" + field + "/currency").asText());
            }
        }
        return data.has("template") ? "  " + data.get("template").asText() : "";
    }

    /**
     * Prints the table of outcomes.
     *
     * @param link returns the address at which the reader can open an order's page
     */
    public synchronized void endings(List<Ending> endings, UnaryOperator<URI> link) {
        out.println();
        out.printf("%-2s  %-24s  %-10s  %-19s  %-10s  %s%n", "#", "order", "status", "reason", "payment", "emails");
        for (Ending ending : endings) {
            String line = "%-2s  %-24s  %-10s  %-19s  %-10s  %s"
                    .formatted(
                            ending.number(),
                            ending.title(),
                            ending.status(),
                            ending.reason() == null ? "" : ending.reason(),
                            ending.payment().isEmpty() ? "none" : ending.payment(),
                            ending.mails());
            out.println(ansi.string(ending.asAnnounced() ? line : "@|bold,red " + line + "   UNEXPECTED OUTCOME|@"));
            out.println("    " + link.apply(ending.page()));
        }
        out.println();
        out.flush();
    }
}
