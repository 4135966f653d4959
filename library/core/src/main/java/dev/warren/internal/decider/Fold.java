package dev.warren.internal.decider;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.consume.IncomingEvent;
import dev.warren.internal.consume.Outcome;
import dev.warren.internal.decider.EffectRunner.Asked;
import dev.warren.internal.events.CauseTimes;
import dev.warren.internal.events.CommandKeys;
import dev.warren.internal.events.Correlation;
import dev.warren.internal.events.ErasedTenants;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.EventScope;
import dev.warren.internal.events.Message;
import dev.warren.internal.events.ReceivedEvent;
import dev.warren.internal.events.Replays;
import dev.warren.internal.events.Traces;
import dev.warren.internal.events.VersionsHeader;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision.Contradiction;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.Decision.Ignored;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Occurrence;
import dev.warren.messaging.Occurrence.Direction;
import dev.warren.messaging.PublishedEvent;
import dev.warren.messaging.States.Change;
import io.opentelemetry.api.trace.SpanContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Folds the decisions of one batch over the states it loaded: no I/O, so it can be thrown away and done again. An input that throws or
 * contradicts leaves the state as it was and does not touch its neighbours.
 */
final class Fold<K extends Comparable<K>, S, I, F> {

    /**
     * What became of an input, to be reported once the batch is committed.
     *
     * @param failure why it was not handled, or null
     */
    record Result<I, S>(
            BatchInput<I, S> item,
            @Nullable S state,
            @Nullable RuntimeException failure,
            List<Message> published) {

        List<String> publishedTypes() {
            return published.stream()
                    .map(message -> message.properties().getType())
                    .toList();
        }

        /** The business process that the input or its outcome belongs to, or null. */
        @Nullable
        String correlation() {
            return item.delivered()
                    .map(delivery -> Correlation.shown(delivery.properties()))
                    .or(() -> published.stream()
                            .map(message -> message.properties().getCorrelationId())
                            .filter(Objects::nonNull)
                            .findFirst())
                    .orElse(null);
        }
    }

    private final Decider<K, S, I, F> decider;
    private final EventMessages<?> messages;
    private final Map<K, S> before;
    private final Map<K, S> states;
    private final Map<K, SpanContext> steps = new HashMap<>();
    private final Instant now;

    final List<Message> out = new ArrayList<>();
    /** Messages that are tried later, parked or left alone: the inbox must not hold them. */
    final Set<UUID> unhandled = new LinkedHashSet<>();

    private final Set<UUID> handled = new HashSet<>();

    /** The inbox ids of the events whose decision changed and published nothing. */
    final Set<UUID> ignored = new HashSet<>();

    /** What became of each event, to be settled after the commit. */
    final List<Map.Entry<IncomingEvent, Outcome>> settlements = new ArrayList<>();

    final List<Asked<F>> effects = new ArrayList<>();
    final List<Result<I, S>> outcomes = new ArrayList<>();
    final List<Occurrence<K>> occurrences = new ArrayList<>();
    /** Whose personal data ends with the published and consumed events, by tenant. */
    final Map<String, Map<UUID, Instant>> erased = new TreeMap<>();

    /** The inbox ids of the events that an erasure has overtaken. They count as handled, without a decision. */
    final Set<UUID> overtaken = new HashSet<>();

    private @Nullable List<Change<S>> changes;

    Fold(Decider<K, S, I, F> decider, EventMessages<?> messages, Map<K, S> loaded, Instant now) {
        this.decider = decider;
        this.messages = messages;
        this.before = loaded;
        this.states = new HashMap<>(loaded);
        this.now = now;
    }

    void addDuplicate(IncomingEvent event) {
        settlements.add(Map.entry(event, Outcome.Done.DUPLICATE));
    }

    void addHeld(BatchInput.Event<I, S> event) {
        settle(event, Outcome.Done.HELD);
    }

    boolean isHandled(UUID inboxId) {
        return handled.contains(inboxId);
    }

    /**
     * A second copy of an event is a duplicate only if the first was handled. The first may have come on a channel that
     * is closed, so nothing would retry it.
     */
    void add(BatchInput<I, S> item) {
        if (item instanceof BatchInput.Event<I, S> event && handled.contains(event.inboxId())) {
            addDuplicate(event.incoming());
            return;
        }
        if (item instanceof BatchInput.Event<I, S> copy && copy.incoming().isSecondCopy()) {
            settle(item, Outcome.Done.SECOND_COPY);
            return;
        }
        if (!overtaken.isEmpty()
                && item instanceof BatchInput.Event<I, S> start
                && overtaken.contains(start.inboxId())) {
            settle(item, Outcome.Done.ERASED);
            return;
        }
        try {
            I input = item.input();
            K key = decider.key(input);
            S state = states.get(key);
            boolean isReplay = item.replay().isPresent();
            switch (isReplay ? decider.decideOnReplay(state, input, now) : decider.decide(state, input, now)) {
                case Decided<S, F> decided
                when isReplay && !decided.effects().isEmpty() -> {
                    // Without the effect its state would wait for it, and ask again by its deadline.
                    settle(item, Outcome.Done.REPLAY_IGNORED);
                }
                case Decided<S, F> decided -> {
                    apply(key, decided, item);
                    if (decided.published().isEmpty() && Objects.equals(decided.state(), state)) {
                        markIgnored(item);
                    }
                }
                case Ignored<S, F> nothing -> {
                    markIgnored(item);
                    recordReceived(key, item);
                    outcomes.add(new Result<>(item, state, null, List.of()));
                    settle(item, Outcome.Done.HANDLED);
                }
                case Contradiction<S, F> contradiction -> {
                    var reason = new NonRetryableException(contradiction.reason());
                    // A rejection is a decision, so Warren's own frames would explain nothing.
                    reason.setStackTrace(new StackTraceElement[0]);
                    failed(item, reason);
                }
            }
        } catch (RuntimeException e) {
            failed(item, e);
        } catch (StackOverflowError | LinkageError | AssertionError e) {
            // The input's fault like any exception: it must not stop the one thread that decides.
            failed(item, new IllegalStateException(e));
        }
    }

