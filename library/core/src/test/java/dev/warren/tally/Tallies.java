package dev.warren.tally;

import static dev.warren.messaging.database.Table.column;
import static dev.warren.messaging.database.Table.fixed;

import dev.warren.messaging.States;
import dev.warren.messaging.States.Change;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Table;
import dev.warren.tally.TallyInput.TimePassed;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Tallies in a table. */
final class Tallies implements States<UUID, Tally, TallyInput> {

    /** Loading these fails without an SQLSTATE, which no trigger can cause. */
    static final Set<UUID> UNREADABLE = ConcurrentHashMap.newKeySet();

    /** These count as 100 kB each. */
    static final Set<UUID> LARGE = ConcurrentHashMap.newKeySet();

    private static final Table<Tally> TALLIES = new Table<>(
            "tallies",
            row -> new Tally(row.id("id"), row.number("total"), row.number("version"), row.time("deadline")),
            fixed("id", "uuid", Tally::id),
            column("total", "bigint", Tally::total),
            column("version", "bigint", Tally::version),
            column("deadline", "timestamptz", Tally::deadline));

    @Override
    public Map<UUID, Tally> load(Connection transaction, Collection<TallyInput> inputs) throws SQLException {
        var ids = inputs.stream().map(TallyInput::tally).distinct().toList();
        if (ids.stream().anyMatch(UNREADABLE::contains)) {
            throw new SQLException("the tally is unreadable");
        }
        return TALLIES.lock(transaction, ids).stream().collect(Collectors.toMap(Tally::id, tally -> tally));
    }

    @Override
    public long bytes(Connection transaction, Collection<TallyInput> inputs) {
        return 100_000
                * inputs.stream().map(TallyInput::tally).filter(LARGE::contains).count();
    }

    @Override
    public void save(Connection transaction, Collection<Change<Tally>> changes) throws SQLException {
        TALLIES.save(transaction, changes);
    }

    @Override
    public boolean isPipelined() {
        return true;
    }

    @Override
    public boolean hasDeadlineBefore(Tally tally, Instant time) {
        return tally.deadline() != null && tally.deadline().isBefore(time);
    }

    @Override
    public List<TallyInput> due(Connection connection, Instant now, int limit) throws SQLException {
        String due = "select id from tallies where deadline <= ? order by deadline limit ?";
        return Sql.select(connection, due, row -> new TimePassed(row.id("id")), now, limit);
    }

    @Override
    public void postpone(Connection transaction, Duration by) throws SQLException {
        Sql.update(transaction, "update tallies set deadline = deadline + ? * interval '1 millisecond'", by.toMillis());
    }
}
