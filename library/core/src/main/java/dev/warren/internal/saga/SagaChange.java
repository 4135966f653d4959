package dev.warren.internal.saga;

import dev.warren.messaging.Decision;
import dev.warren.saga.SagaInstance;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies one input to one stored instance. Not thread-safe. */
final class SagaChange {

    private final Programs programs;
    private final KnownDefinitions definitions;
    private final Calls calls;
    private final Program<Object, Object, Object> program;
    private final SagaKey key;
    private final @Nullable StoredSaga before;
    private final Instant now;

    /** Read before the decision, because a decider may change its state in place. */
    private final @Nullable Instant ownDeadline;

    SagaChange(
            Programs programs,
            KnownDefinitions definitions,
            Calls calls,
            SagaKey key,
            @Nullable StoredSaga before,
            Instant now) {
        this.programs = programs;
        this.definitions = definitions;
        this.calls = calls;
        this.key = key;
        this.before = before;
        this.now = now;
        program = programs.get(key.saga());
        ownDeadline = before == null ? null : program.deadline(before.state());
    }

    Decision<StoredSaga, SagaEngine.SagaEffect> expire() {
        if (before == null || before.deadline() == null || before.deadline().isAfter(now)) {
            return Decision.ignore();
        }
        if (ownDeadline == null || ownDeadline.isAfter(now)) {
            // The release check has asked for the columns to be brought up to date.
            return Decision.become(next(before.state(), null, null, false));
        }
        var decision = apply(program.onDeadline(key.key(), before.state()), true);
        // Unless it fails, the same deadline would be found again and again, ahead of all others.
        return decision instanceof Decision.Ignored
                        || (decision instanceof Decision.Decided<StoredSaga, SagaEngine.SagaEffect> it
                                && !(it.state().state() instanceof SagaState)
                                && DataFormat.isSame(
                                        it.state().details().data(),
                                        before.details().data()))
                ? Decision.reject("Saga %s did not clear or move its expired deadline".formatted(program.name()))
                : decision;
    }

    /** @param withEffects false in a transaction whose commit Warren does not see */
    Decision<StoredSaga, SagaEngine.SagaEffect> apply(Object input, boolean withEffects) {
        var steps = programs.steps(key.saga());
        var run = steps == null
                ? null
                : new StepsDecision<>(
                        programs,
                        steps,
                        key.key(),
                        before,
                        effect -> withEffects && calls.of(effect).admits());
        boolean isDequeued = input instanceof StepsInput.FreePlace || input instanceof StepsInput.RetryDue;
        return switch (decide(run, input)) {
            case Decision.Ignored<Object, Object> it
            when run != null && input instanceof StepsInput.Delivered -> {
                if (run.notes.isEmpty()) {
                    run.ignored("no step waits for it, or it leaves the data as it is");
                }
                StoredSaga same = before == null ? StoredSaga.absent(key, now) : before;
                yield Decision.become(same.withHistory(now, program.describeInput(input), run.notes));
            }
            case Decision.Ignored<Object, Object> it ->
                isDequeued && before != null
                        ? Decision.become(next(before.state(), null, null, true))
                        : Decision.ignore();
            case Decision.Contradiction<Object, Object> it -> Decision.reject(it.reason());
            case Decision.Decided<Object, Object> it
            when !it.effects().isEmpty()
                    && program instanceof DeciderProgram<?, ?, ?> own
                    && (own.model().effects() == null || program.deadline(it.state()) == null) ->
                Decision.reject(
                        ("Saga %s requested the effect %s, which would be lost. Add effects(…) to its definition,"
                                        + " and give the new state a deadline that requests the effect again after a crash")
                                .formatted(
                                        program.name(),
                                        program.describeEffect(it.effects().getFirst())));
            case Decision.Decided<Object, Object> it -> {
                var entry = new SagaInstance.HistoryEntry(
                        now,
                        program.describeInput(input),
                        program.status(it.state()),
                        program.step(it.state()),
                        run == null || run.notes.isEmpty()
                                ? program.actions(it)
                                : Stream.concat(run.notes.stream(), program.actions(it).stream())
                                        .toList());
                StoredSaga next = next(it.state(), entry, run, isDequeued);
                yield Decision.Decided.of(
                        next,
                        it.published(),
                        it.effects().stream()
                                .map(effect -> new SagaEngine.SagaEffect(
                                        key, effect, next.formerNames(), it.state(), next.details()))
                                .toList());
            }
        };
    }

