package dev.warren.internal.saga;

import dev.warren.internal.consume.SagaOrigin;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.States;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaInput;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Finds the replies whose key is not that of the instance which sent their command. Without {@code warren_saga_commands},
 * they would look like the replies to another saga, which are ignored.
 */
record UnansweredCommands(Programs programs) {

    private static final String INSERT = """
        insert into /*warren.*/warren_saga_commands (id, saga, key_hash, expires_at)
        select id, saga, key_hash, timestamptz 'epoch' + interval '1 millisecond' * expires_at
        from unnest(?::uuid[], ?::text[], ?::int[], ?::bigint[]) as new (id, saga, key_hash, expires_at)
        on conflict do nothing""";

    private static final String DELETE = "delete from /*warren.*/warren_saga_commands where id = any(?)";
    private static final String SELECT =
            "select id, saga, key_hash from /*warren.*/warren_saga_commands where id = any(?)";

    /** About 13 seconds after the first, so that the dead letter appears before most steps time out. */
    private static final int LAST_ATTEMPT = 5;

    private record Sent(UUID id, String saga, int keyHash) {}

    private record Reply(UUID command, SagaKey key, Class<?> type, long attempt) {}

    void save(Connection transaction, Collection<States.Change<StoredSaga>> changes) throws SQLException {
        var rows = new ArrayList<Map.Entry<UUID, StoredSaga>>();
        for (var change : changes) {
            var program = programs.steps(change.after().key().saga());
            if (program != null) {
                Set<UUID> ids = SentCommands.of(change.after()).awaited(program);
                ids.removeAll(SentCommands.of(change.before()).awaited(program));
                ids.forEach(id -> rows.add(Map.entry(id, change.after())));
            }
        }
        if (!rows.isEmpty()) {
            Sql.defer(
                    transaction,
                    INSERT,
                    Sql.ids(rows.stream().map(Map.Entry::getKey).toList()),
                    Sql.array("text", rows, it -> it.getValue().key().saga()),
                    Sql.array("int4", rows, it -> it.getValue().key().key().hashCode()),
                    Sql.array("int8", rows, it -> expiry(it.getValue()).toEpochMilli()));
        }
    }

    private Instant expiry(StoredSaga saga) {
        return Objects.requireNonNullElse(saga.deadline(), saga.since())
                .plus(programs.get(saga.key().saga()).retention());
    }

    /**
     * Forgets the commands that these inputs answer.
     *
     * @throws IllegalStateException if a reply would miss its instance. It is retried briefly, because a participant may
     *     publish several events of that class, of which a later one is the answer
     */
    void check(Connection transaction, Collection<Command> inputs, Map<SagaKey, StoredSaga> loaded)
            throws SQLException {
        var answered = new ArrayList<UUID>();
        var strays = new HashMap<UUID, List<Reply>>();
        inputs.stream().flatMap(this::replies).forEach(reply -> {
            if (SentCommands.of(loaded.get(reply.key())).include(reply.command())) {
                answered.add(reply.command());
            } else {
                strays.computeIfAbsent(reply.command(), it -> new ArrayList<>()).add(reply);
            }
        });
        answered.forEach(strays::remove);
        if (!strays.isEmpty()) {
            for (Sent sent : Sql.select(
                    transaction,
                    SELECT,
                    row -> new Sent(row.id("id"), row.text("saga"), (int) row.number("key_hash")),
                    Sql.ids(strays.keySet()))) {
                strays.getOrDefault(sent.id(), List.of()).forEach(it -> requireSameKey(it, sent));
            }
        }
        if (!answered.isEmpty()) {
            Sql.defer(transaction, DELETE, Sql.ids(answered));
        }
    }

    private static void requireSameKey(Reply reply, Sent command) {
        if (reply.key().saga().equals(command.saga()) && reply.key().key().hashCode() != command.keyHash()) {
            String problem =
                    ("The reply %1$s answers a command of saga %2$s, but does not have the key of the instance that"
                                    + " sent it. Add correlate(%1$s.class, …) with a function that returns the saga's key."
                                    + " If it is for another instance, answer that one's command with reply(…)")
                            .formatted(reply.type().getSimpleName(), command.saga());
            throw reply.attempt() < LAST_ATTEMPT
                    ? new IllegalStateException(problem)
                    : new NonRetryableException(problem);
        }
    }

    private Stream<Reply> replies(Command command) {
        if (!(command instanceof Command.SagaCommand it
                && it.input() instanceof StepsInput.Delivered message
                && message.input() instanceof SagaInput.Received received
                && Objects.requireNonNull(programs.steps(it.key().saga())).answersCommand(received.event()))) {
            return Stream.empty();
        }
        SagaOrigin origin = message.origin();
        return Stream.concat(Stream.ofNullable(message.cause()), Stream.ofNullable(CommandIds.parse(origin.answers())))
                .map(id -> new Reply(id, it.key(), received.event().getClass(), origin.attempt()));
    }
}
