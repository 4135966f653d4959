package dev.warren.system.chaos.handlers;

import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What the workload has committed. It shares the handlers' database only to save a server, so it is carried across a
 * loss of data: the consumer goes back in time, and the publisher does not.
 *
 * @param rows a JSON array for each table
 */
record PublisherState(Map<String, String> rows, long burst) {

    private static final Map<String, String> SOURCES = Map.of(
            "messages", "messages",
            "ordered_subjects", "ordered_subjects",
            "outbox", "(select * from outbox where routing_key in ('job.submitted.v1', 'job.sequenced.v1'))");

    static PublisherState read(Connection lost) throws SQLException {
        var rows = new LinkedHashMap<String, String>();
        for (var source : SOURCES.entrySet()) {
            String query = "select coalesce(json_agg(it), '[]') as rows from " + source.getValue() + " as it";
            rows.put(
                    source.getKey(),
                    Sql.select(lost, query, row -> row.text("rows")).getFirst());
        }
        long burst = Sql.select(lost, "select last_value from bursts", row -> row.number("last_value"))
                .getFirst();
        return new PublisherState(rows, burst);
    }

    /** The outbox keeps its older rows, so their events are sent again, as after any restore. */
    void write(Connection restored) throws SQLException {
        Sql.update(restored, "delete from messages; delete from ordered_subjects");
        for (var table : rows.entrySet()) {
            String insert = "insert into %1$s select * from json_populate_recordset(null::%1$s, ?::json)";
            Sql.update(restored, insert.formatted(table.getKey()) + " on conflict do nothing", table.getValue());
        }
        String advance = "select setval('bursts', ?), setval('messages_position_seq', max(position)) from messages";
        Sql.select(restored, advance, row -> true, burst);
    }
}