    @SuppressWarnings("unchecked") // the program's own states and effects
    private Decision<Object, Object> decide(@Nullable StepsDecision<?> run, Object input) {
        if (run != null) {
            return (Decision<Object, Object>) (Decision<?, ?>) run.run(input, now);
        }
        return program.decider().decide(before == null ? null : before.state(), input, now);
    }

    /** @param entry null if only the columns are brought up to date */
    private StoredSaga next(
            Object state,
            SagaInstance.@Nullable HistoryEntry entry,
            @Nullable StepsDecision<?> run,
            boolean isDequeued) {
        SagaStatus status = program.status(state);
        String step = program.step(state);
        Instant deadline = program.deadline(state);
        Map<String, String> formerNames = before == null ? Map.of() : before.formerNames();
        boolean keepsDeadline = entry != null && deadline != null && deadline.equals(ownDeadline);
        boolean stays =
                before != null && (entry == null || (before.status() == status && Objects.equals(before.step(), step)));
        return new StoredSaga(
                key,
                state,
                formerNames,
                status,
                step,
                before != null && stays ? before.since() : now,
                keepsDeadline && before != null && before.deadline() != null ? before.deadline() : deadline,
                Stream.concat(before == null ? Stream.empty() : before.newHistory().stream(), Stream.ofNullable(entry))
                        .toList(),
                details(
                        state,
                        run == null ? program.write(state, formerNames) : run.write(state),
                        run,
                        keepsDeadline,
                        isDequeued));
    }

    private RowDetails details(
            Object state,
            Program.Columns columns,
            @Nullable StepsDecision<?> run,
            boolean keepsDeadline,
            boolean isDequeued) {
        RowDetails earlier = before == null ? RowDetails.NONE : before.details();
        if (columns.data() != null) {
            DataFormat.requireSize(
                    key.saga(),
                    columns.data(),
                    earlier.data() == null ? 0 : earlier.data().length());
        }
        var stepsProgram = programs.steps(key.saga());
        var stamp = new InstanceStamp(
                run == null ? earlier.stamp().id() : run.id,
                run == null ? earlier.stamp().callId() : run.callId,
                run == null ? earlier.stamp().startedBy() : run.startedBy,
                run == null ? earlier.stamp().starterKey() : run.starterKey,
                run == null ? earlier.stamp().starterReplies() : run.starterReplies,
                stepsProgram == null ? null : ReplyRule.of(stepsProgram, before),
                run == null ? earlier.stamp().start() : run.startDigest,
                stepsProgram != null
                        && state instanceof SagaState<?> it
                        && it.status().isActive()
                        && stepsProgram.links.problemOfData(key.key(), it).isPresent(),
                definitions.fingerprint(key.saga()),
                run == null ? earlier.stamp().headers() : run.headers);
        var early = run == null ? EarlyReply.readAll(earlier.progress()) : run.early;
        return new RowDetails(
                stamp,
                columns.data(),
                stamp.addTo(EarlyReply.addAll(columns.progress(), early)),
                state instanceof SagaState<?> steps
                        ? Timers.timeoutSince(before, steps, now)
                        : keepsDeadline ? earlier.timeoutSince() : now,
                state instanceof SagaState<?> steps ? Timers.first(steps, it -> !it.sent()) : null,
                programs.queuedFor(key.saga(), state),
                isDequeued || earlier.wasDequeued(),
                run == null ? Map.of() : run.commands,
                run == null || run.failed.isEmpty()
                        ? earlier.failed()
                        : Stream.concat(earlier.failed().stream(), run.failed.stream())
                                .toList());
    }
}
