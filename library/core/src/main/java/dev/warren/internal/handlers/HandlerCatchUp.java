package dev.warren.internal.handlers;

import dev.warren.internal.consume.CatchUpOrder;
import dev.warren.internal.events.Machine;
import dev.warren.internal.health.Declared;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.health.Peers;
import dev.warren.internal.journal.CatchUp;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records which handlers have caught up with the journal, because each instance reads it only for its own. */
final class HandlerCatchUp extends CatchUpOrder {

    private static final Logger log = LoggerFactory.getLogger(CatchUp.class);

    private static final String SELECT = """
            select array_to_string(array(select it from unnest(?::text[]) as it where it <> all(handlers)), ', ') as added,
                   at > now() - ? * interval '1 second' as is_recent
            from /*warren.*/caught_up""";

    private static final String RECORD = """
            insert into /*warren.*/caught_up as stored (at, handlers) values (now(), ?) on conflict (only_row)
            do update set handlers = array(select distinct unnest(stored.handlers || excluded.handlers))
            where stored.handlers is not null""";

    private record Stored(String added, boolean isRecent) {}

    private final Sql.Values handlers;
    private volatile boolean isBehind;

    HandlerCatchUp(CatchUp.Handler next, List<OrderedHandler> ordered, Machine machine, Set<String> handlers) {
        super(next, ordered, machine);
        this.handlers = Sql.array("text", handlers, it -> it);
    }

    /** Call it before the first delivery. Returns whether this instance will catch up. */
    boolean begin(Connection transaction, Peers peers) throws SQLException {
        List<Stored> rows = Sql.select(
                transaction,
                SELECT,
                row -> new Stored(row.text("added"), row.flag("is_recent")),
                handlers,
                InstanceDeclarations.REMOVED_AFTER.toSeconds());
        if (!rows.isEmpty() && rows.getFirst().added().isEmpty()) {
            return false;
        }
        // A handler that a later release adds or renames must not get the past.
        isBehind = rows.isEmpty()
                || (rows.getFirst().isRecent()
                        && peers.otherHandlers(Declared.Kind.HANDLER).anyMatch(peers::isRunning));
        if (isBehind) {
            beginOrder(transaction);
        } else {
            log.warn(
                    "The service has already caught up with the journal, so these handlers get no past events: {}. If they"
                            + " need them, delete the row in caught_up and restart this instance",
                    rows.getFirst().added());
            Sql.update(transaction, RECORD, handlers);
        }
        return isBehind;
    }

    @Override
    public boolean isBehind() {
        return isBehind;
    }

    @Override
    public void caughtUp(Connection transaction) throws SQLException {
        super.caughtUp(transaction);
        Sql.update(transaction, RECORD, handlers);
    }
}
