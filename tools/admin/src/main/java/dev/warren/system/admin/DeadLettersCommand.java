package dev.warren.system.admin;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Polling;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.system.shop.DeadLetterClient;
import dev.warren.system.shop.DeadLetterOperations;
import dev.warren.system.shop.DeadLetterSource;
import dev.warren.system.shop.Service;
import dev.warren.system.text.Progress;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Inspects and repairs the dead letters of the running system, or of the service behind a console. */
@Command(
        name = "dead-letters",
        description = "List, show, redrive or discard dead letters: messages that a service failed to handle.",
        subcommands = HelpCommand.class)
public final class DeadLettersCommand extends WritingCommand {

    private static final Duration ANSWER = Duration.ofSeconds(20);
    private static final Duration REDRIVE = Duration.ofHours(1);

    @Override
    public Integer call() {
        throw new ParameterException(
                spec.commandLine(), "Missing subcommand: list, show, forecast, redrive or discard");
    }

    /** Selects the services. */
    static final class Services {

        @Option(
                names = "--service",
                paramLabel = "NAME",
                description = "Only dead letters of this service, for example order-service (default: all services).")
        private String only;

        @Option(
                names = "--url",
                paramLabel = "URL",
                description = "The console of any service, for example http://localhost:8080/warren. The variable "
                        + DeadLetterClient.AUTHORIZATION + " supplies the Authorization header.")
        private URI url;

        /** Returns the dead letters of the services that use the library, by service. */
        Map<String, DeadLetterOperations> letters() {
            if (url != null) {
                if (only != null) {
                    throw new LocalException("BAD_OPTION", "--url selects one service, so leave out --service " + only);
                }
                var console = DeadLetterClient.ofConsole(
                        url, Optional.ofNullable(System.getenv(DeadLetterClient.AUTHORIZATION)));
                return Map.of(console.service(), console);
            }
            DeadLetterSource running = DeadLetterSource.current();
            var all = new LinkedHashMap<String, DeadLetterOperations>();
            chosen(running).forEach(service -> running.letters(service).ifPresent(it -> all.put(service.label(), it)));
            return all;
        }

        /** Returns the number of messages in the dead-letter queue of each other service. */
        Map<String, Long> queues() {
            if (url != null) {
                return Map.of();
            }
            DeadLetterSource running = DeadLetterSource.current();
            return running.messages(chosen(running).stream()
                    .filter(service -> running.letters(service).isEmpty())
                    .map(service -> service.described().participant().deadQueue())
                    .toList());
        }

        private List<Service> chosen(DeadLetterSource running) {
            List<Service> chosen = running.services().stream()
                    .filter(service -> only == null || only.equals(service.label()))
                    .toList();
            if (chosen.isEmpty()) {
                throw new LocalException(
                        "UNKNOWN_SERVICE",
                        "--service must be one of %s but was %s"
                                .formatted(
                                        running.services().stream()
                                                .map(Service::label)
                                                .collect(Collectors.joining(", ")),
                                        only));
            }
            return chosen;
        }

        /** Finds the service that has this dead letter. Ids are unique across services. */
        DeadLetterOperations of(UUID id) {
            for (DeadLetterOperations letters : letters().values()) {
                if (letters.find(id).isPresent()) {
                    return letters;
                }
            }
            throw new LocalException(
                    "NOT_FOUND",
                    "no service has a dead letter %s. To see the ids, run ./warren dead-letters list%s"
                            .formatted(id, url == null ? "" : " --url " + url));
        }
    }

    /** Selects the dead letters. */
    static final class Matching {

        @Option(
                names = "--type",
                paramLabel = "TYPE",
                description = "Only messages of this type, for example order.placed.v1.")
        private String type;

        @Option(
                names = "--reason",
                paramLabel = "TEXT",
                description = "Only dead letters whose failure reason contains this text.")
        private String reason;

        Filter filter(Optional<DeadLetter.Status> status) {
            return new Filter(status, Optional.ofNullable(type), Optional.ofNullable(reason));
        }
    }

    @Command(name = "list", description = "List dead letters, newest first.")
    int list(
            @Mixin Services services,
            @Mixin Matching which,
            @Option(
                            names = "--status",
                            defaultValue = "PARKED",
                            description = "Only dead letters with this status: PARKED, REDRIVEN, HANDLED or"
                                    + " DISCARDED (default: ${DEFAULT-VALUE}).")
                    DeadLetter.Status status,
            @Option(
                            names = "--limit",
                            defaultValue = "50",
                            description = "Maximum number of dead letters per service, 1 to 200 (default:"
                                    + " ${DEFAULT-VALUE}).")
                    int limit) {
        if (limit < 1 || limit > 200) {
            throw new LocalException("BAD_OPTION", "--limit must be 1..200 but was " + limit);
        }
        for (var service : services.letters().entrySet()) {
            JsonNode page = service.getValue().list(which.filter(Optional.of(status)), limit);
            boolean more = page.hasNonNull("nextCursor");
            out().printf("%s: %s%s%n", service.getKey(), page.get("items").size(), more ? " and more" : "");
            for (JsonNode letter : page.get("items")) {
                out().printf(
                                "  %s  %s  %s  %s after %s %s: %s%n",
                                letter.get("id").asText(),
                                letter.get("lastFailedAt").asText(),
                                letter.get("type").asText("no type"),
                                letter.get("status").asText(),
                                letter.get("attempts").asLong(),
                                letter.get("attempts").asLong() == 1 ? "attempt" : "attempts",
                                letter.get("reason").asText());
            }
        }
        services.queues()
                .forEach((queue, messages) ->
                        out().printf("%s: %s (message count reported by the broker)%n", queue, messages));
        return 0;
    }

