package dev.warren.spring;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.EventClass;
import dev.warren.internal.codec.JsonFields;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.Version;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.impl.UnknownSerializer;

/** Reports only the original message of a failure, because the full one can quote personal data. */
record Jackson3Codec(ObjectMapper mapper, Jackson3Reader reader) implements CheckedCodec {

    static CheckedCodec of(Object mapper) {
        return new Jackson3Codec((ObjectMapper) mapper, new Jackson3Reader((ObjectMapper) mapper));
    }

    static @Nullable CheckedCodec ofApplication(BeanFactory beans) {
        var mapper = beans.getBeanProvider(ObjectMapper.class).getIfAvailable();
        return mapper == null ? null : of(mapper);
    }

    /** Like Warren's default mapper, it keeps offsets and accepts a message from before a field was added. */
    static CheckedCodec byDefault() {
        return of(defaults().build());
    }

    /** Reads enum constants as Jackson 2 writes them. */
    static CheckedCodec withEnumNames() {
        return of(defaults().disable(EnumFeature.READ_ENUMS_USING_TO_STRING).build());
    }

    /**
     * Also reads what Jackson 2 writes without its Kotlin module.
     *
     * @param usesFormats whether {@code @JsonFormat} on a parameter applies, which that writer does not see
     * @param hasKotlinName whether the parameter that is renamed to a name is also read under that of its property
     */
    static CheckedCodec after(CheckedCodec jackson2, boolean usesFormats, Predicate<String> hasKotlinName) {
        var mapper = defaults()
                .disable(EnumFeature.READ_ENUMS_USING_TO_STRING)
                .addModule(Jackson3ValueClasses.inCollections());
        var names = new Jackson2Names(mapper.annotationIntrospector(), jackson2, usesFormats, hasKotlinName);
        return of(mapper.annotationIntrospector(names).build());
    }

    /** Reads what Jackson 3 writes, and still sets the fields that only Jackson 2 sets by default. */
    static CheckedCodec forOtherPublishers() {
        return of(defaults()
                .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS, MapperFeature.USE_GETTERS_AS_SETTERS)
                .build());
    }

    static boolean hasKotlin() {
        return ClassUtils.isPresent("tools.jackson.module.kotlin.KotlinModule", Jackson3Codec.class.getClassLoader());
    }

    private static JsonMapper.Builder defaults() {
        var mapper = JsonMapper.builder()
                .findAndAddModules()
                .addModule(Jackson3EventSources.module())
                .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE);
        return mapper.annotationIntrospector(
                AnnotationIntrospector.pair(mapper.annotationIntrospector(), new GetterAliases()));
    }

    @Override
    public byte[] write(Object event) throws IOException {
        try {
            return mapper.writeValueAsBytes(event);
        } catch (JacksonException e) {
            throw new IOException(e.getOriginalMessage(), e);
        }
    }

    @Override
    public Object read(byte[] json, Type type) throws IOException {
        try {
            return reader.read(json, type);
        } catch (JacksonException e) {
            throw new IOException(e.getOriginalMessage(), e);
        }
    }

    @Override
    public void check(byte[] json, Type type) throws IOException {
        try {
            reader.check(json, type, reader);
        } catch (JacksonException e) {
            throw new IOException(e.getOriginalMessage(), e);
        }
    }

    @Override
    public int jacksonVersion(Class<?> event) {
        return 3;
    }

    @Override
    public List<String> unwrittenFields(Class<?> event, Class<?> type) {
        try {
            var serializer = mapper._serializationContext().findValueSerializer(type);
            var description = mapper._deserializationContext().introspectBeanDescription(mapper.constructType(type));
            if (Modifier.isAbstract(type.getModifiers())
                    || !(serializer instanceof UnknownSerializer || serializer instanceof BeanSerializerBase)
                    || EventClass.elements(type).anyMatch(it -> it.isAnnotationPresent(JsonAnyGetter.class))) {
                return List.of();
            }
            // Jackson records the ignored properties only for reading, and only once it has collected the others.
            var unused = description.findProperties();
            return serializer.properties().hasNext()
                    ? writtenFields(event, type).hiddenFields(description.getIgnoredPropertyNames())
                    : EventClass.fields(type).map(Field::getName).toList();
        } catch (JacksonException reportedWhenAnEventIsWritten) {
            return List.of();
        }
    }

    @Override
    public JsonFields writtenFields(Class<?> event, Class<?> type) {
        try {
            var context = mapper._serializationContext();
            boolean isBean = context.findValueSerializer(type) instanceof BeanSerializerBase;
            return fields(
                    context.introspectBeanDescription(mapper.constructType(type)),
                    isBean,
                    BeanPropertyDefinition::couldSerialize);
        } catch (JacksonException | IllegalArgumentException reportedWhenAnEventIsWritten) {
            return CheckedCodec.super.writtenFields(event, type);
        }
    }

    @Override
    public JsonFields readFields(Class<?> event, Class<?> type) {
        try {
            var context = mapper._deserializationContext();
            var description = context.introspectBeanDescription(mapper.constructType(type));
            boolean isBean =
                    context.findNonContextualValueDeserializer(description.getType()) instanceof BeanDeserializer bean
                            && !bean.getValueInstantiator().canCreateUsingDelegate()
                            && description.findAnySetterAccessor() == null;
            return fields(description, isBean, BeanPropertyDefinition::couldDeserialize);
        } catch (JacksonException | IllegalArgumentException reportedByCannotCreate) {
            return CheckedCodec.super.readFields(event, type);
        }
    }

    private JsonFields fields(BeanDescription description, boolean isBean, Predicate<BeanPropertyDefinition> isUsed) {
        var config = mapper.deserializationConfig();
        var properties = description.findProperties().stream()
                .filter(isUsed)
                .map(it -> new JsonFields.Property(
                        it.getInternalName(),
                        it.getName(),
                        Stream.ofNullable(config.getAnnotationIntrospector()
                                        .findPropertyAliases(config, it.getPrimaryMember()))
                                .flatMap(List::stream)
                                .map(PropertyName::getSimpleName)
                                .toList()))
                .toList();
        boolean knowsKotlin = mapper.registeredModules().stream()
                .anyMatch(it -> it.getModuleName().contains("Kotlin"));
        return new JsonFields(description.getBeanClass(), knowsKotlin, isBean, properties);
    }

    @Override
    public Optional<String> cannotCreate(Class<?> event, Class<?> type) {
        try {
            var unused = mapper.readValue("{}", type);
            return Optional.empty();
        } catch (JacksonException e) {
            return EventClass.creationProblem(type, e instanceof InvalidDefinitionException, e.getOriginalMessage());
        } catch (RuntimeException rejectedByTheClass) {
            return Optional.empty();
        }
    }

    /** See {@link EventClass#alias}. */
    private static final class GetterAliases extends AnnotationIntrospector {
        @Override
        public Version version() {
            return Version.unknownVersion();
        }

        @Override
        public @Nullable List<PropertyName> findPropertyAliases(MapperConfig<?> config, Annotated member) {
            if (!(member instanceof AnnotatedMember property)) {
                return null;
            }
            String name = property instanceof AnnotatedParameter
                    ? config.getAnnotationIntrospector().findImplicitPropertyName(config, property)
                    : property.getName().replaceFirst("^set(?=\\p{Lu}{2})", "");
            return EventClass.alias(property.getDeclaringClass(), name)
                    .map(it -> List.of(new PropertyName(it)))
                    .orElse(null);
        }
    }
}
