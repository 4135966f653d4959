package dev.warren.edge.caching;

import static org.assertj.core.api.Assertions.assertThat;

import io.micronaut.http.HttpRequest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpectedVersionTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"\"7\"", "W/\"7\"", "\"7+cbor\"", "\"7-1799000000000-REFUNDED-staff+cbor\"", "\"6\", \"7\""})
    void every_form_of_an_etag_names_its_version(String header) {
        assertThat(mismatch(header, null, 7)).isEmpty();
        assertThat(mismatch(header, null, 8).orElseThrow()).startsWith("PRECONDITION_FAILED: order 1 has version 8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"77\"", "\"seven\"", "\"\"", "\"7777777777777777777777\""})
    void a_tag_that_names_no_such_version_is_stale(String header) {
        assertThat(mismatch(header, null, 7)).isPresent();
    }

    @Test
    void the_field_and_the_header_are_both_obeyed() {
        assertThat(mismatch("\"7\"", 6L, 7).orElseThrow()).startsWith("ORDER_CHANGED: order 1 has version 7, not 6");
        assertThat(mismatch("\"6\"", 7L, 7).orElseThrow()).startsWith("PRECONDITION_FAILED");
    }

    @Test
    void a_star_states_no_version() {
        assertThat(read("*", null)).isEqualTo(ExpectedVersion.NONE);
        assertThat(ExpectedVersion.NONE.isStated()).isFalse();
    }

    private static Optional<String> mismatch(String header, @Nullable Long field, long version) {
        return read(header, field).mismatch("ORDER_CHANGED", "order 1", version);
    }

    private static ExpectedVersion read(String header, @Nullable Long field) {
        return ExpectedVersion.of(HttpRequest.POST("/", "").header("If-Match", header), field);
    }
}
