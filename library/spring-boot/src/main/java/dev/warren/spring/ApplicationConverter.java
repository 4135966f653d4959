package dev.warren.spring;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.internal.codec.MisnamedFieldException;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.core.MessageProperties;
import org.springframework.amqp.rabbit.config.AbstractRabbitListenerContainerFactory;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.messaging.converter.CompositeMessageConverter;

/** The converter with which Spring AMQP would read the application's messages. Thread-safe. */
final class ApplicationConverter {
    private static final Logger log = LoggerFactory.getLogger(ApplicationConverter.class);
    private static final ObjectMapper TREES = new ObjectMapper();
    private static final String DEFAULT_FACTORY = "rabbitListenerContainerFactory";

    private final @Nullable MessageConverter converter;
    private final boolean isAmbiguous;
    private final ListenerConfigurers configurers;
    private final Map<Object, Optional<CheckedCodec>> mappers = new ConcurrentHashMap<>();
    private final Set<Class<?>> toCompare = ConcurrentHashMap.newKeySet();

    private ApplicationConverter(
            @Nullable MessageConverter converter, boolean isAmbiguous, ListenerConfigurers configurers) {
        this.converter = converter;
        this.isAmbiguous = isAmbiguous;
        this.configurers = configurers;
    }

    /** Prefers the converter of the default container factory. Returns empty if the application has none at all. */
    static Optional<ApplicationConverter> find(ListableBeanFactory beans) {
        var all = new LinkedHashSet<MessageConverter>();
        MessageConverter usual = null;
        for (String name : beans.getBeanNamesForType(AbstractRabbitListenerContainerFactory.class)) {
            // The factory has no getter for it.
            if (field(beans.getBean(name), "messageConverter") instanceof MessageConverter it) {
                all.add(it);
                usual = name.equals(DEFAULT_FACTORY) ? it : usual;
            }
        }
        if (all.isEmpty()) {
            beans.getBeanProvider(MessageConverter.class).forEach(all::add);
        }
        var configurers = ListenerConfigurers.find(beans);
        return all.isEmpty() && configurers.registrars().isEmpty()
                ? Optional.empty()
                : Optional.of(new ApplicationConverter(
                        all.size() == 1 ? all.getFirst() : usual,
                        all.size() > 1 && !isPrimary(beans, usual),
                        configurers));
    }

    private static boolean isPrimary(ListableBeanFactory beans, @Nullable MessageConverter converter) {
        return beans instanceof ConfigurableListableBeanFactory definitions
                && Stream.of(beans.getBeanNamesForType(MessageConverter.class))
                        .anyMatch(it -> definitions.containsBeanDefinition(it)
                                && definitions.getBeanDefinition(it).isPrimary()
                                && beans.getBean(it).equals(converter));
    }

    ListenerConfigurers configurers() {
        return configurers;
    }

    /** Returns the classes to which the converter maps the ids in {@code __TypeId__}. */
    Map<String, Class<?>> typeIds() {
        Object classes = converter == null ? null : fieldIfAny(converter, "classMapper");
        Object mapper = classes == null && converter != null ? fieldIfAny(converter, "javaTypeMapper") : classes;
        var ids = new HashMap<String, Class<?>>();
        if (mapper != null && fieldIfAny(mapper, "idClassMapping") instanceof Map<?, ?> mapping) {
            mapping.forEach((id, type) -> ids.put((String) id, (Class<?>) type));
        }
        return ids;
    }

    private static @Nullable Object fieldIfAny(Object owner, String name) {
        return new DirectFieldAccessor(owner).isReadableProperty(name) ? field(owner, name) : null;
    }

    /** Only Spring's own JSON converters are known to give the body to their mapper as it is. */
    private static Optional<CheckedCodec> mapperOf(Object converter) {
        if (converter instanceof CompositeMessageConverter several) {
            return several.getConverters().stream()
                    .flatMap(it -> mapperOf(it).stream())
                    .findFirst();
        }
        if (!converter
                .getClass()
                .getName()
                .matches("org\\.springframework\\.(amqp|messaging)\\..*Jackson2?(Json)?MessageConverter")) {
            return Optional.empty();
        }
        var fields = new DirectFieldAccessor(converter);
        Object mapper = Objects.requireNonNull(
                fields.getPropertyValue(fields.isReadableProperty("objectMapper") ? "objectMapper" : "mapper"));
        return Optional.of(mapper instanceof ObjectMapper two ? new Jackson2Codec(two) : Jackson3Codec.of(mapper));
    }

    private static @Nullable Object field(Object owner, String name) {
        return new DirectFieldAccessor(owner).getPropertyValue(name);
    }

    /** @throws IllegalStateException if a moved listener may have used any of several converters */
    @Nullable
    MessageConverter forQueues() {
        if (isAmbiguous) {
            throw new IllegalStateException("""
                    The application has several message converters, so Warren cannot know which one reads its existing \
                    queues. If it is that of %s, make it a @Primary bean. Otherwise, pass the right mapper to json(…) \
                    in a WarrenCustomizer, or set warren.json=default""".formatted(DEFAULT_FACTORY));
        }
        return converter;
    }

    /** Makes {@link #requireSameJson} check the events of this class. */
    void compare(Class<?> event) {
        toCompare.add(event);
    }

    /** The consumers may expect either form. Each event is compared, because the difference can depend on its values. */
    void requireSameJson(Object event, byte[] json, boolean isDefaultMapper) {
        if (converter != null && toCompare.contains(event.getClass()) && !writesTheSame(converter, event, json)) {
            throw new IllegalArgumentException("""
                    %s would reach its existing exchange in another form than the application's MessageConverter gives \
                    it. To keep that form, %spass the converter's mapper to json(…) in a WarrenCustomizer. If the \
                    consumers expect Warren's JSON, set warren.json=default""".formatted(
                            event.getClass().getName(), isDefaultMapper ? "set warren.json=application, or " : ""));
        }
    }

    private static boolean writesTheSame(MessageConverter converter, Object event, byte[] json) {
        try {
            byte[] converted =
                    converter.toMessage(event, new MessageProperties()).getBody();
            return Arrays.equals(converted, json) || TREES.readTree(converted).equals(TREES.readTree(json));
        } catch (IOException | RuntimeException noJson) {
            return false;
        }
    }

    /** Reads the body again, because a converter does not report the fields that it skips or the values that it changes. */
    void requireNoMisnamedField(Object reader, byte[] body, Type type) throws MisnamedFieldException {
        var mapper = mappers.computeIfAbsent(reader, ApplicationConverter::mapperOf);
        try {
            if (mapper.isPresent()) {
                mapper.get().check(body, type);
            }
        } catch (MisnamedFieldException e) {
            throw e;
        } catch (IOException e) {
            log.debug("The converter has read a {} with another charset or class than its mapper would use", type);
        }
    }
}
