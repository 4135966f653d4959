package dev.warren.spring;

import dev.warren.internal.codec.JsonScalar;
import dev.warren.internal.codec.MapKeys;
import dev.warren.internal.codec.ValueCheck;
import dev.warren.internal.codec.ValueCheck.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.CreatorProperty;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.jackson.JsonNodeDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalDoubleDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalIntDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalLongDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.type.ArrayType;
import tools.jackson.databind.util.AccessPattern;

/** Makes the deserializers of Jackson 3 report to the {@link ValueCheck} in their context, if there is one. */
final class Jackson3Values extends ValueDeserializerModifier {

    static SimpleModule module() {
        // Jackson does not pass these deserializers to a modifier.
        return new SimpleModule("warren-values")
                .setDeserializerModifier(new Jackson3Values())
                .addDeserializer(JsonNode.class, reporting(JsonNodeDeserializer.getDeserializer(JsonNode.class)))
                .addDeserializer(ArrayNode.class, reporting(JsonNodeDeserializer.getDeserializer(ArrayNode.class)))
                .addDeserializer(ObjectNode.class, reporting(JsonNodeDeserializer.getDeserializer(ObjectNode.class)))
                .addDeserializer(OptionalInt.class, reporting(new OptionalIntDeserializer()))
                .addDeserializer(OptionalLong.class, reporting(new OptionalLongDeserializer()))
                .addDeserializer(OptionalDouble.class, reporting(new OptionalDoubleDeserializer()));
    }

    @SuppressWarnings("unchecked") // it returns what the standard deserializer returns
    private static <T> ValueDeserializer<T> reporting(ValueDeserializer<?> standard) {
        return (ValueDeserializer<T>) new Values(standard);
    }

    @Override
    public ValueDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription.Supplier type, ValueDeserializer<?> standard) {
        if (standard instanceof BeanDeserializerBase && !type.get().isNonStaticInnerClass()) {
            return numberSetters(standard).isEmpty() ? standard : new Bean(standard);
        }
        return ValueCheck.covers(type.getBeanClass(), standard) ? new Values(standard) : standard;
    }

    @Override
    public ValueDeserializer<?> modifyEnumDeserializer(
            DeserializationConfig config,
            JavaType constants,
            BeanDescription.Supplier type,
            ValueDeserializer<?> standard) {
        return ValueCheck.covers(constants.getRawClass(), standard) ? new Values(standard) : standard;
    }

    @Override
    public ValueDeserializer<?> modifyArrayDeserializer(
            DeserializationConfig config,
            ArrayType array,
            BeanDescription.Supplier type,
            ValueDeserializer<?> standard) {
        return ValueCheck.covers(array.getRawClass(), standard) ? new Values(standard) : standard;
    }

    @Override
    public KeyDeserializer modifyKeyDeserializer(
            DeserializationConfig config, JavaType keys, KeyDeserializer standard) {
        if (!MapKeys.covers(keys.getRawClass(), standard)) {
            return standard;
        }
        return new KeyDeserializer() {
            @Override
            public @Nullable Object deserializeKey(String text, DeserializationContext context) {
                Object key = standard.deserializeKey(text, context);
                return context.getAttribute(ValueCheck.class) instanceof ValueCheck check
                        ? check.keys().read(keys.getRawClass(), text, key)
                        : key;
            }
        };
    }

    private static List<SettableBeanProperty> numberSetters(ValueDeserializer<?> deserializer) {
        var properties = new ArrayList<SettableBeanProperty>();
        if (deserializer instanceof BeanDeserializerBase bean) {
            bean.properties().forEachRemaining(properties::add);
        }
        properties.removeIf(it -> it instanceof CreatorProperty
                || !ValueCheck.isNumber(it.getType().getRawClass()));
        return properties;
    }

    private static final class Values extends DelegatingDeserializer {
        private final Target target;

        Values(ValueDeserializer<?> standard) {
            this(standard, Target.of(standard.handledType()));
        }

        private Values(ValueDeserializer<?> standard, Target target) {
            super(standard);
            this.target = target;
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
            return new Values(standard, target);
        }

        @Override
        public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
            var values = (Values) super.createContextual(context, property);
            return property == null || property.getMember() == null
                    ? values
                    : new Values(
                            values._delegatee,
                            Target.of(
                                    handledType(),
                                    property.getName(),
                                    property.getMember().getMember(),
                                    property.findPropertyFormat(context.getConfig(), handledType())));
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) {
            if (!(context.getAttribute(ValueCheck.class) instanceof ValueCheck check) || json.currentToken() == null) {
                return super.deserialize(json, context);
            }
            if (json.currentToken().isScalarValue()) {
                JsonScalar value = scalar(json);
                check.value(target, value);
                if (!JsonNode.class.isAssignableFrom(target.type())) {
                    return check.needsBigDecimal(target, value)
                            ? value.number()
                            : ValueCheck.result(value, super.deserialize(json, context));
                }
            }
            return super.deserialize(check.hasArrayForm(target) ? json : reportingTo(check, json), context);
        }

        private JsonParser reportingTo(ValueCheck check, JsonParser json) {
            return new JsonParserDelegate(json) {
                @Override
                public @Nullable JsonToken nextToken() {
                    JsonToken token = super.nextToken();
                    if (token != null && token.isScalarValue()) {
                        check.value(target, scalar(this));
                    }
                    return token;
                }

                @Override
                public JsonParser.NumberTypeFP getNumberTypeFP() {
                    return check.needsBigDecimal(target, scalar(this))
                            ? JsonParser.NumberTypeFP.BIG_DECIMAL
                            : super.getNumberTypeFP();
                }
            };
        }

        private static JsonScalar scalar(JsonParser json) {
            JsonToken token = json.currentToken();
            return new JsonScalar(token.isNumeric(), token == JsonToken.VALUE_STRING, String.valueOf(json.getString()));
        }

        @Override
        public AccessPattern getNullAccessPattern() {
            return handledType().isPrimitive() ? AccessPattern.DYNAMIC : _delegatee.getNullAccessPattern();
        }

        @Override
        public Object getNullValue(DeserializationContext context) {
            if (handledType().isPrimitive() && context.getAttribute(ValueCheck.class) instanceof ValueCheck check) {
                check.value(target, JsonScalar.NULL);
            }
            return _delegatee.getNullValue(context);
        }

        @Override
        public Object getAbsentValue(DeserializationContext context) {
            if (context.getAttribute(ValueCheck.class) instanceof ValueCheck check) {
                check.missing(target);
            }
            return _delegatee.getAbsentValue(context);
        }
    }

    private static final class Bean extends DelegatingDeserializer {
        /** Known only after Jackson has resolved the properties. */
        private volatile @Nullable List<Target> numbers;

        Bean(ValueDeserializer<?> standard) {
            super(standard);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
            return new Bean(standard);
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) {
            // A scalar is an object id, or the argument of a creator.
            if (!(context.getAttribute(ValueCheck.class) instanceof ValueCheck check)
                    || json.currentToken() == null
                    || json.currentToken().isScalarValue()) {
                return super.deserialize(json, context);
            }
            List<Target> known = numbers;
            if (known == null) {
                // With @JsonSetter(nulls = …), a property has another provider.
                known = numberSetters(_delegatee).stream()
                        .map(SettableBeanProperty::getNullValueProvider)
                        .filter(Values.class::isInstance)
                        .map(it -> ((Values) it).target)
                        .toList();
                numbers = known;
            }
            List<Target> outer = check.enter();
            Object bean = super.deserialize(json, context);
            check.leave(outer, bean, known);
            return bean;
        }
    }
}
