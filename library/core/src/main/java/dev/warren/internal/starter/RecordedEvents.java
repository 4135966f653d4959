package dev.warren.internal.starter;

import dev.warren.internal.events.ApplicationHeaders;
import dev.warren.messaging.PublishInterceptor;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The events that the application published or scheduled while Warren was disabled. Thread-safe. */
public final class RecordedEvents {

    /** @param due null if the event was not scheduled */
    public record Entry(
            Object event,
            Map<String, String> headers,
            @Nullable Instant due) {}

    private final TransactionalTable<Entry, ?> entries;

    RecordedEvents(TransactionalTable.Framework<?> transactions) {
        entries = new TransactionalTable<>(transactions);
    }

    /** Applies the interceptors, and refuses the headers that the outbox would refuse. */
    UUID add(Entry given, Collection<PublishInterceptor> interceptors) {
        Map<String, String> headers = ApplicationHeaders.intercepted(given.event(), given.headers(), interceptors);
        return entries.add(new Entry(given.event(), Map.copyOf(headers), given.due()));
    }

    /** Returns false unless the event is scheduled and not yet due. */
    boolean cancel(UUID id) {
        Entry entry = entries.visible().get(id);
        Instant due = entry == null ? null : entry.due();
        if (due == null || !due.isAfter(Instant.now())) {
            return false;
        }
        entries.cancel(id);
        return true;
    }

    /** Returns the events of a class or interface, oldest first, without scheduled ones. */
    public <E> List<E> published(Class<E> type) {
        return all().stream()
                .filter(it -> it.due() == null)
                .map(Entry::event)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    public List<Entry> all() {
        return List.copyOf(entries.visible().values());
    }

    void clear() {
        entries.clear();
    }
}
