package dev.warren.languages;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lombok.AllArgsConstructor;
import lombok.Data;
import lombok.EqualsAndHashCode;
import lombok.Getter;
import lombok.NoArgsConstructor;
import lombok.ToString;
import lombok.Value;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonNaming;

/** The Java counterpart of {@code Shapes.kt}. */
public final class JavaShapes {

    public record Usual(BigDecimal total, Duration pause, Optional<String> note, Map<Cabin, Integer> byCabin) {}

    public record Annotated(@JsonProperty("coupon") String code, boolean isPaid, @JsonFormat(pattern = "dd.MM.yyyy") LocalDate day) {}

    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    public record ForJackson3(String orderId, Cabin cabin) {}

    public record AroundKotlin(ParamRenamed line, List<Seat> seats) {}

    @Value
    public static class Immutable {
        boolean isPaid;
        String eTag;
    }

    @Data
    @NoArgsConstructor
    @AllArgsConstructor
    public static class Bean {
        boolean isPaid;
        String eTag;
    }

    @Getter
    @ToString
    @EqualsAndHashCode
    public static class RenamedInCreator {
        final String code;

        @JsonCreator
        RenamedInCreator(@JsonProperty("coupon") String code) {
            this.code = code;
        }
    }

    public static final List<Object> ALL = List.of(
            new Usual(new BigDecimal("1.50"), Duration.ofMillis(1500), Optional.of("n"), Map.of(Cabin.FIRST, 1)),
            new Annotated("TEN", true, LocalDate.of(2027, 3, 4)),
            new ForJackson3("A", Cabin.FIRST),
            new AroundKotlin(new ParamRenamed("A", "TEN"), ShapesKt.seats()),
            new Immutable(true, "e"),
            new Bean(true, "e"),
            new RenamedInCreator("TEN"));

    private JavaShapes() {}
}
