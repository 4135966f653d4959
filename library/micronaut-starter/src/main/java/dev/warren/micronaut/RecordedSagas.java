package dev.warren.micronaut;

import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaModel;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The sagas that the application started or cancelled while Warren was disabled. Thread-safe. */
final class RecordedSagas {

    private static final int LONGEST_REASON = 1_000;

    record Entry<V>(String saga, String key, V value) {}

    private final Recording<Entry<Object>> starts;
    private final Recording<Entry<String>> cancellations;

    RecordedSagas(Recording<Entry<Object>> starts, Recording<Entry<String>> cancellations) {
        this.starts = starts;
        this.cancellations = cancellations;
    }

    synchronized <T> boolean start(SagaDefinition<T> saga, T data) {
        return addIfAbsent(starts, new Entry<>(saga.name(), saga.start(data).key(), data));
    }

    synchronized boolean cancel(SagaDefinition<?> saga, Object key, String reason) {
        if (reason.isBlank() || reason.length() > LONGEST_REASON || reason.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(
                    "The reason must be text of 1 to %s characters without a NUL character, but was blank or had %s"
                            .formatted(LONGEST_REASON, reason.length()));
        }
        return addIfAbsent(cancellations, new Entry<>(saga.name(), SagaModel.keyText(saga.name(), key), reason));
    }

    <T> List<T> started(SagaDefinition<T> saga) {
        return byKey(starts, saga.name()).values().stream()
                .map(saga.model().type()::cast)
                .toList();
    }

    Map<String, String> cancelled(SagaDefinition<?> saga) {
        return byKey(cancellations, saga.name());
    }

    void clear() {
        starts.clear();
        cancellations.clear();
    }

    private static <V> boolean addIfAbsent(Recording<Entry<V>> recording, Entry<V> entry) {
        if (byKey(recording, entry.saga()).containsKey(entry.key())) {
            return false;
        }
        recording.add(entry);
        return true;
    }

    private static <V> Map<String, V> byKey(Recording<Entry<V>> recording, String saga) {
        var values = new LinkedHashMap<String, V>();
        for (Entry<V> entry : recording.visible().values()) {
            if (entry.saga().equals(saga)) {
                values.putIfAbsent(entry.key(), entry.value());
            }
        }
        return Collections.unmodifiableMap(values);
    }
}
