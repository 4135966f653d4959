package dev.warren.internal.declarations;

import dev.warren.internal.events.Subjects;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an {@code Event} annotation or an {@code EventBuilder} states about a class.
 *
 * @param schema empty if the application maintains none
 * @param subject returns the entity that an event is about
 * @param isSubjectNamed false if the subject is the first field by default
 */
public record EventDefinition(
        Class<?> type,
        String name,
        boolean ordered,
        String schema,
        List<String> aliases,
        Function<Object, ? extends @Nullable Object> subject,
        boolean isSubjectNamed,
        boolean plainSubject,
        boolean journal) {

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]*(\\.[a-z][a-z0-9-]*)+\\.v[1-9][0-9]*");

    private static final Pattern EVENT_ID_OR_TENANT = Pattern.compile(
            "(event|message|msg)_?(id|uuid)|tenant_?(id|uuid|key|code|name)?", Pattern.CASE_INSENSITIVE);

    public EventDefinition {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    ("An event name must have the form <prefix>.<what-happened>.v<major>, such as "
                                    + "order.placed.v1, but the name of %s is \"%s\"")
                            .formatted(type.getName(), name));
        }
    }

    /** Returns the first part of the name, after which the exchange is named. */
    public String prefix() {
        return name.substring(0, name.indexOf('.'));
    }

    /** Returns empty if a function computes the subject. */
    public Optional<Subjects.Property> subjectProperty() {
        return subject instanceof Subjects.Property it ? Optional.of(it) : Optional.empty();
    }

    /**
     * @param use what depends on the subject, such as "is ordered by"
     * @throws IllegalArgumentException if the subject identifies nothing, or the default is unlikely to be it
     */
    public void requireClearSubject(String use) {
        subjectProperty()
                .map(Subjects.Property::type)
                .filter(EventDefinition::hasNoText)
                .ifPresent(it -> {
                    throw new IllegalArgumentException(
                            "%s %s its subject, but equal values of %s have different texts. Give that class a toString()"
                                    .formatted(type.getName(), use, it.getName()));
                });
        String first = subjectProperty().map(Subjects.Property::name).orElse("");
        var others = Subjects.fields(type)
                .map(Field::getName)
                .filter(it -> !it.equals(first))
                .toList();
        if (!isSubjectNamed && EVENT_ID_OR_TENANT.matcher(first).matches() && !others.isEmpty()) {
            throw new IllegalArgumentException(
                    ("%s %s its subject, which is its first field \"%s\" by default. Name the field that identifies the"
                                    + " entity, such as @Event(value = \"%s\", subject = \"%s\"), or confirm the first"
                                    + " field with subject = \"%3$s\"")
                            .formatted(type.getName(), use, first, name, others.getFirst()));
        }
    }

    /** An id class with one field stands for its value. */
    private static boolean hasNoText(Class<?> id) {
        return id != Object.class
                && (id.isArray() || !Modifier.isAbstract(id.getModifiers()))
                && Subjects.wrapped(id).isEmpty()
                && Stream.of(id.getMethods())
                                .filter(it -> it.getName().equals("toString")
                                        || it.getName().equals("hashCode"))
                                .filter(it -> it.getDeclaringClass() == Object.class)
                                .count()
                        == 2;
    }

    public String subjectText(Object event) {
        return String.valueOf(subject.apply(event));
    }

    public UUID subjectId(Object event) {
        return Subjects.id(subject.apply(event));
    }
}
