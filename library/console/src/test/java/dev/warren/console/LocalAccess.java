package dev.warren.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/** What the console's own port, and every adapter, must do with a request that has no user. */
public final class LocalAccess {

    private LocalAccess() {}

    /** A proxy on this machine can send exactly this request. */
    public static void assertALocalRequestNeedsALogin(int port, String api) throws IOException {
        Client local = Client.of(port).changing();
        assertThat(local.get(api + "/dead-letters").body()).contains("LOGIN_REQUIRED", "enabled=local");
        assertThat(local.post(api + "/dead-letters/redrive", "{}").status()).isEqualTo(403);
    }

    public static void assertOnlyDirectLocalRequestsAreAnswered(int port, String path) throws IOException {
        Client local = Client.of(port);
        assertThat(local.get(path).status()).isEqualTo(200);
        assertThat(local.with("Host", "[::1]:8080").get(path).status()).isEqualTo(200);
        for (Client other : List.of(
                local.with("Host", "rebound.example:" + port),
                local.with("Host", "localhost.rebound.example"),
                local.with("Host", "127.0.0.1.rebound.example"),
                local.with("Host", "rebound.example").with("X-Forwarded-Host", "localhost"),
                local.with("X-Forwarded-For", "127.0.0.1"),
                local.with("Forwarded", "for=127.0.0.1"),
                local.with("X-Real-IP", "203.0.113.9"),
                local.with("Via", "1.1 gateway"))) {
            assertThat(other.get(path).body()).as(other.toString()).contains("NOT_LOCAL");
        }
        assertThat(local.send("GET " + path + " HTTP/1.0", "").body()).contains("NOT_LOCAL");
        assertThat(local.with("Sec-Fetch-Site", "same-site").get(path).body()).contains("CROSS_SITE");
        assertThat(local.with("Origin", "http://localhost:1").get(path).status())
                .isEqualTo(403);
    }
}
