package dev.warren;

import dev.warren.messaging.events.Subjects;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What an {@link Event} annotation or an {@link EventBuilder} states about a class.
 *
 * @param schema empty if the application maintains none
 * @param subject returns the entity that an event is about
 */
record EventDefinition(
        Class<?> type,
        String name,
        boolean ordered,
        String schema,
        List<String> aliases,
        Function<Object, ? extends @Nullable Object> subject,
        boolean plainSubject,
        boolean journal) {

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]*(\\.[a-z][a-z0-9-]*)+\\.v[1-9][0-9]*");

    EventDefinition {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    ("An event name must have the form <prefix>.<what-happened>.v<major>, such as "
                                    + "order.placed.v1, but the name of %s is \"%s\"")
                            .formatted(type.getName(), name));
        }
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
                event.plainSubject(),
                event.journal());
    }

    /** Returns the first part of the name, after which the exchange is named. */
    String prefix() {
        return name.substring(0, name.indexOf('.'));
    }

    /** Returns empty if a function computes the subject. */
    Optional<Subjects.Property> subjectProperty() {
        return subject instanceof Subjects.Property it ? Optional.of(it) : Optional.empty();
    }

    String subjectText(Object event) {
        return String.valueOf(subject.apply(event));
    }

    UUID subjectId(Object event) {
        return Subjects.id(subject.apply(event));
    }
}
