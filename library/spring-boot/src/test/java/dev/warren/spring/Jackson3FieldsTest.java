package dev.warren.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.codec.WireFields;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

class Jackson3FieldsTest {

    @JsonNaming(SnakeCaseStrategy.class)
    record Line(String itemName) {}

    record Paid(String orderId, List<Line> lines) {}

    @Test
    void the_recorded_fields_have_the_names_that_jackson_3_writes() {
        var expected = List.of("lines", "lines.item_name", "orderId");

        assertThat(WireFields.of(new BothJacksonsCodec(true), Paid.class, false))
                .hasValue(expected);
        assertThat(WireFields.of(Jackson3Codec.byDefault(), Paid.class, false)).hasValue(expected);
    }
}
