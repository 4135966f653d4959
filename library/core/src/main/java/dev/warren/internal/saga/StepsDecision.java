package dev.warren.internal.saga;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.impl.TimeBasedEpochGenerator;
import dev.warren.internal.consume.SagaOrigin;
import dev.warren.internal.consume.StackTraces;
import dev.warren.internal.decider.PostponedException;
import dev.warren.messaging.Decision;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.PublishedEvent;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One decision of a saga with steps in a running service. Not thread-safe. */
final class StepsDecision<T> implements Execution<T> {

    static final String CHANGED_TWICE = "its call changed the data in place while another step changed it too";

    private static final TimeBasedEpochGenerator IDS = Generators.timeBasedEpochGenerator();

    private final Programs programs;
    private final StepsProgram<T> program;
    private final SagaDecider<T> decider;
    private final String key;
    private final Map<String, String> formerNames;
    private final Predicate<String> hasPlace;
    private final RowDetails row;
    private final int storedLength;
    private @Nullable SagaState<T> state;
    private @Nullable String json;
    private @Nullable Object input;

    @Nullable
    UUID id;

    @Nullable
    UUID callId;

    @Nullable
    UUID startedBy;

    @Nullable
    UUID starterKey;

    @Nullable
    String starterReplies;

    @Nullable
    String startDigest;

    private final ReplyRule rule;
    private @Nullable SagaOrigin origin;
    private StepsInput.@Nullable Delivered message;
    Map<String, String> headers;
    final Map<Long, RowDetails.SentCommand> commands = new HashMap<>();
    final List<String> notes = new ArrayList<>();
    final List<FailedEvent> failed = new ArrayList<>();
    final List<EarlyReply> early;
    private boolean isUsingEarlyReply;

    /** @param hasPlace whether a call of an effect can be made now */
    @SuppressWarnings("unchecked") // the program has read the state
    StepsDecision(
            Programs programs,
            StepsProgram<T> program,
            String key,
            @Nullable StoredSaga stored,
            Predicate<String> hasPlace) {
        row = stored == null ? RowDetails.NONE : stored.details();
        this.programs = programs;
        this.program = program;
        this.key = key;
        this.hasPlace = hasPlace;
        decider = program.steps();
        formerNames = stored == null ? Map.of() : stored.formerNames();
        state = stored == null ? null : (SagaState<T>) stored.state();
        json = row.data();
        storedLength = json == null ? 0 : json.length();
        id = row.stamp().id();
        callId = row.stamp().callId();
        startedBy = row.stamp().startedBy();
        starterKey = row.stamp().starterKey();
        starterReplies = row.stamp().starterReplies();
        startDigest = row.stamp().start();
        rule = ReplyRule.of(program, stored);
        headers = row.stamp().headers();
        early = EarlyReply.readAll(row.progress());
    }

    /** Decides about the input, and then about the early replies to the commands that it has sent. */
    Decision<SagaState<T>, SagaCall> run(Object next, Instant now) {
        Decision<SagaState<T>, SagaCall> decision;
        try {
            decision = decide(next, now);
        } catch (StepFlow.InvalidListException e) {
            // The functions are pure, so a retry would produce the same list.
            return Decision.reject(String.valueOf(e.getMessage()));
        }
        if (early.isEmpty() || !(decision instanceof Decision.Decided<SagaState<T>, SagaCall> first)) {
            return decision;
        }
        if (input instanceof SagaInput.Cancel && first.state().status().isActive()) {
            warnOfUnused("a cancellation has overtaken it");
        }
        var events = new ArrayList<>(first.published());
        var calls = new ArrayList<>(first.effects());
        state = first.state();
        message = null;
        isUsingEarlyReply = true;
        for (EarlyReply reply = nextEarlyReply(events); reply != null; reply = nextEarlyReply(events)) {
            if (use(reply, now) instanceof Decision.Decided<SagaState<T>, SagaCall> it) {
                state = it.state();
                events.addAll(it.published());
                calls.addAll(it.effects());
            }
        }
        SagaState<T> last = state;
        if (!last.status().isActive()) {
            warnOfUnused("the instance has ended without sending that command again");
            early.clear();
        }
        return Decision.Decided.of(last, events, calls);
    }

    /** Keeps the order of arrival. A refusal that overtook a success would make the step be compensated twice. */
    private @Nullable EarlyReply nextEarlyReply(List<PublishedEvent> events) {
        var sent = events.stream()
                .flatMap(it -> Stream.ofNullable(commands.get(it.sequence())))
                .map(RowDetails.SentCommand::id)
                .collect(Collectors.toSet());
        return early.stream()
                .filter(it -> sent.contains(it.command()))
                .findFirst()
                .orElse(null);
    }

    private Decision<SagaState<T>, SagaCall> use(EarlyReply reply, Instant now) {
        early.remove(reply);
        Object event;
        try {
            event = reply.read(program);
        } catch (RuntimeException unreadable) {
            warn(reply.event(), "this release cannot read it");
            return Decision.ignore();
        }
        notes.add("used the kept " + event.getClass().getSimpleName());
        return reply(new SagaInput.Received(key, event), reply.command(), now);
    }

