package dev.warren.internal.codec;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.CreatorProperty;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.JsonNodeDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.type.ArrayType;
import com.fasterxml.jackson.databind.type.ReferenceType;
import com.fasterxml.jackson.databind.util.AccessPattern;
import com.fasterxml.jackson.databind.util.NameTransformer;
import dev.warren.internal.codec.ValueCheck.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes the deserializers of Jackson 2 report to the {@link ValueCheck} in their context, if there is one. */
final class Jackson2Values extends BeanDeserializerModifier {

    static SimpleModule module() {
        // Jackson does not pass the deserializer of trees to a modifier.
        return new SimpleModule("warren-values")
                .setDeserializerModifier(new Jackson2Values())
                .addDeserializer(JsonNode.class, trees(JsonNode.class))
                .addDeserializer(ArrayNode.class, trees(ArrayNode.class))
                .addDeserializer(ObjectNode.class, trees(ObjectNode.class));
    }

    @SuppressWarnings("unchecked") // it returns what the standard deserializer returns
    private static <T extends JsonNode> JsonDeserializer<T> trees(Class<T> type) {
        JsonDeserializer<?> values = new Values(JsonNodeDeserializer.getDeserializer(type));
        return (JsonDeserializer<T>) values;
    }

    @Override
    public JsonDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription type, JsonDeserializer<?> standard) {
        if (standard instanceof BeanDeserializerBase && !type.isNonStaticInnerClass()) {
            return numberSetters(standard).isEmpty() ? standard : new Bean(standard);
        }
        return ValueCheck.covers(type.getBeanClass(), standard) ? new Values(standard) : standard;
    }

    @Override
    public JsonDeserializer<?> modifyEnumDeserializer(
            DeserializationConfig config, JavaType constants, BeanDescription type, JsonDeserializer<?> standard) {
        return ValueCheck.covers(constants.getRawClass(), standard) ? new Values(standard) : standard;
    }

    @Override
    public JsonDeserializer<?> modifyArrayDeserializer(
            DeserializationConfig config, ArrayType array, BeanDescription type, JsonDeserializer<?> standard) {
        return ValueCheck.covers(array.getRawClass(), standard) ? new Values(standard) : standard;
    }

    @Override
    public JsonDeserializer<?> modifyReferenceDeserializer(
            DeserializationConfig config, ReferenceType optional, BeanDescription type, JsonDeserializer<?> standard) {
        return ValueCheck.covers(optional.getRawClass(), standard) ? new Values(standard) : standard;
    }

    @Override
    public KeyDeserializer modifyKeyDeserializer(
            DeserializationConfig config, JavaType keys, KeyDeserializer standard) {
        if (!MapKeys.covers(keys.getRawClass(), standard)) {
            return standard;
        }
        return new KeyDeserializer() {
            @Override
            public @Nullable Object deserializeKey(String text, DeserializationContext context) throws IOException {
                Object key = standard.deserializeKey(text, context);
                return context.getAttribute(ValueCheck.class) instanceof ValueCheck check
                        ? check.keys().read(keys.getRawClass(), text, key)
                        : key;
            }
        };
    }

    private static List<SettableBeanProperty> numberSetters(JsonDeserializer<?> deserializer) {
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

        Values(JsonDeserializer<?> standard) {
            this(standard, Target.of(standard.handledType()));
        }

        private Values(JsonDeserializer<?> standard, Target target) {
            super(standard);
            this.target = target;
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
            return new Values(standard, target);
        }

        @Override
        public JsonDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property)
                throws JsonMappingException {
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
        public Object deserialize(JsonParser json, DeserializationContext context) throws IOException {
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
                public @Nullable JsonToken nextToken() throws IOException {
                    JsonToken token = super.nextToken();
                    if (token != null && token.isScalarValue()) {
                        check.value(target, scalar(this));
                    }
                    return token;
                }

                @Override
                public JsonParser.NumberTypeFP getNumberTypeFP() throws IOException {
                    return check.needsBigDecimal(target, scalar(this))
                            ? JsonParser.NumberTypeFP.BIG_DECIMAL
                            : super.getNumberTypeFP();
                }
            };
        }

        private static JsonScalar scalar(JsonParser json) throws IOException {
            JsonToken token = json.currentToken();
            return new JsonScalar(token.isNumeric(), token == JsonToken.VALUE_STRING, String.valueOf(json.getText()));
        }

        @Override
        public AccessPattern getNullAccessPattern() {
            return handledType().isPrimitive() ? AccessPattern.DYNAMIC : _delegatee.getNullAccessPattern();
        }

        @Override
        public Object getNullValue(DeserializationContext context) throws JsonMappingException {
            if (handledType().isPrimitive() && context.getAttribute(ValueCheck.class) instanceof ValueCheck check) {
                check.value(target, JsonScalar.NULL);
            }
            return _delegatee.getNullValue(context);
        }

        @Override
        public Object getAbsentValue(DeserializationContext context) throws JsonMappingException {
            if (context.getAttribute(ValueCheck.class) instanceof ValueCheck check) {
                check.missing(target);
            }
            return _delegatee.getAbsentValue(context);
        }
    }

    private static final class Bean extends DelegatingDeserializer {
        /** Known only after Jackson has resolved the properties. */
        private volatile @Nullable List<Target> numbers;

        Bean(JsonDeserializer<?> standard) {
            super(standard);
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
            return new Bean(standard);
        }

        @Override
        public JsonDeserializer<Object> unwrappingDeserializer(NameTransformer names) {
            return new Bean(_delegatee.unwrappingDeserializer(names));
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) throws IOException {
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
