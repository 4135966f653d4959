package dev.warren.internal.codec;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Lists the JSON fields that a codec writes or reads for an event class. A nested field has a path such as
 * {@code lines.price}, whether or not {@code lines} is a list. An asterisk stands for the key of a map. Each known
 * subtype has its own paths, such as {@code payment.<Card>} and {@code payment.<Card>.amount}.
 */
public final class WireFields {
    /** Classes that refer to each other have exponentially many paths. */
    private static final int MAX_DEPTH = 6;

    private static final TypeFactory TYPES = TypeFactory.defaultInstance();

    /** A getter or a field. */
    private record Accessor(Class<?> owner, Type type, List<Annotation> annotations) {}

    /** @param accessors the getters come first, because a mapper prefers them */
    private record Property(String name, List<String> aliases, List<Accessor> accessors) {

        /** The application's classes count as one type, because a release may rename them. */
        String typeName() {
            JavaType declared = TYPES.constructType(
                    accessors.isEmpty() ? Object.class : accessors.getFirst().type());
            JavaType type = declared.hasRawClass(Optional.class) ? declared.containedTypeOrUnknown(0) : declared;
            if (type.isContainerType()) {
                return type.isMapLikeType() ? "Map" : "List";
            }
            Class<?> boxed = MethodType.methodType(type.getRawClass()).wrap().returnType();
            return boxed.getName().startsWith("java.") ? boxed.getSimpleName() : "Object";
        }

        Stream<Annotation> annotations() {
            return accessors.stream().flatMap(it -> it.annotations().stream());
        }

        /** Compares names, because each version of Jackson has its own annotations. */
        boolean has(String annotation) {
            return annotations()
                    .anyMatch(it -> it.annotationType().getSimpleName().equals(annotation));
        }
    }

    private final Function<Class<?>, JsonFields> mapper;
    private final Map<Class<?>, List<Property>> properties = new HashMap<>();
    private final Deque<JavaType> enclosing = new ArrayDeque<>();
    private final Set<String> paths = new TreeSet<>();
    private final Map<String, String> typeNames = new TreeMap<>();

    private WireFields(Function<Class<?>, JsonFields> mapper) {
        this.mapper = mapper;
    }

