package com.example.stacks;

import io.micronaut.serde.annotation.Serdeable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.List;
import java.util.UUID;

/** Has a field of each supported type. Serde reads only a class that was compiled with its processor. */
@Serdeable
public record Values(
        int count,
        long total,
        double rate,
        boolean paid,
        Byte level,
        Short floor,
        Integer seats,
        Long serial,
        Float weight,
        Boolean gift,
        Character grade,
        BigInteger stock,
        BigDecimal price,
        String note,
        UUID id,
        Priority priority,
        Instant instant,
        OffsetDateTime offset,
        ZonedDateTime zoned,
        Date date,
        LocalDate day,
        LocalDateTime local,
        LocalTime time,
        Year year,
        Duration pause,
        List<Integer> sizes,
        Object any) {

    @Serdeable
    public enum Priority {
        LOW,
        HIGH
    }
}
