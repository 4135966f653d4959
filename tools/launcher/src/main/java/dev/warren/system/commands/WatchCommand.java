package dev.warren.system.commands;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.fixtures.EventSource;
import dev.warren.fixtures.EventSource.Event;
import dev.warren.internal.jdbc.MessagingConfiguration.RegistryConfiguration;
import dev.warren.internal.support.Settings;
import dev.warren.local.errors.LocalException;
import dev.warren.system.admin.OrderIds;
import dev.warren.system.admin.WritingCommand;
import dev.warren.system.heartbeats.HeartbeatLines;
import dev.warren.system.heartbeats.HeartbeatTap;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.LaunchSettings;
import dev.warren.system.launcher.Running;
import dev.warren.system.shop.Service;
import dev.warren.system.topology.ApprovalAnswers;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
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
            "1:order-service is not running or rejected the connection; with --heartbeats, the broker is not running",
            "130:interrupted with Ctrl-C"
        })
public final class WatchCommand extends WritingCommand {

    @Option(
            names = "--order",
            converter = OrderIds.class,
            paramLabel = "ID",
            description = "Only the events of this order.")
    private UUID order;

    @Option(
            names = "--heartbeats",
            description = "Show the service registry's heartbeats instead of events, and each instance that joins,"
                    + " leaves or expires. An instance's first heartbeat is also printed as JSON.")
    private boolean heartbeats;

    private final CompletableFuture<Void> pipeClosed = new CompletableFuture<>();

    @Override
    public Integer call() {
        return heartbeats ? watchHeartbeats() : watchEvents();
    }

    private int watchHeartbeats() {
        if (order != null) {
            throw new LocalException("BAD_OPTION", "Heartbeats belong to no order. Omit --order or --heartbeats");
        }
        Home home = Home.here();
        // Fails at once if the broker is not running. Later outages are retried.
        Running.partlyIn(home).administrator();
        var lines = new HeartbeatLines(registryExpiry(home), ZonedDateTime.now(ZoneId.systemDefault()), this::print);
        // A service's broker user may bind only queues with that service's name.
        try (var tap = new HeartbeatTap(() -> Running.partlyIn(home).administrator(), lines)) {
            tap.start();
            pipeClosed.join();
            return 0;
        }
    }

    /** Returns the expiry with which {@code up} has started the services. */
    private static Duration registryExpiry(Home home) {
        String set = LaunchSettings.read(home)
                .orElse(LaunchSettings.NONE)
                .values()
                .getOrDefault("MESSAGING_REGISTRY_EXPIRY", "");
        if (set.matches("\\d+(ms|s|m|h)")) {
            return Settings.duration(set);
        }
        return set.startsWith("P")
                ? Duration.parse(set)
                : Settings.read(RegistryConfiguration.class, (name, type) -> null)
                        .expiry();
    }

    private void print(String line) {
        out().println(line);
        if (out().checkError()) {
            pipeClosed.complete(null);
        }
    }

    private int watchEvents() {
        String query = order == null ? "" : "?order=" + order;
        Running running = Running.partlyIn(Home.here());
        var screen = new Screen(new Lanes(running.services(), Ansi.AUTO, ZoneId.systemDefault()));
        try (EventSource feed = running.events(query, screen)) {
            CompletableFuture.anyOf(feed.open(null).ended(), pipeClosed).join();
            return 0;
        } catch (CompletionException e) {
            throw e.getCause() instanceof LocalException refused ? refused : e;
        }
    }

    private final class Screen implements EventSource.Listener {

        private final Lanes lanes;
        private boolean isOpen;

        Screen(Lanes lanes) {
            this.lanes = lanes;
        }

        @Override
        public void opened() {
            // Earlier events are not shown, so the user must know when to place an order.
            err().println("Watching for events. Press Ctrl-C to stop.");
            isOpen = true;
        }

        @Override
        public void event(Event event) {
            if (event.type().contains(".")) {
                print(lanes.line(event.data()));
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
                if (data.path(field).hasNonNull("amount")) {
                    about.append("  ").append(money(event, field));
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

        /** Two events have a required amount, which is zero if there is none. */
        private static String money(JsonNode event, String field) {
            JsonNode data = event.path("data");
            String amount = data.path(field).path("amount").asText();
            if (field.equals("creditLimit") && data.path("unlimited").asBoolean()) {
                return "no limit";
            }
            if (event.path("type").asText().startsWith("user.credit-released.") && amount.matches("[0.]+")) {
                return "nothing was reserved";
            }
            return amount + " " + data.path(field).path("currency").asText();
        }

        /** Text from an event must not control the terminal. */
        private static String plain(String text) {
            return text.replaceAll("[\\p{Cntrl}@|]", "?");
        }
    }
}
