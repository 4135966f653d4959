package dev.warren.saga.store;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.internal.consume.SagaEvent;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Effects;
import dev.warren.messaging.Retries;
import dev.warren.saga.SagaInstance;
import dev.warren.saga.SagaModel;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** All sagas of a service as one decider, so that the engine handles their inputs in shared transactions. */
@API(status = INTERNAL)
public record SagaEngine(Programs programs, Clock clock)
        implements Decider<SagaKey, StoredSaga, Command, SagaEngine.SagaEffect>,
                Effects<Command, SagaEngine.SagaEffect> {

    /** @param effect an effect of the saga's decider */
    public record SagaEffect(SagaKey key, Object effect, Map<String, String> formerNames) {}

    /** @param event a {@link SagaEvent} */
    @Override
    public Command toInput(Object event, long sequence) {
        var routed = (SagaEvent) event;
        String saga = Programs.sagaOf(routed.handler());
        return command(saga, programs.get(saga).decider().toInput(routed.event(), sequence));
    }

    /** Returns the command for an event that a saga's handler has received. */
    public Command command(String handler, Object event, long sequence) {
        return toInput(new SagaEvent(handler, event), sequence);
    }

    /** Addresses an input of a saga's decider to its instance. */
    public Command command(String saga, Object input) {
        String key = SagaModel.keyText(saga, programs.get(saga).decider().key(input));
        return new Command.SagaCommand(new SagaKey(saga, key), input);
    }

    @Override
    public SagaKey key(Command command) {
        return command.key();
    }

    @Override
    public Retries retries(Command command) {
        return command instanceof Command.SagaCommand it
                ? programs.get(it.key().saga()).decider().retries(it.input())
                : Retries.DEFAULT;
    }

    @Override
    public Decision<StoredSaga, SagaEffect> decide(@Nullable StoredSaga stored, Command command, Instant now) {
        return decide(stored, command, now, true);
    }

    Decision<StoredSaga, SagaEffect> decide(
            @Nullable StoredSaga stored, Command command, Instant now, boolean withEffects) {
        if (stored != null && stored.state() instanceof UnreadableStateException e) {
            throw new IllegalStateException(
                    "An instance of saga %s %s".formatted(stored.key().saga(), e.getMessage()));
        }
        return switch (command) {
            case Command.SagaCommand it -> apply(it.key(), stored, it.input(), now, withEffects);
            case Command.SagaDeadline it -> stored == null ? Decision.ignore() : expire(stored, now);
            case Command.SagaCallSkipped it -> Decision.ignore();
        };
    }

    private Decision<StoredSaga, SagaEffect> expire(StoredSaga stored, Instant now) {
        if (stored.deadline() == null || stored.deadline().isAfter(now)) {
            return Decision.ignore();
        }
        var program = programs.get(stored.key().saga());
        Instant deadline = program.deadline(stored.state());
        if (deadline == null || deadline.isAfter(now)) {
            // The release check has asked for the columns to be brought up to date.
            return Decision.become(new StoredSaga(
                    stored.key(),
                    stored.state(),
                    stored.formerNames(),
                    program.status(stored.state()),
                    program.step(stored.state()),
                    stored.since(),
                    deadline,
                    stored.newHistory()));
        }
        Object input = program.onDeadline(stored.key().key(), stored.state());
        var decision = apply(stored.key(), stored, input, now, true);
        // Unless it fails, the same deadline would be found again and again, ahead of all others.
        return decision instanceof Decision.Ignored
                        || (decision instanceof Decision.Decided<StoredSaga, SagaEffect> it
                                && it.state().state().equals(stored.state()))
                ? Decision.reject("Saga %s did not clear or move its expired deadline".formatted(program.name()))
                : decision;
    }

    private Decision<StoredSaga, SagaEffect> apply(
            SagaKey key, @Nullable StoredSaga stored, Object input, Instant now, boolean withEffects) {
        var program = programs.get(key.saga());
        Object state = stored == null ? null : stored.state();
        return switch (withEffects
                ? program.decider().decide(state, input, now)
                : program.decideWithoutEffects(state, input, now)) {
            case Decision.Ignored<Object, Object> it -> Decision.ignore();
            case Decision.Contradiction<Object, Object> it -> Decision.reject(it.reason());
            case Decision.Decided<Object, Object> it -> {
                var entry = new SagaInstance.HistoryEntry(
                        now,
                        program.describeInput(input),
                        program.status(it.state()),
                        program.step(it.state()),
                        program.actions(it));
                StoredSaga next = next(key, stored, it.state(), entry);
                yield Decision.Decided.of(
                        next,
                        it.published(),
                        it.effects().stream()
                                .map(effect -> new SagaEffect(key, effect, next.formerNames()))
                                .toList());
            }
        };
    }

    private StoredSaga next(SagaKey key, @Nullable StoredSaga before, Object state, SagaInstance.HistoryEntry entry) {
        var program = programs.get(key.saga());
        Instant deadline = program.deadline(state);
        if (before == null) {
            return new StoredSaga(
                    key, state, Map.of(), entry.status(), entry.step(), entry.at(), deadline, List.of(entry));
        }
        boolean stays = before.status() == entry.status() && Objects.equals(before.step(), entry.step());
        boolean keepsDeadline = deadline != null && deadline.equals(program.deadline(before.state()));
        return new StoredSaga(
                key,
                state,
                before.formerNames(),
                entry.status(),
                entry.step(),
                stays ? before.since() : entry.at(),
                keepsDeadline && before.deadline() != null ? before.deadline() : deadline,
                Stream.concat(before.newHistory().stream(), Stream.of(entry)).toList());
    }

    @Override
    public Command perform(SagaEffect effect) {
        return programs.get(effect.key().saga())
                .perform(effect.key().key(), effect.effect(), effect.formerNames(), clock.instant())
                .<Command>map(result -> new Command.SagaCommand(effect.key(), result))
                .orElse(new Command.SagaCallSkipped(effect.key()));
    }

    @Override
    public String dependency() {
        return "effects";
    }
}
