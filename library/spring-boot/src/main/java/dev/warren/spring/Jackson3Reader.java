package dev.warren.spring;

import dev.warren.messaging.encoding.MisnamedFields;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.module.SimpleModule;

/** Reads as a Jackson 3 mapper does, but refuses {@link MisnamedFields}. Thread-safe. */
final class Jackson3Reader {
    private final Set<Class<?>> ignoringUnknown = ConcurrentHashMap.newKeySet();
    private final Map<Type, ObjectReader> readers = new ConcurrentHashMap<>();
    private final ObjectMapper mapper;

    Jackson3Reader(ObjectMapper original) {
        mapper = reportingAllUnknownFields(original);
    }

    /** With {@code @JsonIgnoreProperties(ignoreUnknown = true)}, Jackson would skip a field without reporting it. */
    private ObjectMapper reportingAllUnknownFields(ObjectMapper original) {
        var modifier = new ValueDeserializerModifier() {
            @Override
            public BeanDeserializerBuilder updateBuilder(
                    DeserializationConfig config, BeanDescription.Supplier type, BeanDeserializerBuilder builder) {
                var ignored = config.getDefaultPropertyIgnorals(type.getBeanClass(), type.getClassInfo());
                if (ignored != null && ignored.getIgnoreUnknown()) {
                    ignoringUnknown.add(type.getBeanClass());
                    builder.setIgnoreUnknownProperties(false);
                }
                return builder;
            }
        };
        try {
            return original.rebuild()
                    .addModule(new SimpleModule("warren-unknown-fields").setDeserializerModifier(modifier))
                    .build();
        } catch (UnsupportedOperationException subclassWithoutBuilder) {
            return original;
        }
    }

    Object read(byte[] json, Type type) throws IOException {
        ObjectReader reader = readers.computeIfAbsent(type, it -> mapper.readerFor(mapper.constructType(it)));
        return MisnamedFields.read(
                json,
                (body, misnamed) ->
                        reader.withHandler(new UnknownFields(misnamed)).readValue(body));
    }

    private final class UnknownFields extends DeserializationProblemHandler {
        private final MisnamedFields misnamed;

        UnknownFields(MisnamedFields misnamed) {
            this.misnamed = misnamed;
        }

        @Override
        public boolean handleUnknownProperty(
                DeserializationContext context,
                JsonParser parser,
                ValueDeserializer<?> reader,
                Object bean,
                String name) {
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
