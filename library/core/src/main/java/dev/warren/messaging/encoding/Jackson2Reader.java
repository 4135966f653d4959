package dev.warren.messaging.encoding;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Reads as a Jackson 2 mapper does, but refuses {@link MisnamedFields}. Thread-safe. */
final class Jackson2Reader {
    private final Set<Class<?>> ignoringUnknown = ConcurrentHashMap.newKeySet();
    private final Map<Type, ObjectReader> readers = new ConcurrentHashMap<>();
    private final ObjectMapper mapper;

    Jackson2Reader(ObjectMapper original) {
        mapper = reportingAllUnknownFields(original);
    }

    /** With {@code @JsonIgnoreProperties(ignoreUnknown = true)}, Jackson would skip a field without reporting it. */
    private ObjectMapper reportingAllUnknownFields(ObjectMapper original) {
        var modifier = new BeanDeserializerModifier() {
            @Override
            public BeanDeserializerBuilder updateBuilder(
                    DeserializationConfig config, BeanDescription type, BeanDeserializerBuilder builder) {
                var ignored = config.getDefaultPropertyIgnorals(type.getBeanClass(), type.getClassInfo());
                if (ignored != null && ignored.getIgnoreUnknown()) {
                    ignoringUnknown.add(type.getBeanClass());
                    builder.setIgnoreUnknownProperties(false);
                }
                return builder;
            }
        };
        try {
            return original.copy()
                    .registerModule(new SimpleModule("warren-unknown-fields").setDeserializerModifier(modifier));
        } catch (IllegalStateException subclassWithoutCopy) {
            return original;
        }
    }

    Object read(byte[] json, Type type) throws IOException {
        ObjectReader reader = readers.computeIfAbsent(type, it -> mapper.readerFor(mapper.constructType(it)));
        return MisnamedFields.read(
                json,
                (body, misnamed) -> ZoneIds.withZones(mapper, reader, body)
                        .withHandler(new UnknownFields(misnamed))
                        .readValue(body));
    }

    private final class UnknownFields extends DeserializationProblemHandler {
        private final MisnamedFields misnamed;

        UnknownFields(MisnamedFields misnamed) {
            this.misnamed = misnamed;
        }

        @Override
        public boolean handleUnknownProperty(
                DeserializationContext context, JsonParser parser, JsonDeserializer<?> reader, Object bean, String name)
                throws IOException {
            if (!(reader instanceof BeanDeserializerBase owner)) {
                return false;
            }
            owner.properties().forEachRemaining(known -> {
                if (MisnamedFields.areAlike(name, known.getName())) {
                    var aliases =
                            known.findAliases(context.getConfig()).stream().map(PropertyName::getSimpleName);
                    misnamed.add(owner.handledType(), name, known.getName(), aliases.toList());
                }
            });
            boolean skips = ignoringUnknown.contains(owner.handledType());
            if (skips) {
                parser.skipChildren();
            }
            return skips;
        }
    }
}
