package dev.warren.internal.codec;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** Connects a Jackson 2 mapper to the {@link CheckingReader}. */
final class Jackson2Reader extends CheckingReader<ObjectReader, SettableBeanProperty> {
    private final ObjectMapper mapper;

    Jackson2Reader(ObjectMapper original) {
        mapper = reportingAllUnknownFields(original);
    }

    private ObjectMapper reportingAllUnknownFields(ObjectMapper original) {
        var modifier = new BeanDeserializerModifier() {
            @Override
            public BeanDeserializerBuilder updateBuilder(
                    DeserializationConfig config, BeanDescription type, BeanDeserializerBuilder builder) {
                var ignored = config.getDefaultPropertyIgnorals(type.getBeanClass(), type.getClassInfo());
                if (takesOver(type.getBeanClass(), ignored)) {
                    builder.setIgnoreUnknownProperties(false);
                }
                return builder;
            }
        };
        try {
            return original.copy()
                    .registerModule(Jackson2Values.module())
                    .registerModule(new SimpleModule("warren-unknown-fields").setDeserializerModifier(modifier));
        } catch (IllegalStateException subclassWithoutCopy) {
            return original;
        }
    }

    @Override
    protected ObjectReader readerFor(Type type) {
        return mapper.readerFor(mapper.constructType(type));
    }

    @Override
    protected ObjectReader withEnumDefaults(ObjectReader reader) {
        return reader.with(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE);
    }

    @Override
    public @Nullable Object fromJson(String json, Class<?> type) throws IOException {
        return mapper.readValue(json, type);
    }

    @Override
    public String toJson(Object value) throws IOException {
        return mapper.writeValueAsString(value);
    }

    @Override
    protected Object read(ObjectReader reader, byte[] json, MisnamedFields misnamed, @Nullable ValueCheck values)
            throws IOException {
        return ZoneIds.withZones(mapper, values == null ? reader : reader.withAttribute(ValueCheck.class, values), json)
                .withHandler(new UnknownFields(misnamed))
                .readValue(json);
    }

    @Override
    protected String nameOf(SettableBeanProperty property) {
        return property.getName();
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
            boolean skips = report(
                    misnamed,
                    owner.handledType(),
                    name,
                    owner.properties(),
                    known -> known.findAliases(context.getConfig()).stream()
                            .map(PropertyName::getSimpleName)
                            .toList());
            if (skips) {
                parser.skipChildren();
            }
            return skips;
        }
    }
}
