package dev.warren.system.admin;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.events.ShopEvents;
import dev.warren.internal.amqp.Tls;
import dev.warren.internal.support.Participant;
import dev.warren.local.errors.LocalException;
import dev.warren.system.replay.FileSource;
import dev.warren.system.replay.JournalSource;
import dev.warren.system.replay.Replay;
import dev.warren.system.replay.Selection;
import dev.warren.system.replay.Survey;
import dev.warren.system.replay.Target;
import dev.warren.system.shop.LocalShop;
import dev.warren.system.text.Progress;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Replays events to a service. */
@Command(
        name = "replay",
        description = "Replay events to a service's queue from the journal (the stream of published"
                + " events) or from a file. Without --missed, the events are marked as replayed: they"
                + " cause no charges or emails, and they change only services that are configured to"
                + " catch up from past events.",
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:the service took all events from its queue, or --dry-run found no problem",
            "1:the replay was refused as unsafe, or it failed",
            "2:invalid arguments"
        },
        footer = {
            "%nAll events are read, and those of a file validated, before the first is sent. At most about"
                    + " 2,000 wait in the queue at a time, and the command fails if the service does not take them"
                    + " within two minutes. Repeating a replay is safe, because the service skips the events that it"
                    + " has handled.",
            "%nThe journal is read until its events are a minute later than --to. If an event has waited in an"
                    + " outbox for longer, use a later --to.",
            "%nWith --missed, the events reach all handlers and sagas of the service, but none with its own"
                    + " queue gets events from before it was added. Events that became dead letters, and those of a"
                    + " dismissed gap, are sent again too. A service logs 'was missing the bindings' with a time that"
                    + " you can pass as --from. The journal has no events with personal data.",
            "%nWithout --missed, a saga ignores the events. In a service that catches up, a handler cannot"
                    + " tell them from new ones, and performs its side effects. An ignored event is still handled if"
                    + " it later arrives live.",
            "%nThe command refuses events that are over 8 days old, whatever messaging.retention.inbox is."
                    + " Without --missed, it checks that only for a ServiceDescription that catches up.",
            "%nIn a file, each event needs id, type, source, time, and data or data_base64. The file can"
                    + " also be a JSON array, be indented, or be UTF-16 with a byte order mark."
        })
public final class ReplayCommand extends WritingCommand {

    @ArgGroup(multiplicity = "1")
    private What what;

    @Mixin
    private SystemOptions which;

    /** Mutually exclusive options. */
    static final class What {
        @Parameters(paramLabel = "FILE", description = "A file with one structured-mode CloudEvent per line.")
        private Path file;

        @Option(
                names = "--from",
                paramLabel = "TIME",
                description = "Replay events from the journal, starting at this publication time, for example"
                        + " 2026-11-21T18:00:00Z.")
        private Instant from;
    }

    @Option(names = "--to", paramLabel = "TIME", description = "Only events published up to this time (default: now).")
    private Instant to;

    @Option(
            names = "--types",
            split = "\\s*,\\s*",
            splitSynopsisLabel = ",",
            paramLabel = "TYPE",
            description = "Only events of these types (default: all types that the service consumes).")
    private Set<String> types = Set.of();

    @Option(
            names = "--order",
            converter = OrderIds.class,
            paramLabel = "ID",
            description = "Only events of this order.")
    private UUID order;

    @Option(
            names = "--to-queue",
            paramLabel = "QUEUE",
            description = "The target queue, for example order-service.events. With --missed, SERVICE.events stands"
                    + " for all handlers and sagas of any service.")
    private String queue;

    @Option(
            names = "--broker",
            paramLabel = "URI",
            description = "With --missed, use this broker instead of the local system's, for example"
                    + " amqps://user:password@host/vhost. The user must be"
                    + " allowed to read the journal, and to read and write the service's queues. The service's database"
                    + " is not read, so dead letters and events about erased persons are sent too.")
    private String broker;

    @Option(
            names = "--dry-run",
            description =
                    "Show which events would be replayed and whether the replay would be refused, without sending anything.")
    private boolean dryRun;

    @Option(
            names = "--missed",
            description = "Deliver events that never reached the queue. The service handles them"
                    + " normally, including side effects, and skips those that it has already"
                    + " handled.")
    private boolean missed;

    @Option(
            names = "--force",
            description = "Replay even if the queue has no consumer, the events are older than the inbox retention"
                    + " period, or the journal does not go back to --from.")
    private boolean force;

