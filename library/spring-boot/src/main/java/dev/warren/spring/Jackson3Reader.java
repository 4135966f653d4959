package dev.warren.spring;

import dev.warren.internal.codec.CheckingReader;
import dev.warren.internal.codec.MisnamedFields;
import dev.warren.internal.codec.ValueCheck;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.module.SimpleModule;

/** Connects a Jackson 3 mapper to the {@link CheckingReader}. */
final class Jackson3Reader extends CheckingReader<ObjectReader, SettableBeanProperty> {
    private final ObjectMapper mapper;

    Jackson3Reader(ObjectMapper original) {
        mapper = reportingAllUnknownFields(original);
    }

    private ObjectMapper reportingAllUnknownFields(ObjectMapper original) {
        var modifier = new ValueDeserializerModifier() {
            @Override
            public BeanDeserializerBuilder updateBuilder(
                    DeserializationConfig config, BeanDescription.Supplier type, BeanDeserializerBuilder builder) {
                var ignored = config.getDefaultPropertyIgnorals(type.getBeanClass(), type.getClassInfo());
                if (takesOver(type.getBeanClass(), ignored)) {
                    builder.setIgnoreUnknownProperties(false);
                }
                return builder;
            }
        };
        try {
            return original.rebuild()
                    .addModule(Jackson3Values.module())
                    .addModule(new SimpleModule("warren-unknown-fields").setDeserializerModifier(modifier))
                    .build();
        } catch (UnsupportedOperationException subclassWithoutBuilder) {
            return original;
        }
    }

    @Override
    protected ObjectReader readerFor(Type type) {
        return mapper.readerFor(mapper.constructType(type));
    }

    @Override
    protected ObjectReader withEnumDefaults(ObjectReader reader) {
        return reader.with(EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE);
    }

    @Override
    public @Nullable Object fromJson(String json, Class<?> type) {
        return mapper.readValue(json, type);
    }

    @Override
    public String toJson(Object value) {
        return mapper.writeValueAsString(value);
    }

    @Override
    protected Object read(ObjectReader reader, byte[] json, MisnamedFields misnamed, @Nullable ValueCheck values) {
        return (values == null ? reader : reader.withAttribute(ValueCheck.class, values))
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
                DeserializationContext context,
                JsonParser parser,
                ValueDeserializer<?> reader,
                Object bean,
                String name) {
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