    @Command(name = "show", description = "Show the body, headers, failure history and audit log of a dead letter.")
    int show(
            @Mixin Services services,
            @Parameters(paramLabel = "ID", description = "The dead letter id, as shown by dead-letters list.")
                    UUID id) {
        out().println(services.of(id).find(id).orElseThrow().toPrettyString());
        return 0;
    }

    @Command(name = "discard", description = "Mark a dead letter as discarded, so that its message is not handled.")
    int discard(
            @Mixin Services services,
            @Parameters(paramLabel = "ID", description = "The dead letter id, as shown by dead-letters list.") UUID id,
            @Option(
                            names = "--reason",
                            required = true,
                            paramLabel = "TEXT",
                            description = "Why the dead letter is discarded. Stored in the audit log.")
                    String reason) {
        if (reason.isBlank()) {
            throw new LocalException(
                    "BAD_OPTION", "--reason must not be blank. State why the dead letter is discarded.");
        }
        JsonNode letter = services.of(id).discard(id, reason);
        out().println(id + " " + letter.get("status").asText());
        return 0;
    }

    @Command(name = "forecast", description = "Predict the result of redrive --all without changing anything.")
    int forecast(
            @Mixin Services services,
            @Mixin Matching which,
            @Option(names = "--force", description = "Predict the result of redrive --all --force.") boolean force) {
        services.letters()
                .forEach((service, letters) ->
                        out().println(service + ": " + letters.forecast(which.filter(Optional.empty()), force)));
        return 0;
    }

    /** Either ids or {@code --all}. */
    static final class Target {

        @Parameters(
                paramLabel = "ID",
                description = "The dead letter id, as shown by dead-letters list.",
                arity = "1..*")
        private List<UUID> ids;

        @Option(
                names = "--all",
                required = true,
                description = "Redrive all parked dead letters that match --service, --type and --reason.")
        private boolean all;
    }

    @Command(
            name = "redrive",
            description = "Send dead letters back to their service to be handled again. With --all, one"
                    + " is sent first, then ten, then the rest. Once one has failed again, those that"
                    + " the forecast expects to fail stay parked.",
            exitCodeListHeading = "Exit codes:%n",
            exitCodeList = {"0:all dead letters were handled", "1:a dead letter failed again or could not be sent"})
    int redrive(
            @Mixin Services services,
            @Mixin Matching which,
            @ArgGroup(multiplicity = "1") Target target,
            @Option(
                            names = "--force",
                            description = "Also redrive dead letters that are older than the inbox"
                                    + " retention period. They may be handled twice. For an added service without"
                                    + " --url, the period is assumed to be the default of 30 days.")
                    boolean force) {
        boolean handled = true;
        if (target.all) {
            for (var service : services.letters().entrySet()) {
                handled &= unlessRefused(
                        service.getKey(),
                        () -> all(service.getKey(), service.getValue(), which.filter(Optional.empty()), force));
            }
        } else {
            for (UUID id : target.ids) {
                var letters = services.of(id);
                handled &= unlessRefused(id.toString(), () -> one(letters, id, force));
            }
        }
        return handled ? 0 : 1;
    }

    /** Prints a refusal, so that the remaining redrives still run. */
    private boolean unlessRefused(String what, BooleanSupplier redrive) {
        try {
            return redrive.getAsBoolean();
        } catch (LocalException e) {
            out().println(what + ": " + e.getMessage());
            return false;
        }
    }

    private boolean one(DeadLetterOperations letters, UUID id, boolean force) {
        letters.redrive(id, force);
        Polling.until(
                ANSWER,
                () -> !letters.find(id).orElseThrow().get("status").asText().equals("REDRIVEN"));
        JsonNode letter = letters.find(id).orElseThrow();
        String status = letter.get("status").asText();
        boolean handled = status.equals("HANDLED");
        out().printf(
                        "%s %s%s%n",
                        id, status, handled ? "" : ": " + letter.get("reason").asText());
        return handled;
    }

    private boolean all(String service, DeadLetterOperations letters, Filter which, boolean force) {
        var started = letters.redrive(which, force);
        var id = UUID.fromString(started.get("id").asText());
        try (var bar = Progress.of(service, started.get("matching").asLong()).build()) {
            Polling.until(REDRIVE, () -> {
                JsonNode now = letters.progress(id);
                bar.stepTo(now.get("handled").asLong());
                return !now.get("status").asText().equals("RUNNING");
            });
        }
        JsonNode end = letters.progress(id);
        out().printf(
                        "%s: %s of %s redriven, %s handled; %s%n",
                        service,
                        end.get("sent").asLong(),
                        end.get("matching").asLong(),
                        end.get("handled").asLong(),
                        end.get("outcome").asText("still running: " + id));
        return end.get("status").asText().equals("DONE");
    }
}