    @Override
    public Integer call() throws IOException, TimeoutException, InterruptedException {
        if (queue == null && !dryRun) {
            throw new ParameterException(spec.commandLine(), "Missing option: specify --to-queue QUEUE or --dry-run");
        }
        if (broker != null) {
            return replay(otherBroker(), List.of());
        }
        if (which.isCompose()) {
            var system = which.brokerOfContainers();
            return replay(system.administrator(), system.participants());
        }
        LocalShop shop = LocalShop.get();
        return replay(shop.listeners().broker(), shop.participants());
    }

    private ConnectionFactory otherBroker() {
        if (!missed || queue == null || which.hasComposeOption()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--broker needs --missed and --to-queue, and cannot be combined with --compose");
        }
        var factory = new ConnectionFactory();
        try {
            if (!broker.matches("amqps?://.+")) {
                throw new IllegalArgumentException("it has no scheme or no host");
            }
            Tls.setUri(factory, broker);
            return factory;
        } catch (URISyntaxException | GeneralSecurityException | IllegalArgumentException mayQuoteThePassword) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--broker must have the form amqp://user:password@host:5672/vhost or amqps://…");
        }
    }

    private int replay(ConnectionFactory administrator, List<Participant> participants)
            throws IOException, TimeoutException, InterruptedException {
        Instant from = what.file == null ? what.from : Instant.EPOCH;
        Instant until = to == null ? Instant.now() : to;
        if (!from.isBefore(until)) {
            throw new LocalException("BAD_OPTION", "--to %s must be after --from %s".formatted(until, from));
        }
        var journal = new JournalSource(administrator, from).until(until);
        var source = what.file == null ? journal : new FileSource(what.file);
        var selection =
                new Selection(from, until, types, Optional.ofNullable(order).map(UUID::toString));
        Target target = target(administrator, participants);
        var replay = new Replay(administrator, source, selection, target);
        PrintWriter out = out();
        target.consumed().stream()
                .filter(it -> it.since().isAfter(from))
                .forEach(it -> out.printf(
                        "%s has consumed %s only since %s, so it gets no earlier event.%n",
                        it.queue(), it.type(), it.since()));
        Survey survey = replay.survey();
        journal.stoppedAt()
                .ifPresent(at -> out.printf(
                        "The journal was read up to its events of %s. If an event waited in an outbox for longer, use"
                                + " a later --to.%n",
                        at));
        if (dryRun) {
            tell(survey, out);
        }
        var refusals = queue == null
                ? Set.<LocalException>of()
                : Set.copyOf(replay.refusals(survey, SystemTopology.personal(), force));
        refusals.forEach(reason -> out.println(reason.getMessage()));
        if (dryRun || !refusals.isEmpty()) {
            out.printf(
                    "Nothing was replayed. %s of the %s events read were selected.%n", survey.wanted(), survey.read());
            return refusals.isEmpty() ? 0 : 1;
        }
        if (!target.canChangeState()) {
            out.printf(
                    "The service that consumes %s ignores events that are marked as replayed. Add --missed"
                            + " to have it handle the events that it has not handled yet.%n",
                    queue);
        }
        Replay.Outcome outcome;
        try (var bar = Progress.of("replay", survey.wanted()).build()) {
            outcome = replay.send(bar::stepTo);
            bar.stepTo(outcome.sent());
        }
        outcome.requireAll(survey);
        out.printf(
                Locale.ROOT,
                "Run %s: replayed %s of %s events read to %s in %.1f s, %.0f/s%n",
                outcome.run(),
                outcome.sent(),
                survey.read(),
                queue,
                outcome.took().toMillis() / 1000.0,
                outcome.perSecond());
        return 0;
    }

    private Target target(ConnectionFactory administrator, List<Participant> participants)
            throws IOException, TimeoutException, InterruptedException {
        if (missed && queue != null) {
            return Target.missedBy(queue, participants, administrator);
        }
        return queue == null
                ? new Target(new Participant("anybody", "anything", ShopEvents.names()), missed)
                : Target.queue(queue, participants, false);
    }

    private static void tell(Survey survey, PrintWriter out) {
        survey.consumed().forEach((type, count) -> out.printf("%8s  %s%n", count, type));
        survey.notConsumed()
                .forEach((type, count) ->
                        out.printf("%8s  %s (skipped: the service does not consume this type)%n", count, type));
    }
}
