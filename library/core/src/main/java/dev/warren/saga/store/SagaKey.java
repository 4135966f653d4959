package dev.warren.saga.store;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.events.EventScope;
import dev.warren.messaging.events.Subjects;
import java.util.Comparator;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/** Identifies one instance of one saga. */
@API(status = INTERNAL)
public record SagaKey(String saga, String key) implements Comparable<SagaKey>, EventScope {

    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Comparator<SagaKey> ORDER =
            Comparator.comparing(SagaKey::saga).thenComparing(SagaKey::key);

    @Override
    public int compareTo(SagaKey other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String scope() {
        return "/" + saga + "/" + key;
    }

    /** Returns the id that an event has as its subject if it is about this key. */
    UUID subject() {
        return Subjects.id(ID.matcher(key).matches() ? UUID.fromString(key) : key);
    }
}