    private void markIgnored(BatchInput<I, S> item) {
        if (item instanceof BatchInput.Event<I, S> event) {
            ignored.add(event.inboxId());
        }
    }

    private void apply(K key, Decided<S, F> decided, BatchInput<I, S> item) {
        SpanContext trace = item.trace();
        // First, so that an event that cannot be written leaves everything unchanged.
        var events = decided.published();
        var written = VersionsHeader.addToAll(events.stream()
                .map(published -> write(key, decided.state(), published, item))
                .toList());
        recordReceived(key, item);
        for (int i = 0; i < written.size(); i++) {
            PublishedEvent published = events.get(i);
            Message message = written.get(i);
            String type = message.properties().getType();
            occurrences.add(new Occurrence<>(
                    key,
                    Direction.SAID,
                    message.id(),
                    type,
                    published.sequence(),
                    published.at(),
                    now,
                    trace.getTraceId()));
            messages.erasedIds(type, published.event())
                    .forEach(it -> erasedBy(message.properties()).put(it, now));
        }
        states.put(key, decided.state());
        steps.put(key, trace);
        out.addAll(written);
        decided.effects().forEach(effect -> effects.add(new Asked<>(effect, trace)));
        outcomes.add(new Result<>(item, decided.state(), null, written));
        settle(item, Outcome.Done.HANDLED);
    }

    private Message write(K key, S state, PublishedEvent published, BatchInput<I, S> item) {
        String scope = key instanceof EventScope it ? it.scope() : "";
        var plain = Correlation.inherit(
                messages.writeInScope(scope, published, causation(item), item.trace()),
                item.delivered().orElse(null));
        plain = CommandKeys.inherit(plain, item.delivered().orElse(null));
        plain = CauseTimes.inherit(plain, item.delivered().orElse(null));
        var written = state instanceof Envelopes it ? it.address(published.sequence(), plain) : plain;
        var message = item.replay()
                .map(run -> written.with(Replays.marked(written.properties(), run)))
                .orElse(written);
        MessageSize.check(message.properties(), message.body());
        return message;
    }

    private static @Nullable UUID causation(BatchInput<?, ?> item) {
        return item instanceof BatchInput.Event<?, ?> event ? event.received().id() : null;
    }

    private void recordReceived(K key, BatchInput<I, S> item) {
        if (item instanceof BatchInput.Event<I, S> event) {
            ReceivedEvent received = event.received();
            String trace = event.trace().getTraceId();
            occurrences.add(new Occurrence<>(
                    key,
                    Direction.RECEIVED,
                    received.id(),
                    received.type(),
                    received.sequence(),
                    received.at(),
                    now,
                    trace));
            messages.erasedIds(received.type(), received.event())
                    .forEach(it -> erasedBy(event.incoming().delivery().properties())
                            .merge(
                                    it,
                                    Objects.requireNonNullElse(received.at(), Instant.EPOCH),
                                    BinaryOperator.maxBy(Instant::compareTo)));
        }
    }

    private Map<UUID, Instant> erasedBy(BasicProperties erasingEvent) {
        return erased.computeIfAbsent(ErasedTenants.of(erasingEvent), _ -> new HashMap<>());
    }

    private void failed(BatchInput<I, S> item, RuntimeException failure) {
        outcomes.add(new Result<>(item, null, failure, List.of()));
        if (item instanceof BatchInput.Event<I, S>) {
            settle(
                    item,
                    failure instanceof PostponedException
                            ? new Outcome.Postponed(String.valueOf(failure.getMessage()))
                            : Outcome.Failed.thrown(failure, decider.retries(item.input())));
        }
    }

    private void settle(BatchInput<I, S> item, Outcome outcome) {
        if (item instanceof BatchInput.Event<I, S> event) {
            settlements.add(Map.entry(event.incoming(), outcome));
            if (outcome == Outcome.Done.HANDLED
                    || outcome == Outcome.Done.ERASED
                    || outcome == Outcome.Done.SECOND_COPY) {
                handled.add(event.inboxId());
                unhandled.remove(event.inboxId());
            } else {
                unhandled.add(event.inboxId());
            }
        }
    }

    boolean hasDeadlines() {
        return outcomes.stream().anyMatch(outcome -> outcome.item() instanceof BatchInput.Due<I, S>);
    }

    /** Deadlines that could not be decided and will be found again. */
    List<I> failedDeadlines() {
        var failed = new ArrayList<I>();
        for (var outcome : outcomes) {
            if (outcome.failure() != null && outcome.item() instanceof BatchInput.Due<I, S> due) {
                failed.add(due.input());
            }
        }
        return failed;
    }

    /** States that are not what they were, each once; to be asked for when everything is added. */
    List<Change<S>> changes() {
        if (changes == null) {
            changes = states.entrySet().stream()
                    .filter(entry -> !Objects.equals(entry.getValue(), before.get(entry.getKey())))
                    .sorted(Map.Entry.comparingByKey())
                    .map(entry -> new Change<>(
                            before.get(entry.getKey()),
                            entry.getValue(),
                            Traces.stored(Objects.requireNonNull(
                                    steps.get(entry.getKey()),
                                    "Internal error: a state was changed, but the input that changed it is unknown"))))
                    .toList();
        }
        return changes;
    }
}
