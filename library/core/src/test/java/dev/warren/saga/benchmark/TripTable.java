package dev.warren.saga.benchmark;

import static dev.warren.messaging.database.Table.column;
import static dev.warren.messaging.database.Table.fixed;

import dev.warren.messaging.States;
import dev.warren.messaging.database.Table;
import dev.warren.saga.benchmark.TripDecider.Input;
import dev.warren.saga.benchmark.TripDecider.State;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;

/** The table of the {@link TripDecider}. */
final class TripTable implements States<UUID, State, Input> {

    static final String CREATE = """
            create table trips (
                id uuid primary key, stage text not null, cents bigint not null, room text, sequence bigint not null,
                deadline timestamptz);
            create index on trips (deadline) where deadline is not null""";

    private final Table<State> trips = new Table<>(
            "trips",
            row -> new State(
                    row.id("id"),
                    row.constant(TripDecider.Stage.class, "stage"),
                    row.number("cents"),
                    row.text("room"),
                    row.number("sequence"),
                    row.time("deadline")),
            fixed("id", "uuid", State::id),
            column("stage", "text", it -> it.stage().name()),
            fixed("cents", "bigint", State::cents),
            column("room", "text", State::room),
            column("sequence", "bigint", State::sequence),
            column("deadline", "timestamptz", it -> Objects.toString(it.deadline(), null)));

    @Override
    public Map<UUID, State> load(Connection transaction, Collection<Input> inputs) throws SQLException {
        return trips.lock(transaction, inputs.stream().map(Input::trip).toList()).stream()
                .collect(Collectors.toMap(State::id, it -> it));
    }

    @Override
    public void save(Connection transaction, Collection<Change<State>> changes) throws SQLException {
        trips.save(transaction, changes);
    }

    @Override
    public List<Input> due(Connection connection, Instant now, int limit) throws SQLException {
        return trips.select(connection, "deadline <= ? order by deadline limit ?", now, limit).stream()
                .map(it -> new Input(it.id(), TripDecider.Signal.TIMED_OUT))
                .toList();
    }
}
