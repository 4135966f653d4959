package dev.warren.edge.proxies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.edge.testing.Announced;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpRequestWrapper;
import io.micronaut.http.MutableHttpRequest;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whose word is taken for who asked, and for what. */
class ProxiesTest {

    private static final String PROXY = "10.0.0.7";
    private static final String EDGE = "172.16.0.2";

    private final Proxies proxies = new Proxies(
            new ProxySettings(List.of("10.0.0.0/8", " 2001:db8::7 ")),
            () -> List.of(Announced.instance("carrier", EDGE, 1)));

    private OriginalRequest asked(String sender, String... headers) {
        MutableHttpRequest<Object> request = HttpRequest.GET("/").header("Host", "inside:8080");
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        return proxies.original(new HttpRequestWrapper<Object>(request) {
            @Override
            public InetSocketAddress getRemoteAddress() {
                return new InetSocketAddress(sender, 50_000);
            }
        });
    }

    @Test
    void a_named_proxy_tells_who_asked_and_for_what() {
        var outside = new OriginalRequest("192.0.2.1", "https", "shop.example", "/warren");

        assertThat(asked(
                        PROXY,
                        "X-Forwarded-For",
                        "192.0.2.1",
                        "X-Forwarded-Proto",
                        "https",
                        "X-Forwarded-Host",
                        "shop.example",
                        "X-Forwarded-Prefix",
                        "/warren/"))
                .isEqualTo(outside);
        assertThat(asked(
                        "2001:db8::7",
                        "Forwarded",
                        "for=192.0.2.1;proto=https;host=\"shop.example\"",
                        "X-Forwarded-Prefix",
                        "/warren"))
                .isEqualTo(outside);
    }

    @Test
    void anybody_else_is_not_believed() {
        assertThat(asked(
                        "192.0.2.9",
                        "X-Forwarded-For",
                        "192.0.2.1",
                        "X-Forwarded-Host",
                        "shop.example",
                        "X-Forwarded-Prefix",
                        "/warren",
                        "Forwarded",
                        "for=192.0.2.1"))
                .isEqualTo(new OriginalRequest("192.0.2.9", "http", "inside:8080", ""));
    }

    @Test
    void what_a_caller_claims_to_a_proxy_is_not_believed_however_many_proxies_there_are() {
        String claimed = "198.51.100.1";

        assertThat(asked(PROXY, "X-Forwarded-For", claimed + ", 192.0.2.1, 10.1.1.1")
                        .address())
                .isEqualTo("192.0.2.1");
        assertThat(asked(PROXY, "X-Forwarded-For", claimed, "X-Forwarded-For", "192.0.2.1:4711")
                        .address())
                .isEqualTo("192.0.2.1");
        assertThat(asked(
                        PROXY,
                        "Forwarded",
                        "for=" + claimed + ";host=evil.example, for=\"[2001:db8::1]:4711\", for=10.1.1.1"))
                .isEqualTo(new OriginalRequest("2001:db8:0:0:0:0:0:1", "http", "inside:8080", ""));
        assertThat(asked(PROXY, "Forwarded", "for=" + claimed, "X-Forwarded-For", "192.0.2.1")
                        .address())
                .isEqualTo("192.0.2.1");
    }

    @Test
    void an_edge_is_believed_for_the_one_that_it_was_asked_by() {
        assertThat(asked(
                        EDGE,
                        "Forwarded",
                        "for=198.51.100.1",
                        "Forwarded",
                        "for=192.0.2.1;host=\"shop.example\";proto=https"))
                .isEqualTo(new OriginalRequest("192.0.2.1", "https", "shop.example", ""));
        assertThat(asked(EDGE, "X-Forwarded-For", "192.0.2.1").address()).isEqualTo(EDGE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "for=\"",
                "for=\", for=192.0.2.1",
                "for=unknown",
                "for=1.2.3",
                "for=_hidden;host=\"a b\"",
                "nonsense",
                ";;",
                ""
            })
    void what_nobody_can_read_says_nothing(String forwarded) {
        assertThat(asked(PROXY, "Forwarded", forwarded))
                .isEqualTo(new OriginalRequest(PROXY, "http", "inside:8080", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"//evil.example", "warren", "/a b", "/warren//x", "https://evil.example", "/"})
    void a_prefix_that_would_lead_elsewhere_is_none(String prefix) {
        assertThat(asked(PROXY, "X-Forwarded-Prefix", prefix).prefix()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "shop.example,8443,shop.example:8443",
        "shop.example,443,shop.example",
        "shop.example:1,8443,shop.example:1",
        ",8443,inside:8080"
    })
    void a_port_that_is_told_apart_belongs_to_the_host(String host, String port, String whole) {
        assertThat((host == null
                                ? asked(PROXY, "X-Forwarded-For", "192.0.2.1", "X-Forwarded-Port", port)
                                : asked(PROXY, "X-Forwarded-Host", host, "X-Forwarded-Port", port))
                        .host())
                .isEqualTo(whole);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nginx", "10.0.0.0/33", "10.0.0", "::/129", "10.0.0.0/", "*"})
    void a_setting_that_is_no_address_is_refused(String trusted) {
        assertThatThrownBy(() -> new ProxySettings(List.of("10.0.0.1", trusted)))
                .hasMessage(
                        "TRUSTED_PROXIES: The setting edge.proxies.trusted must contain IP addresses or ranges, such as 10.0.0.7 or 10.0.0.0/8, but one was \"%s\"",
                        trusted);
    }
}
