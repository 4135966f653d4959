package dev.warren.internal.codec;

import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first value of one message that Jackson would change. Its deserializers report the values while they read,
 * so the message is parsed only once.
 */
public final class ValueCheck {
    private static final Set<Class<?>> INTEGERS = Set.of(
            byte.class,
            short.class,
            int.class,
            long.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            BigInteger.class,
            OptionalInt.class,
            OptionalLong.class);
    private static final Set<Class<?>> FLOATS =
            Set.of(float.class, Float.class, double.class, Double.class, OptionalDouble.class);
    private static final Set<Class<?>> OTHERS = Set.of(
            Object.class,
            Number.class,
            boolean.class,
            Duration.class,
            LocalDate.class,
            Instant.class,
            OffsetDateTime.class,
            ZonedDateTime.class);
    private static final Pattern AFTER_MIDNIGHT = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ][0:.]*[1-9]");

    /** As seconds, such a number is after the year 5000. With nine decimals, Jackson has written it as seconds. */
    private static final Pattern MILLISECONDS = Pattern.compile("(-?\\d{12,18})(\\.\\d{1,8})?");

    /** The numbers of decimal digits that a float and a double always keep. */
    private static final int FLOAT_DIGITS = 6;

    private static final int DOUBLE_DIGITS = 15;

    /**
     * A property that a value is read into.
     *
     * @param type for an array, that of its elements
     * @param name its name in the JSON, or an empty string if it is the whole message
     * @param field the name that its Java field probably has
     * @param isRequired whether it is a number that would be 0 if it were missing
     */
    public record Target(Class<?> type, Class<?> owner, String name, String field, boolean isRequired) {

        public static Target of(Class<?> type) {
            return new Target(type.isArray() ? type.componentType() : type, type, "", "", false);
        }

        /** @param member the field, setter or creator that gets the property */
        public static Target of(Class<?> type, String name, Member member) {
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
                    isNumber(type) && !EventClass.ignores(owner, name));
        }

        boolean isSameField(Target other) {
            return owner == other.owner && field.equals(other.field);
        }
    }

    private final MessageSource source;
    private List<Target> received = new ArrayList<>();
    private @Nullable String problem;

    ValueCheck(MessageSource source) {
        this.source = source;
    }

    /** A missing boolean is false, because publishers commonly omit flags that are not set. */
    public static boolean isNumber(Class<?> type) {
        return type.isPrimitive() && type != boolean.class && type != char.class;
    }

    /** Returns whether a deserializer must report its values. That of an application may convert them on purpose. */
    public static boolean covers(Class<?> type, Object deserializer) {
        String name = deserializer.getClass().getName();
        return (name.startsWith("com.fasterxml.jackson.") || name.startsWith("tools.jackson."))
                && (type.isArray()
                        ? isNumber(type.componentType()) && type != byte[].class
                        : INTEGERS.contains(type) || FLOATS.contains(type) || OTHERS.contains(type));
    }

    /** Reports a scalar, or null. Jackson reads an empty string like null, and a quoted number like a number. */
    public void value(Target target, boolean isNumber, String text) {
        Class<?> type = target.type();
        if (target.isRequired()) {
            received.add(target);
        }
        if (type.isPrimitive() && (text.isBlank() || text.equals("null"))) {
            fail(target, "is null, which its type %s cannot hold. Declare it as %s".formatted(type, boxed(type)));
        } else if (type == Duration.class) {
            if (isNumber && source.isSerde() && !isDecimal(text) && !text.equals("0")) {
                fail(target, """
                        has the nanoseconds of Micronaut Serde, which Jackson reads as seconds. Read it with Serde, or \
                        set warren.json=default in the publisher""");
            }
        } else if (!Temporal.class.isAssignableFrom(type)
                && (FLOATS.contains(type) || ((isNumber || type == Number.class) && isDecimal(text)))
                && losesDigits(type, text)) {
            fail(target, "would lose digits of its number. Declare it as BigDecimal");
        }
    }

    /** Reports what a scalar was read as, and returns it. The unit of a time depends on the mapper and the field. */
    public Object result(Target target, String text, Object read) {
        if (read instanceof Byte number && number < 0 && !text.contains("-")) {
            fail(target, "is above 127, and would become negative. Declare it as int");
        } else if (read instanceof LocalDate && AFTER_MIDNIGHT.matcher(text).find()) {
            fail(target, "would lose its time of day. Declare it as LocalDateTime, or as Instant if it ends with Z");
        } else if (read instanceof Temporal time && !(time instanceof LocalDate)) {
            var number = MILLISECONDS.matcher(text.strip());
            if (number.matches() && Instant.from(time).getEpochSecond() == Long.parseLong(number.group(1))) {
                fail(target, """
                        has milliseconds, which would be read as seconds. Declare it as long, or disable \
                        READ_DATE_TIMESTAMPS_AS_NANOSECONDS in Jackson, or set \
                        micronaut.serde.numeric-time-unit=MILLISECONDS""");
            }
        }
        return read;
    }

    private static boolean isDecimal(String number) {
        return number.indexOf('.') >= 0 || hasExponent(number);
    }

    private static boolean hasExponent(String number) {
        return number.indexOf('e') >= 0 || number.indexOf('E') >= 0;
    }

    /** Jackson converts a decimal to an integer through a double, and reads it as a double where no type is declared. */
    private static boolean losesDigits(Class<?> type, String number) {
        boolean isFloat = type == float.class || type == Float.class;
        boolean isInteger = INTEGERS.contains(type);
        if (!isInteger && !hasExponent(number) && number.length() <= (isFloat ? FLOAT_DIGITS : DOUBLE_DIGITS)) {
            return false;
        }
        BigDecimal sent;
        try {
            sent = new BigDecimal(number).stripTrailingZeros();
        } catch (NumberFormatException infinityOrNoNumber) {
            return false;
        }
        double read = isFloat ? sent.floatValue() : sent.doubleValue();
        if (Double.isInfinite(read) || read == 0) {
            return sent.signum() != 0;
        }
        BigDecimal error = new BigDecimal(read).subtract(sent).abs();
        return isInteger ? sent.scale() > 0 || error.signum() != 0 : error.compareTo(sent.ulp()) >= 0;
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
