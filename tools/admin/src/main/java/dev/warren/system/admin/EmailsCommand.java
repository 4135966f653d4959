package dev.warren.system.admin;

import static dev.warren.system.http.ServiceCalls.done;
import static dev.warren.system.http.ServiceCalls.parameter;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.system.http.Edge;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The emails of the running system. */
@Command(name = "emails", description = "Resend the emails that have failed.")
public final class EmailsCommand extends CommandGroup {

    @Command(
            name = "resend",
            description =
                    "Count the emails that failed in a period and still apply, and resend them after a confirmation.")
    int resend(
            @Mixin SystemOptions which,
            @Option(
                            names = "--from",
                            required = true,
                            paramLabel = "TIME",
                            description = "Start of the period, such as 2026-11-21T18:00:00Z.")
                    Instant from,
            @Option(names = "--to", paramLabel = "TIME", description = "End of the period (default: now).") @Nullable
                    Instant to,
            @Option(names = "--yes", description = "Do not ask for confirmation.") boolean yes)
            throws IOException {
        Edge service = which.edge(Service.NOTIFICATION);
        JsonNode counted =
                request(service, true, from.toString(), Optional.ofNullable(to).map(Instant::toString));
        String end = counted.get("to").asText();
        out().printf("Failed emails to resend, from %s to %s: %s%n", from, end, counted.get("emails"));
        if (counted.get("emails").asLong() == 0) {
            return 0;
        }
        if (!yes) {
            Confirmation.require("Resend them?", "no email was resent. To confirm, answer y or add --yes.");
        }
        long queued = 0;
        String next = from.toString();
        try {
            while (next != null) {
                JsonNode batch = request(service, false, next, Optional.of(end));
                queued += batch.get("emails").asLong();
                next = batch.path("nextFrom").textValue();
            }
        } finally {
            out().printf(
                            "Queued for sending: %s%s%n",
                            queued, next == null ? "" : " or more. Run the command again for the rest.");
        }
        return 0;
    }

    private static JsonNode request(Edge service, boolean dryRun, String from, Optional<String> to) {
        return done(() -> service.post("/notifications/failed/resend?dryRun=" + dryRun
                + parameter("from", Optional.of(from)) + parameter("to", to)));
    }
}
