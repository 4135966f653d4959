package dev.warren.internal.codec;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonFormat;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first value of one message that has none of the {@link ValueForms} of its type, does not fit into it, or is
 * missing. Jackson's deserializers report the values while they read.
 */
public final class ValueCheck {

    /**
     * A property that a value is read into.
     *
     * @param type for an array, that of its elements
     * @param name its name in the JSON, or an empty string if it is the whole message
     * @param field the name that its Java field probably has
     * @param isRequired whether it is a number that would be 0 if it were missing
     * @param format what its annotation and the mapper's settings declare
     */
    public record Target(
            Class<?> type, Class<?> owner, String name, String field, boolean isRequired, JsonFormat.Value format) {

        public static Target of(Class<?> type) {
            Class<?> element = type.isArray() ? type.componentType() : type;
            return new Target(element, type, "", "", false, JsonFormat.Value.empty());
        }

        /** @param member the field, setter or creator that gets the property */
        public static Target of(Class<?> type, String name, Member member, JsonFormat.Value format) {
            Class<?> owner = member.getDeclaringClass();
            return new Target(
                    of(type).type(),
                    owner,
                    name,
                    EventClass.fields(owner)
                            .map(Field::getName)
                            .filter(it -> EventClass.isAccessor(member, it))
                            .findFirst()
                            .orElse(name),
                    isNumber(type) && !EventClass.ignores(owner, name),
                    format);
        }

        boolean isSameField(Target other) {
            return owner == other.owner && field.equals(other.field);
        }
    }

    private final MessageSource source;
    private final ValueForms forms;
    private final MapKeys keys;
    private final boolean isResultUsed;
    private List<Target> received = new ArrayList<>();
    private @Nullable String problem;

    /** @param isResultUsed false if a framework has read the message, and this reading only checks it */
    ValueCheck(MessageSource source, JsonMapping mapper, boolean isResultUsed) {
        this.source = source;
        this.forms = new ValueForms(mapper, source.isSerde(), source.isProtobuf());
        this.keys = new MapKeys(forms);
        this.isResultUsed = isResultUsed;
    }

    public MapKeys keys() {
        return keys;
    }

    /** A missing boolean is false, because publishers commonly omit flags that are not set. */
    public static boolean isNumber(Class<?> type) {
        return type.isPrimitive() && type != boolean.class && type != char.class;
    }

    /** Returns whether a deserializer must report its values. That of an application may convert them on purpose. */
    public static boolean covers(Class<?> type, Object deserializer) {
        if (!isOfJackson(deserializer)) {
            return false;
        }
        if (type.isArray()) {
            return type.componentType().isPrimitive() && type != byte[].class && type != char[].class;
        }
        // An enum with a @JsonCreator has another deserializer.
        return type.isEnum()
                ? deserializer.getClass().getName().endsWith(".EnumDeserializer")
                : type == Object.class || ValueKind.of(type) != ValueKind.UNTYPED;
    }

    static boolean isOfJackson(Object deserializer) {
        String name = deserializer.getClass().getName();
        return name.startsWith("com.fasterxml.jackson.") || name.startsWith("tools.jackson.");
    }

    /** Returns whether an array holds the parts of one value, which are not reported. Serde has no such form. */
    public boolean hasArrayForm(Target target) {
        return ValueKind.of(target.type()).hasArrayForm() && !source.isSerde();
    }

    /** Reports a value before it is read. */
    public void value(Target target, JsonScalar value) {
        Class<?> type = target.type();
        if (target.isRequired()) {
            received.add(target);
        }
        boolean isNull = value.equals(JsonScalar.NULL);
        if (type.isPrimitive() && (isNull || (value.text().isBlank() && type != char.class))) {
            fail(target, "is null, which its type %s cannot hold. Declare it as %s".formatted(type, boxed(type)));
        } else if (!isNull && !forms.allows(target, value)) {
            fail(target, forms.refusal(target, value));
        } else if (losesDigits(type, value)) {
            fail(target, "would lose digits of its number. Declare it as BigDecimal");
        } else if (overflowsByte(type, value)) {
            fail(target, "is above 127, and would become negative. Declare it as int");
        } else if (!isResultUsed
                && isUntypedDecimal(type, value)
                && value.losesDigits(/* isFloat= */ false)
                && !forms.readsBigDecimals()) {
            fail(target, """
                    would lose digits of its number in the application's mapper. Declare it as BigDecimal, or set \
                    warren.json=default to read with Warren's mapper""");
        }
    }