    /**
     * @param isPlain whether the event goes to an existing exchange
     * @return the sorted paths, or empty if the application's own code writes the event
     */
    public static Optional<List<String>> of(CheckedCodec codec, Class<?> event, boolean isPlain) {
        if (codec.isCustom()) {
            return Optional.empty();
        }
        boolean usesFramework = codec.usesFramework(event, isPlain);
        Function<Class<?>, JsonFields> mapper =
                type -> usesFramework ? codec.frameworkFields(type) : codec.writtenFields(event, type);
        if (!mapper.apply(event).isBean() && EventClass.fields(event).findAny().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(List.copyOf(collect(mapper, event).paths));
    }

    /**
     * @param type the event class with its type arguments
     * @param isPlain whether the event comes from an existing queue
     * @return the name of the Java type for each path, including those of aliases; empty if the application's own code
     *     reads the event
     */
    public static Map<String, String> read(CheckedCodec codec, Class<?> event, Type type, boolean isPlain) {
        if (codec.isCustom()) {
            return Map.of();
        }
        boolean usesFramework = codec.usesFramework(type, isPlain);
        return collect(it -> usesFramework ? codec.frameworkFields(it) : codec.readFields(event, it), type).typeNames;
    }

    private static WireFields collect(Function<Class<?>, JsonFields> mapper, Type event) {
        var fields = new WireFields(mapper);
        JavaType type = TYPES.constructType(event);
        fields.enclosing.push(type);
        fields.addProperties(type, UnaryOperator.identity());
        return fields;
    }

    /** @param pathOf returns the path for the name of one of the owner's properties */
    private void addProperties(JavaType owner, UnaryOperator<String> pathOf) {
        for (Property property : properties.computeIfAbsent(owner.getRawClass(), this::propertiesOf)) {
            Optional<JsonUnwrapped> unwrapped = property.annotations()
                    .filter(JsonUnwrapped.class::isInstance)
                    .map(JsonUnwrapped.class::cast)
                    .filter(JsonUnwrapped::enabled)
                    .findFirst();
            if (unwrapped.isPresent()) {
                JsonUnwrapped affixes = unwrapped.get();
                addContent(owner, property, name -> pathOf.apply(affixes.prefix() + name + affixes.suffix()));
            } else {
                String path = pathOf.apply(property.name());
                paths.add(path);
                typeNames.put(path, property.typeName());
                property.aliases().forEach(it -> typeNames.put(pathOf.apply(it), property.typeName()));
                addContent(owner, property, name -> path + "." + name);
            }
        }
    }

    private void addContent(JavaType owner, Property property, UnaryOperator<String> pathOf) {
        if (property.accessors().isEmpty() || property.has("JsonSerialize")) {
            return;
        }
        Accessor accessor = property.accessors().getFirst();
        JavaType declaring = owner.findSuperType(accessor.owner());
        JavaType type = TYPES.resolveMemberType(accessor.type(), (declaring == null ? owner : declaring).getBindings());
        addValue(property, type, pathOf);
    }

    private void addValue(Property property, JavaType type, UnaryOperator<String> pathOf) {
        if (type.isMapLikeType()) {
            addValue(property, type.getContentType(), name -> pathOf.apply("*") + "." + name);
        } else if (type.isContainerType()) {
            addValue(property, type.getContentType(), pathOf);
        } else if (type.hasRawClass(Optional.class)) {
            addValue(property, type.containedTypeOrUnknown(0), pathOf);
        } else if (hasOwnFields(type.getRawClass()) && enclosing.size() < MAX_DEPTH && !enclosing.contains(type)) {
            enclosing.push(type);
            addProperties(type, pathOf);
            for (Class<?> subtype : subtypes(property, type.getRawClass())) {
                String path = pathOf.apply("<" + subtype.getSimpleName() + ">");
                paths.add(path);
                addProperties(TYPES.constructType(subtype), name -> path + "." + name);
            }
            enclosing.pop();
        }
    }

    /** The classes of the platform are left out, because their getters change with its version. */
    private static boolean hasOwnFields(Class<?> type) {
        return !type.isEnum() && EventClass.elements(type).findAny().isPresent();
    }

    private static Set<Class<?>> subtypes(Property property, Class<?> type) {
        var found = new HashSet<Class<?>>();
        addWithSubtypes(type, found);
        property.annotations().forEach(it -> addListed(it, found));
        found.remove(type);
        return found;
    }

    private static void addWithSubtypes(Class<?> type, Set<Class<?>> found) {
        if (!type.isEnum() && found.add(type)) {
            Stream.ofNullable(type.getPermittedSubclasses())
                    .flatMap(Stream::of)
                    .forEach(it -> addWithSubtypes(it, found));
            Stream.of(type.getAnnotations()).forEach(it -> addListed(it, found));
        }
    }

    private static void addListed(Annotation annotation, Set<Class<?>> found) {
        if (annotation instanceof JsonSubTypes listed) {
            Stream.of(listed.value()).forEach(it -> addWithSubtypes(it.value(), found));
        }
    }

    private List<Property> propertiesOf(Class<?> type) {
        JsonFields written = mapper.apply(type);
        if (!written.isBean()) {
            return List.of();
        }
        JsonIgnoreProperties ignorals = type.getAnnotation(JsonIgnoreProperties.class);
        List<String> ignored = ignorals == null || ignorals.allowGetters() ? List.of() : List.of(ignorals.value());
        return written.properties().stream()
                .filter(it -> !ignored.contains(it.name()))
                .map(it -> new Property(it.name(), it.aliases(), accessors(type, it.member())))
                .filter(it -> !it.has("JsonBackReference"))
                .toList();
    }

    /** Sorts the methods, because their order can differ from one start to the next. */
    private static List<Accessor> accessors(Class<?> type, String member) {
        var accessors = new ArrayList<Accessor>();
        Stream.of(type.getMethods())
                .filter(it -> it.getParameterCount() == 0 && !it.isBridge() && !Modifier.isStatic(it.getModifiers()))
                .filter(it -> it.getName().equals(member) || it.getName().equalsIgnoreCase("get" + member))
                .sorted(Comparator.comparing(Method::toString))
                .forEach(it -> accessors.add(
                        new Accessor(it.getDeclaringClass(), it.getGenericReturnType(), List.of(it.getAnnotations()))));
        EventClass.fields(type)
                .filter(it -> it.getName().equalsIgnoreCase(member))
                .forEach(it -> accessors.add(
                        new Accessor(it.getDeclaringClass(), it.getGenericType(), List.of(it.getAnnotations()))));
        return accessors;
    }
}
