package dev.warren.internal.saga;

import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaState;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What connects an instance with its definition without being stored in the instance: its key, its items, and each
 * step's request, replies and compensation. The last three are recorded with the definition.
 */
record StepLinks<T>(SagaModel<T> model, SagaEventTypes types) {

    /** The names are stored. */
    enum Role {
        REQUEST,
        SUCCESS,
        REFUSAL,
        COMPENSATION,
        CONFIRMATION
    }

    /** @param name of an event or effect */
    record Link(String step, Role role, String name) {}

    /** The check may run before the migration that adds the column. */
    private static final String SELECT = """
        select fingerprint, link from /*warren.*/warren_saga_definitions as definition,
            jsonb_array_elements_text(to_jsonb(definition) -> 'links') as link""";

    /** Returns the links of all recorded definitions, by fingerprint. */
    static Map<String, List<Link>> readAll(Connection connection) throws SQLException {
        var all = new HashMap<String, List<Link>>();
        Sql.select(connection, SELECT, row -> {
            String[] parts = row.text("link").split(" ", 3);
            return all.computeIfAbsent(row.text("fingerprint"), it -> new ArrayList<>())
                    .add(new Link(parts[0], Role.valueOf(parts[1]), parts[2]));
        });
        return all;
    }

    void record(Connection transaction, String fingerprint) throws SQLException {
        var links = new ArrayList<String>();
        for (Step<T> step : model.steps()) {
            for (Role role : Role.values()) {
                names(step, role).forEach(name -> links.add(step.name() + " " + role + " " + name));
            }
        }
        Sql.update(
                transaction,
                "update /*warren.*/warren_saga_definitions set links = ? where fingerprint = ?",
                Sql.array("text", links, it -> it),
                fingerprint);
    }

    private Stream<String> names(Step<T> step, Role role) {
        return switch (role) {
            case REQUEST -> Stream.ofNullable(step.action()).map(this::name);
            case SUCCESS -> Stream.ofNullable(step.completedBy()).map(types::name);
            case REFUSAL -> step.failures().keySet().stream().map(types::name);
            case COMPENSATION -> Stream.ofNullable(step.compensation()).map(it -> name(it.action()));
            case CONFIRMATION -> Stream.ofNullable(step.confirmedBy()).map(types::name);
        };
    }

    private String name(Step.Action<T> action) {
        return action instanceof Step.Publish<T> it
                ? SagaEventTypes.withoutVersion(types.name(it.type()))
                : action.label();
    }

    /** Returns the links of an earlier definition that this one lacks, under the current names of their steps. */
    List<Link> missing(List<Link> former) {
        var missing = new ArrayList<Link>();
        for (Link link : former) {
            String name = StepNames.renamed(link.step(), model.renamedSteps());
            if (model.steps().stream().anyMatch(it -> it.name().equals(name) && !has(it, link))) {
                missing.add(new Link(name, link.role(), link.name()));
            }
        }
        return missing;
    }

    private boolean has(Step<T> step, Link link) {
        Role role = link.role();
        return names(step, role)
                .anyMatch(it -> role == Role.COMPENSATION
                        || it.equals(link.name())
                        || it.equals(types.name(types.current(link.name()))));
    }

    /** Returns why an active instance needs a link that is missing, to complete the sentence "The instance …". */
    static Optional<String> problemOfSteps(SagaState<?> state, boolean isCommitted, List<Link> missing) {
        for (Link link : missing) {
            for (var step : state.steps().entrySet()) {
                String problem = StepNames.base(step.getKey()).equals(link.step())
                        ? problem(link.role(), step.getValue(), isCommitted)
                        : null;
                if (problem != null) {
                    return Optional.of(
                            (problem + " until such instances have ended, or give the step a new name and add"
                                            + " removedStep(\"%1$s\")")
                                    .formatted(link.step(), link.name()));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns why the data of an active instance does not give its key or its items, to complete the same sentence. */
    Optional<String> problemOfData(String key, SagaState<?> state) {
        T data = model.type().cast(Objects.requireNonNull(state.data()));
        try {
            return key.equals(String.valueOf(model.key().apply(data)))
                    ? lostItem(state, data)
                    : Optional.of(
                            "is stored under another key than its data now gives, so it may miss its events or start again."
                                    + " Keep the function of the key, or give the saga a new name");
        } catch (RuntimeException e) {
            return Optional.of("has data for which the function of the key or of a list throws "
                    + e.getClass().getName());
        }
    }

    private static @Nullable String problem(Role missing, StepState step, boolean isCommitted) {
        boolean isOpen = step.attempts() > 0 && step.status().isWaiting() && step.round() == 0;
        boolean isUndoing = step.status() == StepState.Status.TO_COMPENSATE
                || (step.status().isWaiting() && step.round() > 0);
        boolean mayBeUndone = isUndoing || (!isCommitted && (isOpen || step.status() == StepState.Status.COMPLETED));
        String reply = "may still get %2$s in step %1$s, which no longer consumes it. Add an upcast, or keep the reply";
        return switch (missing) {
            case REQUEST ->
                isOpen
                        ? "has requested %2$s in step %1$s, whose retry would request something else. Keep the request"
                        : null;
            case SUCCESS, REFUSAL -> isOpen ? reply : null;
            case CONFIRMATION -> isUndoing && step.round() > 0 ? reply : null;
            case COMPENSATION ->
                mayBeUndone
                        ? "has begun step %1$s, which would no longer be compensated with %2$s. Keep a compensation"
                        : null;
        };
    }

    private Optional<String> lostItem(SagaState<?> state, T data) {
        for (Step<T> step : model.steps()) {
            var items = step.flow().items();
            if (items != null) {
                var needed = state.steps().keySet().stream()
                        .filter(it -> StepNames.base(it).equals(step.name()))
                        .filter(it -> state.step(it).status().isWaiting()
                                || (step.compensation() != null
                                        && state.step(it).snapshots().compensation() == null))
                        .flatMap(it -> Stream.ofNullable(StepNames.suffix(it)))
                        .toList();
                if (!needed.isEmpty() && !items.keys().apply(data).containsAll(needed)) {
                    return Optional.of(
                            "has an item in step %s that its list no longer has. Keep the items and their keys"
                                    .formatted(step.name()));
                }
            }
        }
        return Optional.empty();
    }
}
