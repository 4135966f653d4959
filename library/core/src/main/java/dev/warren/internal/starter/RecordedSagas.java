package dev.warren.internal.starter;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.internal.saga.RepeatedStarts;
import dev.warren.internal.saga.SagaInterceptors;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.PublishInterceptor;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaModel;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;

/** The sagas that the application started or cancelled while Warren was disabled. Thread-safe. */
public final class RecordedSagas {

    private static final int LONGEST_REASON = 1_000;

    private record Entry<V>(String saga, String key, V value) {}

    private record Start(Object data, Map<String, String> headers) {}

    private final TransactionalTable<Entry<Start>, ?> starts;
    private final TransactionalTable<Entry<String>, ?> cancellations;

    RecordedSagas(TransactionalTable.Framework<?> transactions) {
        starts = new TransactionalTable<>(transactions);
        cancellations = new TransactionalTable<>(transactions);
    }

    /** Applies the interceptors, and refuses a second start that a running service would refuse. */
    synchronized <T> boolean start(SagaDefinition<T> saga, T data, Collection<PublishInterceptor> interceptors) {
        String key = saga.start(data).key();
        Map<String, String> headers =
                new SagaInterceptors(List.copyOf(interceptors), List.of()).headers(saga.name(), data, null);
        Start first = byKey(starts, saga.name()).get(key);
        if (first == null) {
            return addIfAbsent(starts, new Entry<>(saga.name(), key, new Start(data, headers)));
        }
        Optional<String> refusal =
                RepeatedStarts.refusal(saga.name(), isSame(first.data(), data), first.headers(), headers);
        if (refusal.isPresent()) {
            throw new NonRetryableException(refusal.get());
        }
        return false;
    }

    /** The data may have no {@code equals}. */
    private static boolean isSame(Object first, Object second) {
        return first.equals(second) || json(first).equals(json(second));
    }

    private static JsonNode json(Object data) {
        return Jackson2Codec.defaultMapper().valueToTree(data);
    }

    synchronized boolean cancel(SagaDefinition<?> saga, Object key, String reason, boolean preventsStart) {
        if (reason.isBlank() || reason.length() > LONGEST_REASON || reason.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(
                    "The reason must be text of 1 to %s characters without a NUL character, but was blank or had %s"
                            .formatted(LONGEST_REASON, reason.length()));
        }
        String text = SagaModel.keyText(saga.name(), key);
        if (!preventsStart && !byKey(starts, saga.name()).containsKey(text)) {
            throw new NoSuchElementException(
                    ("Saga %s has no instance with the key %s. Warren is disabled, so call startSaga(…) first. To cancel"
                                    + " an instance that may start later, call cancelOrPreventSaga(…)")
                            .formatted(saga.name(), text));
        }
        return addIfAbsent(cancellations, new Entry<>(saga.name(), text, reason));
    }

    public <T> List<T> started(SagaDefinition<T> saga) {
        return byKey(starts, saga.name()).values().stream()
                .map(Start::data)
                .map(saga.model().type()::cast)
                .toList();
    }

    public Map<String, String> cancelled(SagaDefinition<?> saga) {
        return byKey(cancellations, saga.name());
    }

    void clear() {
        starts.clear();
        cancellations.clear();
    }

    private static <V> boolean addIfAbsent(TransactionalTable<Entry<V>, ?> recording, Entry<V> entry) {
        if (byKey(recording, entry.saga()).containsKey(entry.key())) {
            return false;
        }
        recording.add(entry);
        return true;
    }

    private static <V> Map<String, V> byKey(TransactionalTable<Entry<V>, ?> recording, String saga) {
        var values = new LinkedHashMap<String, V>();
        for (Entry<V> entry : recording.visible().values()) {
            if (entry.saga().equals(saga)) {
                values.putIfAbsent(entry.key(), entry.value());
            }
        }
        return Collections.unmodifiableMap(values);
    }
}
