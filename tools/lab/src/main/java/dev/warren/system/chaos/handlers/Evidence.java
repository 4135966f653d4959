package dev.warren.system.chaos.handlers;

import dev.warren.messaging.database.Row;
import dev.warren.system.chaos.handlers.CallLog.Call;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * What a run has left behind.
 *
 * @param messages the committed ones, in commit order for each subject
 * @param effects in the order in which they were stored
 * @param backlog the unfinished messages in each table or queue that has any
 */
record Evidence(
        List<Message> messages,
        List<Call> calls,
        List<Effect> effects,
        List<FollowUp> followUps,
        List<DeadLetter> deadLetters,
        Map<String, Long> backlog) {

    record Message(long number, long subject) {}

    /** @param followUp the id of the event that was committed with it */
    record Effect(Job job, long attempt, UUID followUp) {}

    /** A follow-up event that was handled. */
    record FollowUp(UUID id, long attempt) {}

    record DeadLetter(Job job, long attempts, String reason) {}

    private static final String DEAD_LETTERS = """
            select (convert_from(body, 'UTF8')::json ->> 'message')::bigint as message, attempts, reason,
                   coalesce(nullif(split_part(handler, '/', 2), ''), 'DEFAULT') as handler
            from dead_letters""";

    private static final String BACKLOG = """
            select 'outbox' as place, count(*) from outbox union all select 'held_events', count(*) from held_events""";

    static Evidence collect(Databases databases, Vhost vhost, CallLog calls) throws IOException {
        var followUps = new ArrayList<>(
                databases.select("select * from follow_ups", row -> new FollowUp(row.id("id"), row.number("attempt"))));
        // The event of an effect that a restore has undone was committed once, so it may be handled once.
        databases.undoneFollowUps().forEach(id -> followUps.remove(new FollowUp(id, 1)));
        return new Evidence(
                databases.select(
                        "select * from messages order by position",
                        row -> new Message(row.number("number"), row.number("subject"))),
                calls.read(),
                databases.select(
                        "select * from effects order by position",
                        row -> new Effect(job(row), row.number("attempt"), row.id("follow_up"))),
                followUps,
                databases.select(
                        DEAD_LETTERS, row -> new DeadLetter(job(row), row.number("attempts"), row.text("reason"))),
                backlog(databases, vhost));
    }

    static Map<String, Long> backlog(Databases databases, Vhost vhost) {
        var backlog = new TreeMap<String, Long>();
        databases
                .select(BACKLOG, row -> Map.entry(row.text("place"), row.number("count")))
                .forEach(it -> backlog.put(it.getKey(), it.getValue()));
        backlog.putAll(vhost.readyMessages());
        backlog.values().removeIf(count -> count == 0);
        return backlog;
    }

    private static Job job(Row row) throws SQLException {
        return new Job(row.number("message"), row.constant(HandlerKind.class, "handler"));
    }
}
