package dev.warren.internal.events;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the property that holds an event's subject. The lookup costs more than publishing, so it is done once. */
public final class Subjects {

    /** Reads a subject from a record component, getter or field. */
    public record Property(String name, Class<?> type, Function<Object, @Nullable Object> reader)
            implements Function<Object, @Nullable Object> {

        @Override
        public @Nullable Object apply(Object event) {
            return reader.apply(event);
        }
    }

    private Subjects() {}

    /** Uses the first record component or field, or the class's name if there is none. */
    public static Function<Object, @Nullable Object> first(Class<?> type) {
        if (type.isRecord() && type.getRecordComponents().length > 0) {
            return named(type, type.getRecordComponents()[0].getName());
        }
        return fields(type)
                .findFirst()
                .map(field -> named(type, field.getName()))
                .orElse(event -> type.getSimpleName());
    }

    /** @throws IllegalArgumentException if the class has no accessor, getter or field of that name */
    public static Function<Object, @Nullable Object> named(Class<?> type, String property) {
        String getter = "get" + Character.toUpperCase(property.charAt(0)) + property.substring(1);
        AccessibleObject member = Stream.<AccessibleObject>concat(
                        Stream.of(property, getter)
                                .flatMap(name -> Stream.of(type.getMethods())
                                        .filter(it -> it.getName().equals(name) && it.getParameterCount() == 0)),
                        fields(type).filter(it -> it.getName().equals(property)))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("The subject of %s must be one of its properties %s but was \"%s\""
                                .formatted(
                                        type.getName(),
                                        fields(type).map(Field::getName).toList(),
                                        property)));
        // A failure matters only to a service that publishes the event, and is reported then.
        member.trySetAccessible();
        Class<?> valueType = member instanceof Method accessor ? accessor.getReturnType() : ((Field) member).getType();
        return new Property(property, valueType, event -> {
            try {
                return member instanceof Method method ? method.invoke(event) : ((Field) member).get(event);
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException(
                        "Cannot read the subject %s of the event %s".formatted(property, type.getName()), e);
            }
        });
    }

    /** Returns a subject as a UUID, which is always the same for the same text. */
    public static UUID id(@Nullable Object subject) {
        if (subject instanceof UUID id) {
            return id;
        }
        String text = String.valueOf(subject);
        // The text of an id class without toString() and hashCode() differs for each object.
        return subject != null
                        && text.indexOf('@') > 0
                        && text.equals(Objects.toIdentityString(subject))
                        && wrapped(subject.getClass()).isPresent()
                ? id(unwrapped(subject))
                : UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the ids of a UUID as a subject: itself, and those of its text in lower and in upper case. */
    public static List<UUID> idsOf(UUID subject) {
        String text = subject.toString();
        return List.of(subject, id(text), id(text.toUpperCase(Locale.ROOT)));
    }

    /** Returns the value in an id class, such as {@code CustomerId(UUID value)}, or else the subject. */
    public static @Nullable Object unwrapped(@Nullable Object subject) {
        return subject != null && wrapped(subject.getClass()).isPresent()
                ? unwrapped(first(subject.getClass()).apply(subject))
                : subject;
    }

    /** Returns the type of the value in an id class, which is an application's class with one field. */
    public static Optional<Class<?>> wrapped(Class<?> type) {
        var fields = isOfJdk(type) ? List.<Field>of() : fields(type).toList();
        return fields.size() == 1 && fields.getFirst().getType() != type
                ? Optional.of(fields.getFirst().getType())
                : Optional.empty();
    }

    public static boolean isOfJdk(Class<?> type) {
        return type.getPackageName().startsWith("java.");
    }

    /** Returns whether {@link #id} may have derived the UUID from a text, which is not unique to one entity. */
    public static boolean isDerived(UUID subject) {
        return subject.version() == 3;
    }

    /** Returns the instance fields, those of the class itself before inherited ones. */
    public static Stream<Field> fields(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(it -> Stream.of(it.getDeclaredFields()))
                .filter(it -> !it.isSynthetic() && !Modifier.isStatic(it.getModifiers()));
    }
}
