package dev.warren.events;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.time.Instant;
import java.util.function.Function;
import org.joda.money.Money;

/**
 * A Jackson module for the money, ID and enum types of the shop's events. Money is written as
 * {@code {"amount":"12.50","currency":"EUR"}}, and the other types as strings. Reading an invalid value throws a
 * {@code JsonMappingException} whose original message states the rule and the actual value. The module can be
 * registered with any number of mappers, and they remain thread-safe.
 *
 * @since 0.1.0
 */
public final class ContractModule extends SimpleModule {

    private ContractModule(String name, boolean isForEvents) {
        super(name);
        addSerializer(Money.class, new MoneySerializer());
        addDeserializer(Money.class, new MoneyDeserializer(isForEvents));
        addText(UserId.class, UserId::parse);
        addText(OrderId.class, OrderId::parse);
        addText(PaymentId.class, PaymentId::parse);
        addText(NotificationId.class, NotificationId::parse);
        addText(TaxRate.class, TaxRate::parse);
        addText(ExactRate.class, ExactRate::parse);
        addEnum(OrderLine.Kind.class, isForEvents);
        addEnum(PaymentMethod.Kind.class, isForEvents);
        addEnum(CreditRefusal.class, isForEvents);
        addEnum(CancellationReason.class, isForEvents);
        addEnum(PaymentRefusal.class, isForEvents);
        addEnum(NotificationFailure.class, isForEvents);
        addEnum(Channel.class, isForEvents);
        addEnum(Template.class, isForEvents);
        addEnum(PaymentStep.Action.class, isForEvents);
        addEnum(PaymentStep.Outcome.class, isForEvents);
    }

    /**
     * Creates the module for events. An amount must have exactly as many decimals as its currency, so that it is
     * written back unchanged. An unknown enum value is read as {@code UNRECOGNIZED}, which cannot be written.
     */
    public static ContractModule forEvents() {
        var module = new ContractModule("warren-events", true);
        module.addText(Instant.class, Checks::time);
        return module;
    }

    /**
     * Creates the module for HTTP bodies. An amount may have fewer decimals than its currency, as in {@code "12.5"} or
     * {@code "12"}.
     */
    public static ContractModule forHttp() {
        return new ContractModule("warren-http", false);
    }

    private <T> void addText(Class<T> type, Function<String, T> parse) {
        addSerializer(type, ToStringSerializer.instance);
        addDeserializer(type, new TextDeserializer<>(type, parse));
    }

    private <E extends Enum<E>> void addEnum(Class<E> type, boolean isForEvents) {
        var values = EnumValues.of(type);
        addDeserializer(
                type, new TextDeserializer<>(type, isForEvents ? values::readTolerantly : values::readStrictly));
        if (isForEvents) {
            addSerializer(type, new EnumSerializer<>(values));
        } else {
            addSerializer(type, ToStringSerializer.instance);
        }
    }

    private static final class EnumSerializer<E extends Enum<E>> extends StdSerializer<E> {
        private final EnumValues<E> values;

        EnumSerializer(EnumValues<E> values) {
            super(values.type());
            this.values = values;
        }

        @Override
        public void serialize(E value, JsonGenerator json, SerializerProvider provider) throws IOException {
            json.writeString(values.write(value));
        }
    }

    /** Writes {@code {"amount":"12.50","currency":"EUR"}}; joda keeps the currency's decimals. */
    private static final class MoneySerializer extends StdSerializer<Money> {

        MoneySerializer() {
            super(Money.class);
        }

        @Override
        public void serialize(Money money, JsonGenerator json, SerializerProvider provider) throws IOException {
            json.writeStartObject(money, 2);
            json.writeStringField("amount", money.getAmount().toPlainString());
            json.writeStringField("currency", money.getCurrencyUnit().getCode());
            json.writeEndObject();
        }
    }

    /** Reads {@code {"amount":"12.50","currency":"EUR"}}; whether further properties are passed over is the mapper's choice. */
    private static final class MoneyDeserializer extends StdDeserializer<Money> {

        private final boolean exactDecimals;

        MoneyDeserializer(boolean exactDecimals) {
            super(Money.class);
            this.exactDecimals = exactDecimals;
        }

        @Override
        public Money deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            if (!parser.isExpectedStartObjectToken()) {
                throw JsonMappingException.from(
                        parser, "must be a JSON object with amount and currency but was " + found(parser));
            }
            String amount = null;
            String currency = null;
            for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
                parser.nextToken();
                switch (field) {
                    case "amount" -> amount = text(parser, field);
                    case "currency" -> currency = text(parser, field);
                    default -> context.handleUnknownProperty(parser, this, Money.class, field);
                }
            }
            try {
                String given = Checks.present("amount", amount);
                var unit = MoneyRules.currency(Checks.present("currency", currency));
                return MoneyRules.parse(given, unit, exactDecimals);
            } catch (InvalidFieldException invalid) {
                throw refused(parser, invalid.field(), invalid.reason());
            }
        }

        private static String text(JsonParser parser, String field) throws IOException {
            if (!parser.hasToken(JsonToken.VALUE_STRING)) {
                throw refused(parser, field, "is not a string: must be a JSON string but was " + found(parser));
            }
            return parser.getText();
        }

        private static JsonMappingException refused(JsonParser parser, String field, String reason) {
            JsonMappingException refused = JsonMappingException.from(parser, reason);
            refused.prependPath(Money.class, field);
            return refused;
        }
    }

    /** Reads a value from its text form and from nothing else: Jackson's own readers trim, and take numbers for enums. */
    private static final class TextDeserializer<T> extends StdScalarDeserializer<T> {

        private final Function<String, T> parse;

        TextDeserializer(Class<T> type, Function<String, T> parse) {
            super(type);
            this.parse = parse;
        }

        @Override
        public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            if (!parser.hasToken(JsonToken.VALUE_STRING)) {
                throw JsonMappingException.from(parser, "must be a JSON string but was " + found(parser));
            }
            try {
                return parse.apply(parser.getText());
            } catch (InvalidFieldException invalid) {
                throw JsonMappingException.from(parser, invalid.reason());
            }
        }
    }

    /** The kind of value at which the parser stands, in JSON's words. */
    static String found(JsonParser parser) {
        return switch (parser.currentToken()) {
            case START_OBJECT -> "an object";
            case START_ARRAY -> "an array";
            case VALUE_STRING -> "a string";
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> "a number";
            case VALUE_TRUE, VALUE_FALSE -> "a boolean";
            case VALUE_NULL -> "null";
            case null, default -> "no JSON value";
        };
    }
}