    static boolean overflowsByte(Class<?> type, JsonScalar value) {
        return (type == byte.class || type == Byte.class)
                && value.isNumeric()
                && value.number().doubleValue() > Byte.MAX_VALUE;
    }

    private static boolean losesDigits(Class<?> type, JsonScalar value) {
        ValueKind kind = ValueKind.of(type);
        return kind == ValueKind.INTEGER
                ? value.losesDigitsAsInteger()
                : kind == ValueKind.FLOAT && value.losesDigits(type == float.class || type == Float.class);
    }

    /** Jackson reads such a number as a double. */
    private static boolean isUntypedDecimal(Class<?> type, JsonScalar value) {
        return (type == Number.class || (value.isNumber() && ValueKind.of(type) == ValueKind.UNTYPED))
                && value.isDecimal();
    }

    /**
     * Returns whether a number without a declared type must be read as a {@link BigDecimal}. It must if a double would
     * lose digits, or if Warren has published it in a form that only a {@code BigDecimal} has, such as 19.90. A tree is
     * left out of the latter, because it would strip the zeros again.
     */
    public boolean needsBigDecimal(Target target, JsonScalar value) {
        return isResultUsed
                && isUntypedDecimal(target.type(), value)
                && (value.losesDigits(/* isFloat= */ false)
                        || (source.sendsZeros()
                                && target.type().isAssignableFrom(BigDecimal.class)
                                && !value.isWrittenAsDouble()));
    }

    /**
     * Returns what a value was read as. Jackson 2 writes the name of a constant and Jackson 3 its {@code toString()}, so
     * neither may be taken for an unknown constant and read as the {@code @JsonEnumDefaultValue}.
     */
    public static Object result(JsonScalar value, Object read) {
        if (read instanceof Enum<?> constant && !constant.name().equals(value.text())) {
            for (Enum<?> other : constant.getDeclaringClass().getEnumConstants()) {
                boolean isNamed =
                        other.name().equals(value.text()) || value.text().equals(other.toString());
                if (isNamed && other != constant && isDefault(constant)) {
                    return other;
                }
            }
        }
        return read;
    }

    private static boolean isDefault(Enum<?> constant) {
        return Stream.of(constant.getDeclaringClass().getFields())
                .anyMatch(it ->
                        it.getName().equals(constant.name()) && it.isAnnotationPresent(JsonEnumDefaultValue.class));
    }

    /** Reports a parameter of a constructor for which the message has no field. */
    public void missing(Target target) {
        if (target.isRequired() && source.sendsZeros()) {
            fail(target, """
                    is missing, and would be read as 0. If the publisher has another name for it, add @JsonAlias with \
                    that name. To add a field to an event that is already in use, declare it as %s, which is null in \
                    older events, or add @JsonSetter(nulls = Nulls.AS_EMPTY) to read 0""".formatted(boxed(target.type())));
        }
    }

    /** Starts an object that is filled through fields, setters or a builder, for which Jackson reports nothing missing. */
    public List<Target> enter() {
        List<Target> outer = received;
        received = new ArrayList<>();
        return outer;
    }

    /** @param outer the result of {@link #enter} */
    public void leave(List<Target> outer, @Nullable Object bean, List<Target> properties) {
        for (Target target : properties) {
            if (bean != null && received.stream().noneMatch(target::isSameField) && isZero(bean, target)) {
                missing(target);
            }
        }
        received = outer;
    }

    /** A field to which the class gives another value is optional. */
    private static boolean isZero(Object bean, Target target) {
        return EventClass.fields(bean.getClass())
                .filter(it -> it.getName().equals(target.field()))
                .anyMatch(it -> EventClass.valueOf(it, bean) instanceof Number number && number.doubleValue() == 0);
    }

    private static String boxed(Class<?> primitive) {
        return MethodType.methodType(primitive).wrap().returnType().getSimpleName();
    }

    private void fail(Target target, String what) {
        if (problem == null) {
            problem = target.name().isEmpty()
                    ? "a value " + what
                    : "the field \"%s\" of %s %s"
                            .formatted(target.name(), target.owner().getSimpleName(), what);
        }
    }

    void requireUnchanged() {
        if (problem != null) {
            throw new ChangedValueException(problem);
        }
    }
}
