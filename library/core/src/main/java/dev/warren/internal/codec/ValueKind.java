package dev.warren.internal.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** The groups of Java types that accept the same {@link ValueForms}. */
enum ValueKind {
    INTEGER(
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
            OptionalLong.class,
            Year.class),
    FLOAT(float.class, Float.class, double.class, Double.class, OptionalDouble.class),
    DECIMAL(BigDecimal.class, Number.class),
    BOOLEAN(boolean.class, Boolean.class),
    CHARACTER(char.class, Character.class),
    UUID(java.util.UUID.class),
    ENUM,
    INSTANT(Instant.class, OffsetDateTime.class, ZonedDateTime.class),
    DURATION(Duration.class),
    DATE(Date.class, Timestamp.class, Calendar.class),
    LOCAL_DATE(LocalDate.class),
    LOCAL_DATE_TIME(LocalDateTime.class),
    LOCAL_TIME(LocalTime.class),
    OTHER_TIME(OffsetTime.class, YearMonth.class, MonthDay.class),
    NAME(Period.class, ZoneId.class, ZoneOffset.class, Currency.class),
    /** Any JSON value is kept as it is, as by {@code Object} and {@code JsonNode}. */
    UNTYPED;

    private static final Map<Class<?>, ValueKind> BY_TYPE = new HashMap<>();

    static {
        for (ValueKind kind : values()) {
            kind.types.forEach(type -> BY_TYPE.put(type, kind));
        }
    }

    private final List<Class<?>> types;

    ValueKind(Class<?>... types) {
        this.types = List.of(types);
    }

    static ValueKind of(Class<?> type) {
        return type.isEnum() ? ENUM : BY_TYPE.getOrDefault(type, UNTYPED);
    }

    /** Returns whether Jackson can write the type as an array of its parts, such as {@code [2027,3,4]}. */
    boolean hasArrayForm() {
        return this == LOCAL_DATE || this == LOCAL_DATE_TIME || this == LOCAL_TIME || this == OTHER_TIME;
    }
}
