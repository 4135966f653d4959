package dev.warren.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.ser.BeanSerializer;
import com.fasterxml.jackson.databind.ser.impl.UnknownSerializer;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts events with a Jackson 2 mapper. Thread-safe. */
public final class Jackson2Codec implements CheckedCodec {
    private final ObjectMapper mapper;
    private final boolean isDefault;

    /** Created at the first message, because the application may configure its mapper until the start. */
    private volatile @Nullable Jackson2Reader reader;

    public Jackson2Codec(ObjectMapper mapper) {
        this(mapper, false);
    }

    private Jackson2Codec(ObjectMapper mapper, boolean isDefault) {
        this.mapper = mapper;
        this.isDefault = isDefault;
    }

    /** Returns a codec with the {@link #defaultMapper}. */
    public static Jackson2Codec byDefault() {
        return new Jackson2Codec(defaultMapper(), true);
    }

    @Override
    public boolean isDefault() {
        return isDefault;
    }

    public ObjectMapper mapper() {
        return mapper;
    }

    /** Returns the mapper for events, unless the application supplies one. */
    public static ObjectMapper defaultMapper() {
        return defaultMapper(NopAnnotationIntrospector.instance);
    }

    /** Returns the default mapper, which can also create a class by the parameter names of its constructor. */
    public static ObjectMapper withParameterNames() {
        return defaultMapper(new ParameterNames());
    }

    private static ObjectMapper defaultMapper(AnnotationIntrospector names) {
        var mapper = JsonMapper.builder()
                .findAndAddModules()
                // A shaded jar may have lost the service files of these two. Jackson ignores a second registration.
                .addModules(new Jdk8Module(), new JavaTimeModule(), ZoneIds.module(), EventSources.module())
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build();
        var reading = mapper.getDeserializationConfig().withAppendedAnnotationIntrospector(names);
        return mapper.setConfig(
                reading.withAppendedAnnotationIntrospector(new GetterAliases(reading.getAnnotationIntrospector())));
    }

    @Override
    public byte[] write(Object event) throws IOException {
        return ZoneIds.write(mapper, event);
    }

    @Override
    public Object read(byte[] json, Type type) throws IOException {
        return reader().read(json, type);
    }

    @Override
    public void check(byte[] json, Type type) throws IOException {
        check(json, type, reader());
    }

    /** Checks JSON that a framework has read with another mapper. */
    public void check(byte[] json, Type type, JsonMapping framework) throws IOException {
        reader().check(json, type, framework);
    }

    private Jackson2Reader reader() {
        Jackson2Reader current = reader;
        if (current == null) {
            current = new Jackson2Reader(mapper);
            reader = current;
        }
        return current;
    }

    @Override
    public Optional<String> cannotCreate(Class<?> event, Class<?> type) {
        try {
            var unused = mapper.readValue("{}".getBytes(UTF_8), type);
            return Optional.empty();
        } catch (JsonProcessingException e) {
            return EventClass.creationProblem(type, e instanceof InvalidDefinitionException, e.getOriginalMessage());
        } catch (IOException | RuntimeException rejectedByTheClass) {
            return Optional.empty();
        }
    }

    @Override
    public List<String> unwrittenFields(Class<?> event, Class<?> type) {
        try {
            var serializer = mapper.getSerializerProviderInstance().findValueSerializer(type);
            if (Modifier.isAbstract(type.getModifiers())
                    || !(serializer instanceof UnknownSerializer || serializer instanceof BeanSerializer)) {
                return List.of();
            }
            var description = mapper.getSerializationConfig().introspect(mapper.constructType(type));
            if (description.findAnyGetter() != null) {
                return List.of();
            }
            return serializer.properties().hasNext()
                    ? writtenFields(event, type).hiddenFields(ignoredNames(type))
                    : EventClass.fields(type).map(Field::getName).toList();
        } catch (JsonProcessingException reportedWhenAnEventIsWritten) {
            return List.of();
        }
    }

