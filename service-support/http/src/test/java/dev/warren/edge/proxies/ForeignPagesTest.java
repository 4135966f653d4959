package dev.warren.edge.proxies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import io.micronaut.context.annotation.Property;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What pages of elsewhere may make a browser do that runs where an unsecured service does. */
@MicronautTest(transactional = false)
@Property(name = "edge.proxies.trusted", value = "127.0.0.1")
@Property(name = "edge.cors.allowed-origins", value = "https://front.example")
class ForeignPagesTest {

    private static final String PARCEL = "{\"name\":\"box\"}";

    @Inject
    TestClient caller;

    private Answer changes(String... headers) {
        // Nobody has this method, which whoever may change something is told.
        return caller.send("DELETE", "/health", PARCEL, headers);
    }

    @ParameterizedTest
    @CsvSource({
        "https://evil.example, cross-site",
        "https://evil.shop.example, same-site",
        "null, cross-site",
        "https://evil.example,",
        "null,",
        "not a url,"
    })
    void a_page_of_elsewhere_changes_nothing_and_its_browser_keeps_what_it_reads_from_it(String origin, String site) {
        String[] headers = site == null
                ? new String[] {"Origin", origin}
                : new String[] {"Origin", origin, "Sec-Fetch-Site", site};

        changes(headers).problem(403, "FOREIGN_PAGE");
        Answer read = caller.get("/health", headers);
        assertThat(read.status()).isEqualTo(200);
        assertThat(read.header("Access-Control-Allow-Origin")).isNull();
    }

    @Test
    void a_page_of_an_allowed_origin_may() {
        assertThat(changes("Origin", "https://front.example", "Sec-Fetch-Site", "cross-site")
                        .status())
                .isEqualTo(405);
    }

    @Test
    void the_own_page_behind_a_proxy_that_names_itself_as_the_host_may() {
        assertThat(changes("Origin", "https://shop.example", "Sec-Fetch-Site", "same-origin")
                        .status())
                .isEqualTo(405);
    }

    @Test
    void where_browsers_do_not_say_whose_page_it_is_the_host_tells() {
        assertThat(changes("Origin", "http://shop.example:81", "X-Forwarded-Host", "shop.example:81")
                        .status())
                .isEqualTo(405);
        changes("Origin", "http://shop.example:82", "X-Forwarded-Host", "shop.example:81")
                .problem(403, "FOREIGN_PAGE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://localhost:3000", "http://127.0.0.1:3000"})
    void a_page_that_somebody_develops_on_this_machine_may(String origin) {
        assertThat(changes("Origin", origin, "Sec-Fetch-Site", "cross-site").status())
                .isEqualTo(405);
    }
}
