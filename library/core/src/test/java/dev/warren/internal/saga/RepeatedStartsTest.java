package dev.warren.internal.saga;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RepeatedStartsTest {

    @ParameterizedTest
    @ValueSource(strings = {"request", "requestId", "X-REQUEST-ID", "trace_id", "X-B3-SpanId", "correlation-id"})
    void the_id_of_a_request_or_trace_may_differ(String header) {
        assertThat(RepeatedStarts.refusal("order", true, Map.of(header, "1"), Map.of(header, "2")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tenant", "X-Org-Id", "request-tenant"})
    void any_other_header_that_differs_or_is_missing_is_named_without_its_value(String header) {
        assertThat(RepeatedStarts.refusal("order", true, Map.of(header, "north"), Map.of(header, "south"))
                        .orElseThrow())
                .contains("the header " + header)
                .doesNotContain("north", "south");
        assertThat(RepeatedStarts.refusal("order", true, Map.of(header, "north"), Map.of()))
                .isPresent();
    }
}
