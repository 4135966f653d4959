package dev.warren.edge.caching;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.edge.problem.ProblemException;
import io.micronaut.http.HttpRequest;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** RFC 9110, 8.8.3 and 13.1. */
class EntityTagsTest {

    private static Set<String> of(String... values) {
        var request = HttpRequest.GET("/");
        for (String value : values) {
            request.header("If-Match", value);
        }
        return EntityTags.of(request, "If-Match");
    }

    @Test
    void without_the_header_there_is_no_condition() {
        assertThat(EntityTags.of(HttpRequest.GET("/"), "If-Match")).isEmpty();
    }

    @Test
    void a_star_is_any_version() {
        assertThat(EntityTags.match(of("*"), EntityTags.tag("7"))).isTrue();
    }

    @Test
    void several_tags_may_be_given_in_one_header_or_in_several() {
        assertThat(of("\"1\" , \"2\"", "\"a,b\"")).containsExactlyInAnyOrder("\"1\"", "\"2\"", "\"a,b\"");
        assertThat(EntityTags.match(of("\"1\",\"2\""), EntityTags.tag("2"))).isTrue();
        assertThat(EntityTags.match(of("\"1\",\"2\""), EntityTags.tag("3"))).isFalse();
    }

    @Test
    void a_change_may_be_made_by_whoever_read_the_version_through_a_proxy_that_compresses() {
        new IfMatch(of("W/\"1\"")).require("1");

        assertThatThrownBy(() -> new IfMatch(of("W/\"1\"")).require("2")).isInstanceOf(ProblemException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "\"1", "1\"", "\"1\" \"2\"", "\"1\",", ",\"1\"", "w/\"1\"", "*,\"1\"", "\"a b\""})
    void what_is_no_list_of_tags_is_refused(String value) {
        assertThatThrownBy(() -> of(value)).isInstanceOf(ProblemException.class);
    }
}
