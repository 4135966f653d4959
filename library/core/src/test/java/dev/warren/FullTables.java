package dev.warren;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.publish.WireProperties;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;

/** Fills the library's tables with what a bad day leaves behind: rows that wait for nothing that is due. */
final class FullTables {

    /** These have a row for each service, instance, handler, type, queue or release. */
    static final Set<String> BOUNDED = Set.of(
            "publishing",
            "caught_up",
            "ordered_types",
            "warren_services",
            "warren_saga_definitions",
            "warren_pauses",
            "warren_markers",
            "warren_subscriptions",
            "warren_consumers",
            "warren_published_fields",
            "warren_queues",
            "warren_instances");

    /** A line for each table, with the values of row {@code n}. Ascending ids make the inserts several times faster. */
    private static final String ROWS = """
        inbox select id, now()
        outbox select id, 'workshop.events', 'workshop.job.v1', empty, '', later, later - interval '5 seconds'
        suspects select id, 1, now()
        dead_letters select id, id, '', 'workshop.job.v1', 'failed', 'workshop', 1, now(), now(), \
        case when n % 2 = 0 then 'PARKED' else 'HANDLED' end, 1, empty, repeat('x', 300)::bytea
        dead_letter_audit (dead_letter_id, message_id, action, by_whom, at) select id, id, 'EDITED', 'operator', now()
        redrives select id, 'operator', 1, 1, 1, 'DONE', null, now(), now()
        erased_subjects select id, now()
        ordered_subjects select id, '', now()
        held_events select replace(id::text, '-0000-', '-0001-'), \
        replace(lpad(to_hex(greatest(n - 1, 1)), 32, '0')::uuid::text, '-0000-', '-0001-'), now(), empty, ''
        warren_sagas (saga, key, status, step, since, deadline, data, progress, history) \
        select 'order', id, case when n % 2 = 0 then 'PARKED' else 'RUNNING' end, 'pay', now(), later, \
        json_build_object('id', id), '{"status":"RUNNING","steps":{"pay":{"status":"RUNNING"}}}', ''
        warren_saga_calls select 'order', id, '(retry)', '', later
        warren_saga_commands select id, 'order', 0, later
        warren_saga_audit (saga, key, action, actor, at, subject) select 'order', id, 'RETRY', 'operator', now(), id
        warren_console_audit select now(), id, 'PAUSED', 'handler', 'operator'
        warren_returning_messages select id, uuid_send(id), now(), later
        warren_waiting_events select id, id, 'workshop.step.v1', id, now()
        warren_erasures (subject, erased_by, published_at, position) select id, 'other.erased', now(), id""";

    private static final String SOURCE = """
        \sfrom generate_series(1, ?) as n, lateral (
            select lpad(to_hex(n), 32, '0')::uuid as id, now() + interval '20 days' as later, ?::bytea as empty) as it""";

    private FullTables() {}

    static List<String> names() {
        return ROWS.lines().map(it -> it.substring(0, it.indexOf(' '))).toList();
    }

    static void fill(DataSource database, String table, int rows) throws SQLException {
        String values = ROWS.lines().toList().get(names().indexOf(table));
        Sql.transact(
                database,
                it -> Sql.update(
                        it, "insert into " + values + SOURCE, rows, WireProperties.write(new BasicProperties())));
        Sql.transact(database, it -> Sql.update(it, "analyze " + table));
    }
}
