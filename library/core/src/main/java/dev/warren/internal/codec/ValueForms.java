package dev.warren.internal.codec;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.warren.internal.codec.ValueCheck.Target;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The JSON forms that a type accepts: those with one meaning, those that the application has declared, and those that
 * the mapper itself writes.
 *
 * <p>Jackson's coercion settings cannot express this, because they ignore annotations. With
 * {@code FAIL_ON_NUMBERS_FOR_ENUMS}, an enum with {@code @JsonFormat(shape = NUMBER)} could not be read, and without
 * leniency, neither could a date with the pattern {@code dd.MM.yyyy}.
 *
 * @param isSerde whether Micronaut Serde has written the message or reads it. Its units differ from Jackson's
 * @param isProtobuf see {@link MessageSource#isProtobuf}
 */
record ValueForms(JsonMapping mapper, boolean isSerde, boolean isProtobuf) {
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");
    private static final Pattern AFTER_MIDNIGHT = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ][0:.]*[1-9]");
    private static final Pattern MILLISECONDS_WITH_OFFSET = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d(?::\\d\\d)?)(?:\\.\\d{1,3}0*)?(?:Z|[+-]\\d\\d(?::?\\d\\d)?)");
    private static final int UUID_LENGTH = 36;

    /** Jackson writes seconds with exactly this many decimals. */
    private static final int NANOSECOND_DIGITS = 9;

    /** As milliseconds, these are the years from 1973 to beyond 9999. As seconds, they are after the year 5000. */
    private static final BigDecimal FIRST_MILLISECOND = new BigDecimal("1e11");

    private static final BigDecimal LAST_MILLISECOND = new BigDecimal("3e14");

    boolean allows(Target target, JsonScalar value) {
        JsonFormat.Value format = target.format();
        return hasOneMeaning(target, value)
                || format.isLenient()
                || ((format.hasPattern() || format.getShape() == JsonFormat.Shape.BINARY) && value.hasContent())
                || (value.text().isBlank() ? readsEmptyAsNull() : isWritten(target.type(), value));
    }

    private boolean hasOneMeaning(Target target, JsonScalar value) {
        String text = value.text();
        boolean expectsNumber = target.format().getShape().isNumeric();
        return switch (ValueKind.of(target.type())) {
            case UNTYPED -> true;
            case INTEGER -> isNumber(value) && !(value.isString() && value.isDecimal());
            case DECIMAL -> isNumber(value);
            case FLOAT -> value.isNumeric() || NOT_FINITE.contains(text);
            case BOOLEAN -> isBoolean(text) || (expectsNumber && (text.equals("0") || text.equals("1")));
            case CHARACTER -> value.isString() && text.length() == 1;
            case UUID -> value.isString() && text.strip().length() == UUID_LENGTH;
            case ENUM -> expectsNumber || !isPosition(target.type(), value);
            case INSTANT -> value.isNumeric() ? hasUnitOfInstant(target, value) : value.hasContent();
            case DURATION -> value.isNumeric() ? hasUnitOfDuration(target, value) : value.hasContent();
            case DATE -> value.isNumeric() ? hasUnitOfDate(target, value) : isMillisecondsWithOffset(text);
            case LOCAL_DATE ->
                value.isNumber()
                        ? expectsNumber && !isSerde
                        : isText(value) && !AFTER_MIDNIGHT.matcher(text).find();
            case LOCAL_DATE_TIME -> isText(value) && !hasOffset(text);
            case LOCAL_TIME -> isText(value) && text.indexOf('T') < 0;
            case OTHER_TIME, NAME -> isText(value);
        };
    }

    /** Returns what is wrong with a form that is not allowed, and the remedy. It does not quote the value. */
    String refusal(Target target, JsonScalar value) {
        if (value.text().isBlank()) {
            return "is an empty string. Send null, or add @JsonFormat(lenient = TRUE) to read it as null";
        }
        ValueKind kind = ValueKind.of(target.type());
        if (isSerde && value.isNumeric() && kind == ValueKind.DURATION) {
            return """
                    is a number, which means nanoseconds to Micronaut Serde and seconds to Jackson. Use the same \
                    mapper on both sides, with warren.json, or declare it as BigDecimal""";
        }
        if (isSerde && value.isNumeric() && (kind == ValueKind.INSTANT || kind == ValueKind.DATE)) {
            return "is a number in an unknown unit. Declare it as BigDecimal";
        }
        String other = "has a form that its type %s does not write. Send that type's own form, or declare it as String"
                .formatted(target.type().getSimpleName());
        if (!value.isNumeric()) {
            return switch (kind) {
                case DATE -> """
                        is no valid time in milliseconds with an offset. Declare it as Instant, LocalDateTime or \
                        LocalDate, or add @JsonFormat with its pattern and timezone""";
                case LOCAL_DATE ->
                    "would lose its time of day. Declare it as LocalDateTime, or as Instant if it ends with Z";
                case LOCAL_DATE_TIME -> "would lose its time zone. Declare it as Instant or OffsetDateTime";
                case LOCAL_TIME -> "would lose its date. Declare it as LocalDateTime";
                default -> other;
            };
        }
        return switch (kind) {
            case BOOLEAN -> "is a number. Declare it as int, or add @JsonFormat(shape = NUMBER) if 1 means true";
            case ENUM -> """
                    is a number, which would be read as the position of a constant. Give the enum a @JsonValue with \
                    the publisher's codes, or add @JsonFormat(shape = NUMBER) if it is the position""";
            case INSTANT -> """
                    is a number in an unknown unit. For seconds, add @JsonFormat(shape = NUMBER). For milliseconds, \
                    add @JsonFormat(shape = NUMBER, without = READ_DATE_TIMESTAMPS_AS_NANOSECONDS)""";
            case DURATION -> """
                    is a number in an unknown unit. Name the unit, as in @JsonFormat(pattern = "SECONDS"), or declare \
                    it as BigDecimal""";
            case DATE ->
                "is a number in an unknown unit. Declare it as long, or add @JsonFormat(shape = NUMBER) for milliseconds";
            case LOCAL_DATE ->
                "is a number in an unknown unit. Declare it as long, or add @JsonFormat(shape = NUMBER_INT) for days since 1970";
            default -> other;
        };
    }

    private boolean isNumber(JsonScalar value) {
        return value.isNumeric()
                && (!isSerde || value.text().equals(value.text().strip()));
    }

    private static boolean hasOffset(String time) {
        int start = time.indexOf('T');
        return start >= 0
                && (time.indexOf('Z', start) >= 0 || time.indexOf('+', start) >= 0 || time.indexOf('-', start) >= 0);
    }

    /** Serde reads every other spelling as false. */
    private boolean isBoolean(String text) {
        return isSerde
                ? text.equals("true") || text.equals("false")
                : text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false");
    }

    /** Serde reads a quoted number as a time since 1970. */
    private boolean isText(JsonScalar value) {
        return value.hasContent() && !(isSerde && value.isNumeric());
    }

    /** A number may also be the name or the {@code @JsonValue} of a constant. */
    private boolean isPosition(Class<?> type, JsonScalar value) {
        if (!value.isNumeric() || !(read(value.json(), type) instanceof Enum<?> constant)) {
            return false;
        }
        return value.number().compareTo(BigDecimal.valueOf(constant.ordinal())) == 0;
    }

    private boolean isWrittenAsSeconds(JsonScalar value) {
        BigDecimal number = value.number();
        return number.scale() == NANOSECOND_DIGITS
                || (isProtobuf && value.isDecimal() && number.abs().compareTo(FIRST_MILLISECOND) < 0);
    }

    private boolean hasUnitOfInstant(Target target, JsonScalar value) {
        BigDecimal number = value.number();
        if (number.signum() == 0) {
            return true;
        }
        if (isWrittenAsSeconds(value)) {
            return !(isSerde && readsMilliseconds(target.type()));
        }
        if (isSerde) {
            return looksLikeMilliseconds(value) && readsMilliseconds(target.type());
        }
        Boolean isSeconds = declaresSeconds(target);
        if (isSeconds == null ? readsMilliseconds(target.type()) : !isSeconds) {
            return !value.isDecimal();
        }
        // With the shape NUMBER_INT, Jackson writes milliseconds but still reads seconds.
        return (isSeconds != null || target.format().getShape().isNumeric())
                && number.abs().compareTo(FIRST_MILLISECOND) < 0;
    }

    private boolean hasUnitOfDuration(Target target, JsonScalar value) {
        BigDecimal number = value.number();
        if (number.signum() == 0 || isSerde) {
            return number.signum() == 0;
        }
        // Jackson reads a decimal as seconds, whatever unit is declared.
        return value.isDecimal()
                ? isWrittenAsSeconds(value) || "SECONDS".equals(target.format().getPattern())
                : target.format().hasPattern() || declaresSeconds(target) != null || readsMilliseconds(Duration.class);
    }

    /** Milliseconds are what Jackson 2 writes by default, but other publishers send seconds. */
    private boolean hasUnitOfDate(Target target, JsonScalar value) {
        boolean isDeclared = target.format().getShape().isNumeric() && !value.isDecimal();
        return value.number().signum() == 0
                || ((isDeclared || looksLikeMilliseconds(value)) && (!isSerde || readsMilliseconds(target.type())));
    }

    private static @Nullable Boolean declaresSeconds(Target target) {
        return target.format().getFeature(JsonFormat.Feature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS);
    }

    private static boolean looksLikeMilliseconds(JsonScalar value) {
        BigDecimal size = value.number().abs();
        return !value.isDecimal() && size.compareTo(FIRST_MILLISECOND) >= 0 && size.compareTo(LAST_MILLISECOND) < 0;
    }

    /** Jackson would read a time without an offset as UTC, and February 30 as a day in March. */
    private static boolean isMillisecondsWithOffset(String text) {
        var time = MILLISECONDS_WITH_OFFSET.matcher(text);
        if (!time.matches()) {
            return text.endsWith(" GMT");
        }
        try {
            var unused = LocalDateTime.parse(time.group(1));
            return true;
        } catch (DateTimeParseException noSuchDay) {
            return false;
        }
    }

    private boolean readsMilliseconds(Class<?> type) {
        return switch (read("1", type)) {
            case Date date -> date.getTime() == 1;
            case Calendar calendar -> calendar.getTimeInMillis() == 1;
            case Duration duration -> duration.equals(Duration.ofMillis(1));
            case Temporal time -> Instant.from(time).equals(Instant.ofEpochMilli(1));
            case null, default -> false;
        };
    }

    boolean readsBigDecimals() {
        return read("0.1", Object.class) instanceof BigDecimal;
    }

    /** Only a mapper with {@code ACCEPT_EMPTY_STRING_AS_NULL_OBJECT} does this for a map. */
    private boolean readsEmptyAsNull() {
        try {
            return mapper.fromJson("\"\"", Map.class) == null;
        } catch (IOException | RuntimeException refused) {
            return false;
        }
    }

    /** Returns whether the mapper writes exactly this value for what it reads from it. */
    private boolean isWritten(Class<?> type, JsonScalar value) {
        Object read = read(value.json(), type);
        try {
            return read != null
                    && !value.text().equals("null")
                    && List.of(value.text(), '"' + value.text() + '"').contains(mapper.toJson(read));
        } catch (IOException | RuntimeException unwritable) {
            return false;
        }
    }

    private @Nullable Object read(String json, Class<?> type) {
        try {
            return mapper.fromJson(json, type);
        } catch (IOException | RuntimeException unreadable) {
            return null;
        }
    }
}
