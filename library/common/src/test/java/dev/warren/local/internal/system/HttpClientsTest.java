package dev.warren.local.internal.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

class HttpClientsTest {

    @Test
    void only_a_client_for_https_uses_the_default_tls_context() throws NoSuchAlgorithmException {
        assertThat(contextOf("http://127.0.0.1:8080")).isNotSameAs(SSLContext.getDefault());
        assertThat(contextOf("https://127.0.0.1:8080")).isSameAs(SSLContext.getDefault());
        assertThat(contextOf("HTTPS://127.0.0.1:8080")).isSameAs(SSLContext.getDefault());
    }

    /** Since JDK 26, every client asks its context for the protocols. */
    @Test
    void the_context_of_a_client_for_plain_http_is_initialized() {
        assertThat(contextOf("http://127.0.0.1:8080")
                        .getSupportedSSLParameters()
                        .getProtocols())
                .contains("TLSv1.3");
    }

    @Test
    void each_caller_keeps_its_connect_timeout() {
        for (Duration timeout : List.of(Duration.ofSeconds(5), Duration.ofSeconds(30))) {
            assertThat(HttpClients.of(URI.create("http://127.0.0.1:8080"), timeout)
                            .connectTimeout())
                    .contains(timeout);
        }
    }

    private static SSLContext contextOf(String target) {
        return HttpClients.of(URI.create(target), Duration.ofSeconds(5)).sslContext();
    }
}
