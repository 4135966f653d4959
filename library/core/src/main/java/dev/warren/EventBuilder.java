package dev.warren;

import dev.warren.internal.declarations.EventDefinition;
import dev.warren.internal.events.Subjects;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sets the options of {@link Event} for a class that cannot be annotated. See
 * {@link WarrenBuilder#event(Class, String, Consumer)}. Not thread-safe.
 *
 * @since 0.1.0
 */
public final class EventBuilder<E> {

    private final Class<E> type;
    private final String name;
    private Function<Object, ? extends @Nullable Object> subject;
    private boolean isSubjectNamed;
    private boolean plainSubject;
    private boolean ordered;
    private boolean journal = true;
    private String schema = "";
    private List<String> aliases = List.of();

    EventBuilder(Class<E> type, String name) {
        this.type = type;
        this.name = name;
        this.subject = Subjects.first(type);
    }

    /** Sets the function that returns the event's {@linkplain Event#subject() subject}. */
    public EventBuilder<E> subject(Function<? super E, ?> subject) {
        this.subject = event -> subject.apply(type.cast(event));
        isSubjectNamed = true;
        return this;
    }

    /** See {@link Event#plainSubject()}. */
    public EventBuilder<E> plainSubject() {
        plainSubject = true;
        return this;
    }

    /** See {@link Event#ordered()}. */
    public EventBuilder<E> ordered() {
        ordered = true;
        return this;
    }

    /** See {@link Event#journal()}. */
    public EventBuilder<E> journal(boolean journal) {
        this.journal = journal;
        return this;
    }

    /** See {@link Event#schema()}. */
    public EventBuilder<E> schema(String uri) {
        schema = uri;
        return this;
    }

    /** See {@link Event#aliases()}. */
    public EventBuilder<E> aliases(String... aliases) {
        this.aliases = List.of(aliases);
        return this;
    }

    /** @throws IllegalArgumentException if the class has no valid annotation */
    static EventDefinition annotated(Class<?> type) {
        var event = type.getAnnotation(Event.class);
        if (event == null) {
            throw new IllegalArgumentException(
                    ("%s cannot be an event because it has no name. Annotate it, for example with"
                                    + " @Event(\"order.placed.v1\"), or name it with the builder's event(…)")
                            .formatted(type.getName()));
        }
        return new EventDefinition(
                type,
                event.value(),
                event.ordered(),
                event.schema(),
                List.of(event.aliases()),
                event.subject().isEmpty() ? Subjects.first(type) : Subjects.named(type, event.subject()),
                !event.subject().isEmpty(),
                event.plainSubject(),
                event.journal());
    }

    EventDefinition build() {
        return new EventDefinition(
                type, name, ordered, schema, aliases, subject, isSubjectNamed, plainSubject, journal);
    }
}
