package dev.warren.internal.codec;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonValue;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An event class together with the classes of its fields, at any depth. Immutable. */
public final class EventClass {
    private static final List<String> PLATFORM =
            List.of("java.", "javax.", "kotlin.", "com.fasterxml.", "tools.jackson.");

    /** The start of a name that is in upper case in its getter, unless Jackson restores it. */
    private static final Pattern GETTER_CAPITALS = Pattern.compile("(?:is(?=\\p{Lu}))?(\\p{Lu}+|\\p{Ll}\\p{Lu}+)");

    private final Set<Class<?>> parts = new LinkedHashSet<>();
    private final Predicate<Field> isFollowed;

    public EventClass(Type event) {
        this(event, field -> true);
    }

    /** Leaves out the classes that only the other fields contain. */
    EventClass(Type event, Predicate<Field> isFollowed) {
        this.isFollowed = isFollowed;
        add(event);
    }

    private void add(Type type) {
        switch (type) {
            case ParameterizedType generic -> {
                add(generic.getRawType());
                // The argument of a typed id, such as Id<Order>, is in none of its fields.
                List<Field> own = fields((Class<?>) generic.getRawType()).toList();
                if (own.isEmpty() || own.stream().anyMatch(it -> !(it.getGenericType() instanceof Class))) {
                    Stream.of(generic.getActualTypeArguments()).forEach(this::add);
                }
            }
            case GenericArrayType array -> add(array.getGenericComponentType());
            case WildcardType wildcard -> Stream.of(wildcard.getUpperBounds()).forEach(this::add);
            case Class<?> array when array.isArray() -> add(array.componentType());
            case Class<?> part
            when isOfTheApplication(part) && parts.add(part) -> {
                fields(part).filter(isFollowed).forEach(field -> add(field.getGenericType()));
                Stream.ofNullable(part.getPermittedSubclasses())
                        .flatMap(Stream::of)
                        .forEach(this::add);
                Stream.ofNullable(part.getAnnotation(JsonSubTypes.class))
                        .flatMap(it -> Stream.of(it.value()))
                        .forEach(it -> add(it.value()));
            }
            default -> {}
        }
    }

    private static boolean isOfTheApplication(Class<?> type) {
        return !type.isPrimitive() && PLATFORM.stream().noneMatch(type.getName()::startsWith);
    }

    /** Returns the class itself, followed by the application's classes that it contains. */
    public List<Class<?>> parts() {
        return List.copyOf(parts);
    }

    private static Stream<Class<?>> hierarchy(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .filter(EventClass::isOfTheApplication);
    }

    /** Returns the fields of a class that JSON would usually hold. */
    public static Stream<Field> fields(Class<?> type) {
        return hierarchy(type)
                .filter(it -> !it.isEnum())
                .flatMap(it -> Stream.of(it.getDeclaredFields()))
                .filter(it -> !Modifier.isStatic(it.getModifiers()) && !Modifier.isTransient(it.getModifiers()))
                .filter(it -> !it.isSynthetic() && !it.isAnnotationPresent(JsonIgnore.class));
    }

    /** Returns null also if the field's module does not allow access. */
    static @Nullable Object valueOf(Field field, Object owner) {
        try {
            return field.trySetAccessible() ? field.get(owner) : null;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns whether a member is the field of this name, or its getter, setter or builder method. */
    static boolean isAccessor(Member member, String field) {
        return Stream.of("", "get", "is", "set", "with")
                .anyMatch(it -> member.getName().equalsIgnoreCase(it + field));
    }

    /** Returns whether the annotations of a class keep a property from being read. */
    static boolean ignores(Class<?> owner, String property) {
        return elements(owner)
                .anyMatch(it -> it instanceof Member member
                        ? it.isAnnotationPresent(JsonIgnore.class) && isAccessor(member, property)
                        : it.getAnnotation(JsonIgnoreProperties.class) instanceof JsonIgnoreProperties ignored
                                && List.of(ignored.value()).contains(property));
    }

    public static Stream<AnnotatedElement> elements(Class<?> type) {
        return hierarchy(type)
                .flatMap(it -> Stream.<AnnotatedElement[]>of(
                        new AnnotatedElement[] {it},
                        it.getInterfaces(),
                        it.getDeclaredFields(),
                        it.getDeclaredMethods(),
                        it.getDeclaredConstructors(),
                        Stream.of(it.getDeclaredConstructors())
                                .flatMap(constructor -> Stream.of(constructor.getParameters()))
                                .toArray(AnnotatedElement[]::new)))
                .flatMap(Stream::of);
    }

    /**
     * Describes the annotations that only this major version of Jackson understands. One that stands beside its
     * counterpart from the other version is left out, as Lombok generates both.
     */
    public List<String> annotationsOnlyFor(int jacksonVersion) {
        return parts.stream()
                .flatMap(part -> elements(part)
                        .flatMap(element -> annotations(element, jacksonVersion)
                                .filter(name -> annotations(element, jacksonVersion == 2 ? 3 : 2)
                                        .noneMatch(name::equals))
                                .map(name -> "@%s in %s".formatted(name, part.getSimpleName()))))
                .distinct()
                .toList();
    }

    private static Stream<String> annotations(AnnotatedElement element, int jacksonVersion) {
        String prefix = jacksonVersion == 2 ? "com.fasterxml.jackson.databind." : "tools.jackson.databind.";
        return Stream.of(element.getDeclaredAnnotations())
                .flatMap(it -> Stream.concat(
                        Stream.of(it), Stream.of(it.annotationType().getDeclaredAnnotations())))
                .map(Annotation::annotationType)
                .filter(it -> it.getName().startsWith(prefix))
                .map(Class::getSimpleName);
    }

    /**
     * Returns the other name under which a property must be read. Jackson 2 writes the getters of the fields
     * {@code isPaid} and {@code eTag} as {@code paid} and {@code etag}, and would then leave both empty.
     */
    public static Optional<String> alias(Class<?> owner, @Nullable String property) {
        if (property == null || owner.isRecord()) {
            return Optional.empty();
        }
        var capitals = GETTER_CAPITALS.matcher(property);
        if (!capitals.lookingAt()) {
            return Optional.empty();
        }
        String alias = capitals.group(1).toLowerCase(Locale.ROOT) + property.substring(capitals.end());
        boolean isAnotherField = fields(owner).map(Field::getName).toList().containsAll(List.of(property, alias));
        return isAnotherField ? Optional.empty() : Optional.of(alias);
    }

    /**
     * Interprets Jackson's failure to read an empty object as a type.
     *
     * @param isDefinition whether Jackson blamed the class
     * @return empty if the failure is only about the missing values
     */
    public static Optional<String> creationProblem(Class<?> type, boolean isDefinition, String message) {
        // Jackson takes a constructor with one parameter for one that reads a scalar.
        boolean lacksCreator = message.contains("no delegate- or property-based Creator")
                && elements(type)
                        .noneMatch(it ->
                                it.isAnnotationPresent(JsonValue.class) || it.isAnnotationPresent(JsonCreator.class));
        return isDefinition || lacksCreator ? Optional.of(message) : Optional.empty();
    }

    /** Returns the reason and the remedy if this is the class of an enum constant with a body. */
    public static Optional<String> whyConstantIsNoEvent(Class<?> type) {
        return Optional.<Class<?>>ofNullable(type.getSuperclass())
                .filter(Class::isEnum)
                .map(it -> "A constant of " + it.getName() + " has a body, so it cannot be published."
                        + " Remove the body, or publish a record that contains the constant");
    }
}