    @Override
    public List<String> unreadFields(Class<?> event, Class<?> type) {
        var config = mapper.getDeserializationConfig();
        var javaType = mapper.constructType(type);
        try {
            var deserializer = ((DefaultDeserializationContext) mapper.getDeserializationContext())
                    .createDummyInstance(config)
                    .findRootValueDeserializer(javaType);
            var description = config.introspect(javaType);
            // A creator can set any field, and a class sets its final fields itself.
            return deserializer instanceof BeanDeserializer bean
                            && bean.getValueInstantiator().canCreateUsingDefault()
                            && !bean.getValueInstantiator().canCreateUsingDelegate()
                            && !bean.getValueInstantiator().canCreateFromString()
                            && description.findAnySetterAccessor() == null
                    ? fields(description, true, property -> true).hiddenFields(ignoredNames(type)).stream()
                            .filter(name -> EventClass.fields(type)
                                    .anyMatch(it -> it.getName().equals(name) && !Modifier.isFinal(it.getModifiers())))
                            .toList()
                    : List.of();
        } catch (JsonProcessingException reportedByCannotCreate) {
            return List.of();
        }
    }

    @Override
    public JsonFields writtenFields(Class<?> event, Class<?> type) {
        try {
            boolean isBean = mapper.getSerializerProviderInstance().findValueSerializer(type) instanceof BeanSerializer;
            var description = mapper.getSerializationConfig().introspect(mapper.constructType(type));
            return fields(description, isBean, BeanPropertyDefinition::couldSerialize);
        } catch (JsonProcessingException | IllegalArgumentException reportedWhenAnEventIsWritten) {
            return CheckedCodec.super.writtenFields(event, type);
        }
    }

    @Override
    public JsonFields readFields(Class<?> event, Class<?> type) {
        var config = mapper.getDeserializationConfig();
        try {
            var deserializer = ((DefaultDeserializationContext) mapper.getDeserializationContext())
                    .createDummyInstance(config)
                    .findNonContextualValueDeserializer(mapper.constructType(type));
            var description = config.introspect(mapper.constructType(type));
            boolean isBean = deserializer instanceof BeanDeserializer bean
                    && !bean.getValueInstantiator().canCreateUsingDelegate()
                    && description.findAnySetterAccessor() == null;
            return fields(description, isBean, it -> it.couldDeserialize() || it.hasField());
        } catch (JsonProcessingException | IllegalArgumentException reportedByCannotCreate) {
            return CheckedCodec.super.readFields(event, type);
        }
    }

    private JsonFields fields(BeanDescription description, boolean isBean, Predicate<BeanPropertyDefinition> isUsed) {
        var annotations = mapper.getDeserializationConfig().getAnnotationIntrospector();
        var properties = description.findProperties().stream()
                .filter(isUsed)
                .map(it -> new JsonFields.Property(
                        memberName(it),
                        it.getName(),
                        Stream.ofNullable(annotations.findPropertyAliases(it.getPrimaryMember()))
                                .flatMap(List::stream)
                                .map(PropertyName::getSimpleName)
                                .toList()))
                .toList();
        return new JsonFields(description.getBeanClass(), knowsKotlin(), isBean, properties);
    }

    /** Without a module for parameter names, Jackson knows a parameter only by the name in its annotation. */
    private static String memberName(BeanPropertyDefinition property) {
        String parameter = property.getPrimaryMember() instanceof AnnotatedParameter it
                ? new ParameterNames().findImplicitPropertyName(it)
                : null;
        return parameter == null || parameter.contains("$") ? property.getInternalName() : parameter;
    }

    public boolean knowsKotlin() {
        return mapper.getRegisteredModuleIds().stream()
                .anyMatch(it -> it.toString().contains("Kotlin"));
    }

    /** Jackson records the ignored properties only for reading, and only once it has collected the others. */
    private Set<String> ignoredNames(Class<?> type) {
        var config = mapper.getDeserializationConfig();
        var description = config.introspect(mapper.constructType(type));
        var unused = description.findProperties();
        var names = new HashSet<>(description.getIgnoredPropertyNames());
        Optional.ofNullable(config.getDefaultPropertyIgnorals(type, description.getClassInfo()))
                .ifPresent(it -> names.addAll(it.getIgnored()));
        return names;
    }

    private static final class ParameterNames extends NopAnnotationIntrospector {
        @Override
        public @Nullable String findImplicitPropertyName(AnnotatedMember member) {
            if (member instanceof AnnotatedParameter it && it.getMember() instanceof Executable creator) {
                Parameter parameter = creator.getParameters()[it.getIndex()];
                return parameter.isNamePresent() ? parameter.getName() : null;
            }
            return null;
        }
    }
}
