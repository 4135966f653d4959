package dev.warren.internal.saga;

import dev.warren.internal.jdbc.StorableText;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaStatus;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the events that match no instance, but have the key of an active one, or a likelier key, in another field or
 * form. They would be kept for an instance that never starts. An event that finds its instance costs no statement.
 */
record MissedInstances(Programs programs) {

    /** The condition is outside the lookup, where it could make the planner scan the index of all waiting instances. */
    private static final String ACTIVE =
            SagaTable.BY_KEYS.formatted("saga, key, step", "limit 1") + " where found.step is not null";

    /** Free text can be long, and no key is. */
    private static final int LONGEST_KEY = 255;

    private record Source(Class<?> event, String description) {}

    private record Unmatched(SagaKey key, Object event) {}

    /** @throws NonRetryableException if an event would miss its instance */
    void check(Connection transaction, Collection<Command> inputs, Map<SagaKey, StoredSaga> loaded)
            throws SQLException {
        var sources = new HashMap<SagaKey, Source>();
        var starting = new HashSet<SagaKey>();
        var unmatched = new ArrayList<Unmatched>();
        for (Command command : inputs) {
            StoredSaga stored = loaded.get(command.key());
            if ((stored == null || stored.status() == SagaStatus.NOT_STARTED)
                    && command instanceof Command.SagaCommand it
                    && it.input() instanceof StepsInput.Delivered message) {
                if (message.input() instanceof StepsInput.Start) {
                    starting.add(command.key());
                } else if (!isNamedReply(command.key(), message)) {
                    addOtherKeys(transaction, command.key(), message, sources);
                    unmatched.add(new Unmatched(command.key(), message.event()));
                }
            }
        }
        requireNoneActive(transaction, sources, starting);
        unmatched.stream().filter(it -> !starting.contains(it.key())).forEach(this::requireNoLikelierKey);
    }

    /** A start cannot find the events that are kept under other keys, so this is the last chance to notice one. */
    private void requireNoLikelierKey(Unmatched unmatched) {
        SagaKey key = unmatched.key();
        Object event = unmatched.event();
        Optional<String> likelier = program(key).otherKeys.likelierThan(key.key(), event);
        if (likelier.isPresent()) {
            throw new NonRetryableException(
                    ("This %s matches no instance of saga %s, and %s may identify one that starts later. Use"
                                    + " correlate(%1$s.class, …) with a function that returns the key in the same"
                                    + " form as the saga does, even if that is the subject, and redrive the event")
                            .formatted(event.getClass().getSimpleName(), key.saga(), likelier.get()));
        }
    }

    private static void requireNoneActive(Connection transaction, Map<SagaKey, Source> sources, Set<SagaKey> starting)
            throws SQLException {
        if (sources.isEmpty()) {
            return;
        }
        var keys = new ArrayList<>(sources.keySet());
        var active = new HashSet<SagaKey>(Sql.select(
                transaction,
                ACTIVE,
                SagaRows::key,
                Sql.array("text", keys, SagaKey::saga),
                Sql.array("text", keys, SagaKey::key)));
        // The failure splits the batch, and each event is then checked after the starts that precede it.
        active.addAll(starting);
        sources.forEach((key, source) -> {
            if (active.contains(key)) {
                throw new NonRetryableException(
                        ("This %s matches no instance of saga %s, but %s identifies an active one. Use"
                                        + " correlate(%1$s.class, …) with a function that returns the key in the same"
                                        + " form as the saga does, and redrive the event")
                                .formatted(source.event().getSimpleName(), key.saga(), source.description()));
            }
        });
    }

    private StepsProgram<?> program(SagaKey key) {
        return Objects.requireNonNull(programs.steps(key.saga()));
    }

    /** {@link UnansweredCommands} knows for which instance such a reply is meant. */
    private boolean isNamedReply(SagaKey key, StepsInput.Delivered message) {
        boolean namesCommand = message.cause() != null || message.origin().answers() != null;
        return namesCommand && program(key).answersCommand(message.event());
    }

    private void addOtherKeys(
            Connection transaction, SagaKey subject, StepsInput.Delivered message, Map<SagaKey, Source> sources)
            throws SQLException {
        Map<String, String> possibleKeys = program(subject).otherKeys.possibleKeys(message.event());
        for (var possible : possibleKeys.entrySet()) {
            String text = possible.getKey();
            if (!text.equals(subject.key()) && text.length() <= LONGEST_KEY && text.indexOf('\0') < 0) {
                sources.put(
                        new SagaKey(subject.saga(), StorableText.of(transaction, text)),
                        new Source(message.event().getClass(), possible.getValue()));
            }
        }
    }
}
