package dev.warren.simulation;

import dev.warren.Event;
import dev.warren.saga.SagaModel;
import dev.warren.saga.Step;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds replies that would not reach their instance. The verifier makes up replies with the key as their subject, so
 * this check judges by the names of the components whether a real participant would do the same.
 */
final class ReplySubjects {

    private ReplySubjects() {}

    /** @param given the user's sample replies, which prove where the key is */
    static <T> void check(SagaModel<T> saga, T data, String key, List<Object> given) {
        for (Step<T> step : saga.steps()) {
            Object command = step.action() instanceof Step.Publish<T> it ? RequestChecks.create(it, data) : null;
            Map<String, String> known = components(data);
            // Nearly every record has an id, and it is seldom the same one.
            known.remove("id");
            known.putIfAbsent(saga.name(), key);
            known.putIfAbsent(saga.name() + "Id", key);
            known.putAll(components(command));
            step.replies()
                    .filter(it -> it.isRecord() && it.getRecordComponents().length > 0)
                    .filter(it -> !saga.starts().containsKey(it))
                    .filter(it -> !saga.correlations().containsKey(it)
                            && given.stream().noneMatch(it::isInstance))
                    .forEach(reply -> fault(reply, known, key, command).ifPresent(fault -> {
                        throw new AssertionError(
                                "Saga %s has a fault. %s cannot be matched to its instance: %s. If it can, pass a sample to replies(…)."
                                        .formatted(saga.name(), reply.getSimpleName(), fault));
                    }));
        }
    }

    private static Optional<String> fault(
            Class<?> reply, Map<String, String> known, String key, @Nullable Object command) {
        var names = Stream.of(reply.getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
        Event event = reply.getAnnotation(Event.class);
        String subject = event == null || event.subject().isEmpty() ? names.getFirst() : event.subject();
        if (command != null
                && command.getClass().isRecord()
                && !command.toString().contains(key)) {
            return Optional.of("its command %s does not contain the key %s".formatted(command, key));
        }
        if (key.equals(known.get(subject))) {
            return Optional.empty();
        }
        return names.stream()
                .filter(name -> key.equals(known.get(name)))
                .findFirst()
                .map(name -> "its subject is %s, but the key is in %s. Add correlate(%s.class, %3$s::%2$s)"
                        .formatted(subject, name, reply.getSimpleName()))
                .or(() -> Optional.ofNullable(known.get(subject))
                        .map(value -> "its subject %s is %s, but the key is %s. Add the key to the event"
                                .formatted(subject, value, key)));
    }

    private static Map<String, String> components(@Nullable Object record) {
        var values = new HashMap<String, String>();
        if (record != null && record.getClass().isRecord()) {
            for (RecordComponent component : record.getClass().getRecordComponents()) {
                Values.component(record, component).ifPresent(it -> values.put(component.getName(), it.toString()));
            }
        }
        return values;
    }
}