    private boolean keep(UUID command, Object event) {
        String name = program.eventName(event.getClass());
        if (early.stream().mapToInt(it -> it.json().length()).sum() > EarlyReply.MOST_CHARACTERS || !canStore(event)) {
            warn(name, "the instance cannot store it");
            return false;
        }
        early.add(new EarlyReply(command, name, program.data().toJson(event)));
        kept("it answers a command that the instance has not sent yet");
        return true;
    }

    private void warnOfUnused(String reason) {
        var unsent = new UnsentCommands(program, sent());
        early.stream()
                .filter(it -> unsent.stepOf(it.command(), program.links.types().current(it.event())) != null)
                .map(EarlyReply::event)
                .distinct()
                .forEach(it -> warn(it, reason));
    }

    private void warn(String event, String reason) {
        notes.add(History.WARNING
                + ("%s seems to answer a command that a restore has undone, but %s. Compare the instance with its"
                                + " participant's data, and correct the difference by hand")
                        .formatted(event, reason));
    }

    private Decision<SagaState<T>, SagaCall> decide(Object next, Instant now) {
        input = next;
        if (!(next instanceof StepsInput special)) {
            if (isStarting()) {
                identify(now);
            }
            return message == null || message.origin().publishedAt() == null
                    ? decider.decide(state, (SagaInput) next, now, this)
                    : decider.decideInTimeOrder(
                                    state, (SagaInput) next, message.origin().isOrdered(), now, this)
                            .orElseThrow(() -> new PostponedException(
                                    "it was published after the end of a sleep, which is applied first"));
        }
        return switch (special) {
            case StepsInput.Start it -> start(it, now);
            case StepsInput.Delivered it -> {
                message = it;
                yield it.input() instanceof SagaInput.Received received
                        ? reply(received, it.cause(), now)
                        : decide(it.input(), now);
            }
            case StepsInput.Interrupted it ->
                changeStep(it.call().step(), now, (rules, step) -> rules.interrupted(step, it.call()));
            case StepsInput.Lost it ->
                Optional.ofNullable(state)
                        .map(current ->
                                RunningCalls.of(program, current, formerNames).get(it.attempt()))
                        .map(step -> changeStep(step, now, Transition::lost))
                        .orElse(Decision.ignore());
            case StepsInput.RetryDue it ->
                Optional.ofNullable(state)
                        .flatMap(program::nextRetry)
                        .filter(retry -> !retry.getValue().isAfter(now))
                        .map(retry -> decide(new SagaInput.TimedOut(key, retry.getKey()), now))
                        .orElse(Decision.ignore());
            case StepsInput.ChangingCall it -> changingCall(it, now);
            case StepsInput.Postponed it -> {
                var decision = changeStep(it.call().step(), now, (rules, step) -> rules.postpone(step, it.call()));
                yield decision instanceof Decision.Ignored ? decide(it.failure(), now) : decision;
            }
            case StepsInput.FreePlace it -> decider.decide(state, new SagaInput.Resume(key), now, this);
            case StepsInput.Rescheduled it ->
                changeStep(it.call().step(), now, (rules, step) -> rules.reschedule(step, it.call(), it.timeout()));
        };
    }

    private Decision<SagaState<T>, SagaCall> changeStep(
            String step, Instant now, BiConsumer<Transition<T>, Step<T>> rule) {
        return decider.changeStep(state, key, step, now, this, rule);
    }

    private Decision<SagaState<T>, SagaCall> start(StepsInput.Start start, Instant now) {
        origin = start.origin();
        if (hasStarted()) {
            Optional<String> refusal = RepeatedStarts.refusal(program, start, row, state);
            if (refusal.isPresent()) {
                return Decision.reject(refusal.get());
            }
        } else {
            headers = start.headers();
            startDigest = StartDigest.textOf(program, start);
        }
        return decide(start.start(), now);
    }

    /**
     * A message that starts an instance again after a restore gives its calls the same idempotency keys. Its commands get
     * new ids, because a participant would not reply again, and its first reply may be lost.
     */
    private void identify(Instant now) {
        id = IDS.construct(now.toEpochMilli());
        startedBy = origin == null ? null : CommandIds.parse(origin.messageId().toString());
        starterKey = origin == null || startedBy == null ? null : origin.commandKey();
        starterReplies = origin == null || starterKey == null ? null : origin.commandReplies();
        if (origin != null && origin.publishedAt() != null && program.hasCalls) {
            UUID derived = CommandIds.ofInstance(origin.inboxId(), origin.publishedAt(), program.name(), key);
            if (origin.mayBeRepeated()) {
                callId = derived;
            } else {
                id = derived;
            }
        }
    }

    @SuppressWarnings("unchecked") // the state of this decision
    Program.Columns write(Object decided) {
        return program.format.write((SagaState<T>) decided, formerNames, json);
    }

    private boolean isStarting() {
        return (input instanceof SagaInput.Start || input instanceof SagaInput.StartedBy) && !hasStarted();
    }

