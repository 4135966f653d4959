package dev.warren.internal.saga;

import dev.warren.internal.events.EventScope;
import dev.warren.internal.events.Subjects;
import java.util.Comparator;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Identifies one instance of one saga. */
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

    /** Returns the column {@code subject}: null if the person is this key and a UUID, which the primary key finds. */
    @Nullable
    UUID subjectColumn(@Nullable Object person) {
        if (person == null) {
            return ID.matcher(key).matches() ? null : Subjects.id(key);
        }
        return person instanceof UUID && key.equals(person.toString()) ? null : Subjects.id(person);
    }
}
