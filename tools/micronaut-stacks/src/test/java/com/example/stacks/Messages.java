package com.example.stacks;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.warren.Event;
import io.micronaut.context.annotation.Requires;
import io.micronaut.core.annotation.NonNull;
import io.micronaut.core.type.Argument;
import io.micronaut.serde.Decoder;
import io.micronaut.serde.Encoder;
import io.micronaut.serde.Serde;
import io.micronaut.serde.annotation.Serdeable;
import io.micronaut.serde.config.naming.KebabCaseStrategy;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Event classes whose JSON depends on the mapper. */
final class Messages {
    private Messages() {}

    @Serdeable
    @Event("stack.booked.v1")
    record Booked(
            String bookingId,
            Duration stay,
            @NonNull List<String> extras,
            OffsetDateTime bookedAt,
            BigDecimal price,
            Map<String, Long> counts,
            Optional<String> remark) {

        static Booked sample(Random random) {
            return new Booked(
                    "Zoë " + random.nextLong(),
                    Duration.ofMillis(1 + random.nextInt(1_000_000)),
                    random.nextBoolean() ? List.of() : List.of("wash"),
                    OffsetDateTime.parse("2027-01-01T08:00Z").withOffsetSameInstant(ZoneOffset.ofHours(random.nextInt(-9, 9))),
                    BigDecimal.valueOf(random.nextLong(), 2),
                    random.nextBoolean() ? Map.of() : Map.of("nightCount", random.nextLong()),
                    Optional.of("late").filter(it -> random.nextBoolean()));
        }
    }

    @Serdeable(naming = KebabCaseStrategy.class)
    @Event("stack.priced.v1")
    record Priced(String orderNumber, @JsonProperty("sum") Money total) {}

    @Serdeable
    record Money(long cents) {}

    /** Writes an amount as a decimal number. */
    @Singleton
    @Requires(property = "stack", value = "serde-jpa")
    static class MoneySerde implements Serde<Money> {
        @Override
        public Money deserialize(Decoder decoder, DecoderContext context, Argument<? super Money> type) throws IOException {
            return new Money(decoder.decodeBigDecimal().movePointRight(2).longValueExact());
        }

        @Override
        public void serialize(Encoder encoder, EncoderContext context, Argument<? extends Money> type, Money value)
                throws IOException {
            encoder.encodeBigDecimal(BigDecimal.valueOf(value.cents(), 2));
        }
    }

    @Serdeable
    @Event("stack.tasked.v1")
    record Task(Rule rule) {}
}