    private boolean hasStarted() {
        return state != null && state.status() != SagaStatus.NOT_STARTED;
    }

    private Decision<SagaState<T>, SagaCall> reply(SagaInput.Received reply, @Nullable UUID cause, Instant now) {
        var matcher = new ReplyMatcher(
                programs, program, rule, sent(), reply, cause, message == null ? null : message.origin());
        var match = matcher.match();
        UUID unsent = matcher.unsentCommand(match);
        if (unsent != null && state != null && keep(unsent, reply.event())) {
            return Decision.become(state);
        }
        if (id == null && match instanceof ReplyMatcher.Ignore && matcher.namesOwnSagaAndKey()) {
            warn(program.eventName(reply.event().getClass()), "its instance has not started");
        }
        return switch (match) {
            case ReplyMatcher.Apply it -> decide(it.input(), now);
            case ReplyMatcher.Reject it -> Decision.<SagaState<T>, SagaCall>reject(it.reason());
            case ReplyMatcher.Ignore it -> {
                Optional.ofNullable(it.reason()).ifPresent(this::ignored);
                yield Decision.<SagaState<T>, SagaCall>ignore();
            }
        };
    }

    private SentCommands sent() {
        return new SentCommands(state, id, formerNames);
    }

    private Decision<SagaState<T>, SagaCall> changingCall(StepsInput.ChangingCall call, Instant now) {
        if (state == null || DataFormat.isSame(call.after(), json)) {
            return decide(call.outcome(), now);
        }
        if (!DataFormat.isSame(call.before(), json)) {
            return decide(call.call().abandoned(CHANGED_TWICE), now);
        }
        json = call.after();
        var changed = new SagaState<>(
                state.status(),
                program.data().read(json, program.model().type()),
                state.steps(),
                state.reason(),
                state.ended(),
                state.sequence());
        state = changed;
        var decision = decide(call.outcome(), now);
        return decision instanceof Decision.Ignored ? Decision.become(changed) : decision;
    }

    @Override
    public void ignored(String reason) {
        notes.add(History.IGNORED + reason);
    }

    @Override
    public void kept(String reason) {
        notes.add(History.KEPT + reason);
    }

    @Override
    public boolean mayCall(String effect) {
        return switch (input) {
            case StepsInput.FreePlace it when it.effect().equals(effect) -> true;
            case null, default -> hasPlace.test(effect);
        };
    }

    @Override
    public Instant occurredAt(Instant now) {
        Instant stated = message == null ? null : message.origin().publishedAt();
        return stated == null || stated.isAfter(now)
                ? now
                : stated.isBefore(Instant.EPOCH) ? Instant.EPOCH : stated.truncatedTo(ChronoUnit.MILLIS);
    }

    @Override
    public void lateEventFailed(Object event, Instant publishedAt, Throwable failure) {
        failed.add(new FailedEvent(
                program.name(),
                event,
                publishedAt,
                "Saga %s cannot apply %s after its sleep: %s"
                        .formatted(
                                program.name(),
                                event.getClass().getSimpleName(),
                                Objects.requireNonNullElse(failure.getMessage(), failure))));
    }

    @Override
    public Duration callMargin() {
        return Calls.MARGIN;
    }

    /** A failed start leaves no instance, and a function may reject a message on purpose. Their senders learn of it. */
    @Override
    public @Nullable String problem(Throwable failure) {
        boolean rejectsMessage = (input instanceof SagaInput.Received || input instanceof SagaInput.Answered)
                && !isUsingEarlyReply
                && failure instanceof NonRetryableException;
        return isStarting() || rejectsMessage ? null : StackTraces.of(failure);
    }

    @Override
    public void changed(T data) {
        String next = program.data().write(data);
        DataFormat.requireSize(program.name(), next, storedLength);
        // It is needed for every write, so it must not throw then.
        var unused = program.model().person().apply(data);
        json = next;
    }

    @Override
    public T restore(T data) {
        if (json == null) {
            return data;
        }
        // The stored JSON may still need its migrations.
        return json.equals(row.data())
                ? program.data().read(json, StateFormat.version(DataFormat.parse(row.progress())))
                : program.data().read(json, program.model().type());
    }

    @Override
    public T copy(T data) {
        return program.data().read(program.data().toJson(data), program.model().type());
    }

    @Override
    public boolean canStore(Object reply) {
        try {
            var unused = program.data().read(program.data().toJson(reply), reply.getClass());
            return true;
        } catch (IllegalArgumentException | UnreadableStateException notJson) {
            return false;
        }
    }

    @Override
    public boolean guessesStep() {
        return id == null && hasStarted();
    }

    @Override
    public boolean matchesByKey() {
        return rule != ReplyRule.BY_COMMAND;
    }

    @Override
    public void commanded(long sequence, String step, int request) {
        if (id != null) {
            commands.put(
                    sequence,
                    new RowDetails.SentCommand(sent().id(step, request), program.repliesHeader(step, request > 0)));
        }
    }
}
