package dev.warren.system.commands;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.fixtures.EventSource;
import dev.warren.fixtures.EventSource.Event;
import dev.warren.local.errors.LocalException;
import dev.warren.system.admin.OrderIds;
import dev.warren.system.admin.WritingCommand;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.Running;
import dev.warren.system.shop.Service;
import dev.warren.system.topology.ApprovalAnswers;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Option;

/** Shows live events until it is interrupted, and resumes after a restart of the system. */
@Command(
        name = "watch",
        description = "Show live events, indented and colored by the publishing service. Press Ctrl-C to stop.",
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "1:order-service is not running, or it rejected the connection to the live feed",
            "130:interrupted with Ctrl-C"
        })
public final class WatchCommand extends WritingCommand {

    @Option(
            names = "--order",
            converter = OrderIds.class,
            paramLabel = "ID",
            description = "Only the events of this order.")
    private UUID order;

    @Override
    public Integer call() {
        String query = order == null ? "" : "?order=" + order;
        Running running = Running.partlyIn(Home.here());
        var screen = new Screen(new Lanes(running.services(), Ansi.AUTO, ZoneId.systemDefault()));
        try (EventSource feed = running.events(query, screen)) {
            CompletableFuture.anyOf(feed.open(null).ended(), screen.pipeClosed).join();
            return 0;
        } catch (CompletionException e) {
            throw e.getCause() instanceof LocalException refused ? refused : e;
        }
    }

    private final class Screen implements EventSource.Listener {

        private final Lanes lanes;
        private final CompletableFuture<Void> pipeClosed = new CompletableFuture<>();
        private boolean isOpen;

        Screen(Lanes lanes) {
            this.lanes = lanes;
        }

        @Override
        public void opened() {
            isOpen = true;
        }

        @Override
        public void event(Event event) {
            if (event.type().contains(".")) {
                out().println(lanes.line(event.data()));
                if (out().checkError()) {
                    pipeClosed.complete(null);
                }
            } else if (event.type().equals("reset")) {
                err().println("Some events were missed and are no longer stored. Continuing with the oldest"
                        + " available event.");
            }
        }

        @Override
        public void interrupted(String why) {
            if (isOpen) {
                err().println("Lost the connection to the live feed (" + why + "). Reconnecting.");
            }
            isOpen = false;
        }
    }

    /**
     * Formats each event as a line: its time, its order, and its type and main values in the publisher's column. Pure.
     */
    record Lanes(List<Service> services, Ansi ansi, ZoneId zone) {

        private static final ObjectMapper JSON = new ObjectMapper();
        private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);
        private static final String OTHER_COLOUR = "white";
        private static final int INDENT = 4;

        /** The end of an id distinguishes it, because its beginning is a time. */
        private static final int SHORT_ID = 8;

        /** @param cloudEvent in structured JSON */
        String line(String cloudEvent) {
            try {
                JsonNode event = JSON.readTree(cloudEvent);
                int publisher = services.stream()
                        .map(service -> "/" + service.label())
                        .toList()
                        .indexOf(event.path("source").asText());
                int lane = publisher < 0 ? services.size() : publisher;
                String published = ansi.string("@|%s %s%s|@"
                        .formatted(
                                publisher < 0
                                        ? OTHER_COLOUR
                                        : services.get(publisher).colour(),
                                " ".repeat(lane * INDENT),
                                plain(event.path("type").asText())));
                return "%s  %-8s  %s%s".formatted(time(event), shortId(order(event)), published, about(event));
            } catch (JsonProcessingException e) {
                throw new IllegalArgumentException("The event is not valid JSON: " + cloudEvent, e);
            }
        }

        /** An approver may omit the correlation id. */
        private static String order(JsonNode event) {
            return event.at(isAnswer(event) ? "/data/orderId" : "/correlationid")
                    .asText();
        }

        private static boolean isAnswer(JsonNode event) {
            return ApprovalAnswers.TYPES.contains(event.path("type").asText());
        }

        private String time(JsonNode event) {
            return event.hasNonNull("time")
                    ? TIME.format(Instant.parse(event.get("time").asText())
                            .truncatedTo(ChronoUnit.MILLIS)
                            .atZone(zone))
                    : " ".repeat("12:34:56.789".length());
        }

        private static String shortId(String id) {
            return id.substring(Math.max(0, id.length() - SHORT_ID));
        }

        private static String about(JsonNode event) {
            JsonNode data = event.path("data");
            var about = new StringBuilder();
            for (String field : List.of("total", "amount", "creditLimit")) {
                JsonNode money = data.path(field);
                if (money.isObject()) {
                    about.append("  ")
                            .append(money.path("amount").asText())
                            .append(' ')
                            .append(money.path("currency").asText());
                }
            }
            for (String field : isAnswer(event) ? List.of("approver", "code") : List.of("reason", "template")) {
                if (data.hasNonNull(field)) {
                    about.append("  ").append(data.get(field).asText());
                }
            }
            // Earlier releases gave this reason to all three causes.
            if (data.path("byStaff").asBoolean() && data.path("reason").asText().equals("BY_CUSTOMER")) {
                about.append("  (by staff, or not approved)");
            }
            return plain(about.toString());
        }

        /** Text from an event must not control the terminal. */
        private static String plain(String text) {
            return text.replaceAll("[\\p{Cntrl}@|]", "?");
        }
    }
}
