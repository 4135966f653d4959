package dev.warren.internal.saga;

import com.fasterxml.jackson.core.JsonFactory;
import com.rabbitmq.client.Connection;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.events.CommandKeys;
import dev.warren.internal.events.Replays;
import dev.warren.internal.journal.JournalScan;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaReport;
import dev.warren.saga.SagaReport.Command;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Compares the commands in the journal with the saga instances of a restored database. Changes nothing. */
public record SagaInspection(String service, Programs programs, Instant snapshot) {

    /** A command has the time at which its transaction began, which can be before the snapshot that lacks it. */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    /** A command has only the {@linkplain CommandKeys#hash hash} of its key, which begins like the key's MD5. */
    private static final String ROWS = """
            select saga, key, status, since from /*warren.*/warren_sagas
            where left(md5(convert_to(key, 'UTF8')), 8) in (select unnest(?::text[]))""";

    private static final JsonFactory JSON = new JsonFactory();

    private record Sender(String saga, UUID keyHash) {}

    private record Sent(String key, List<Command> commands) {}

    private record Row(String key, SagaStatus status, Instant since) {}

    public List<SagaReport> run(Connection broker, DataSource database)
            throws IOException, SQLException, InterruptedException {
        Map<Sender, Sent> journal = readJournal(broker);
        var rows = new HashMap<Sender, Row>();
        Sql.select(
                        database,
                        ROWS,
                        row -> Map.entry(
                                new Sender(row.text("saga"), CommandKeys.hash(row.text("key"))),
                                new Row(row.text("key"), row.constant(SagaStatus.class, "status"), row.time("since"))),
                        Sql.array(
                                "text",
                                journal.keySet(),
                                it -> it.keyHash().toString().substring(0, 8)))
                .forEach(it -> rows.put(it.getKey(), it.getValue()));
        var reports = new ArrayList<SagaReport>();
        journal.forEach((sender, sent) -> {
            Row row = rows.getOrDefault(sender, new Row(sent.key(), SagaStatus.NOT_STARTED, Instant.MIN));
            var undone = sent.commands().stream()
                    .filter(it -> it.time().isAfter(snapshot) || it.time().isAfter(row.since()))
                    .toList();
            if (!undone.isEmpty()) {
                boolean mustBeCancelled = (row.status() == SagaStatus.RUNNING || row.status() == SagaStatus.NOT_STARTED)
                        && CommandKeys.hash(row.key()).equals(sender.keyHash())
                        && undone.stream().anyMatch(it -> provesFailure(sender.saga(), it.type()));
                reports.add(new SagaReport(sender.saga(), row.key(), row.status(), undone, mustBeCancelled));
            }
        });
        return List.copyOf(reports);
    }

    private Map<Sender, Sent> readJournal(Connection broker) throws IOException, InterruptedException {
        var found = new LinkedHashMap<Sender, Sent>();
        long end = JournalScan.end(broker);
        if (end < 0) {
            return found;
        }
        long first = JournalScan.first(broker);
        Instant from = snapshot.minus(MARGIN);
        try (var scan = new JournalScan(broker, from, end)) {
            for (Delivery entry = scan.next(); entry != null; entry = scan.next()) {
                var properties = entry.properties();
                if (first > 0
                        && JournalScan.offset(entry) == first
                        && properties.getTimestamp() != null
                        && properties.getTimestamp().toInstant().isAfter(snapshot)) {
                    throw new IOException(
                            "The journal begins at %s, after the snapshot. Inspect from that time, and compare the earlier sagas by hand"
                                    .formatted(properties.getTimestamp().toInstant()));
                }
                UUID hash = CommandKeys.read(entry, CommandKeys.OF_COMMAND);
                var replies = SagaReplies.parse(Headers.text(properties, CommandKeys.REPLIES));
                if (hash == null
                        || replies == null
                        || !service.equals(properties.getAppId())
                        || Replays.run(properties).isPresent()) {
                    continue;
                }
                String stated = Headers.text(properties, "cloudEvents:time");
                Instant time = stated == null
                        ? properties.getTimestamp().toInstant()
                        : OffsetDateTime.parse(stated).toInstant();
                if (time.isAfter(from)) {
                    byte[] body = entry.body();
                    found.computeIfAbsent(
                                    new Sender(replies.saga(), hash),
                                    it -> new Sent(keyIn(body, hash), new ArrayList<>()))
                            .commands()
                            .add(new Command(properties.getType(), properties.getMessageId(), time));
                }
            }
        }
        return found;
    }

    /** A type can also be a step's own command, or compensate a step that was given up while the saga went on. */
    private boolean provesFailure(String saga, String type) {
        StepsProgram<?> program = programs.names().contains(saga) ? programs.steps(saga) : null;
        if (program == null) {
            return false;
        }
        Predicate<Step.@Nullable Action<?>> isSent = action -> action instanceof Step.Publish<?> it
                && SagaEventTypes.withoutVersion(program.eventName(it.type()))
                        .equals(SagaEventTypes.withoutVersion(type));
        var steps = program.model().steps().stream()
                .filter(it -> it.actions().anyMatch(isSent))
                .toList();
        return !steps.isEmpty() && steps.stream().noneMatch(it -> it.flow().mayBeGivenUp() || isSent.test(it.action()));
    }

    private static String keyIn(byte[] body, UUID hash) {
        try (var values = JSON.createParser(body)) {
            while (values.nextToken() != null) {
                if (CommandKeys.hash(values.getText()).equals(hash)) {
                    return values.getText();
                }
            }
            return new String(body, StandardCharsets.UTF_8);
        } catch (IOException notJson) {
            return HexFormat.of().formatHex(body);
        }
    }
}
