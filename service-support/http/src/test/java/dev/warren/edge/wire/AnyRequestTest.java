package dev.warren.edge.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.edge.testing.Wire;
import dev.warren.fixtures.TestSeed;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.Socket;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever comes in on a connection, it is answered as every request is, or hung up on, and never our failure. */
@MicronautTest(transactional = false)
@Tag("slow")
class AnyRequestTest {

    private static final String END = "Host: x\r\nConnection: close\r\n";
    private static final String GOOD = "POST /parcels?limit=1 HTTP/1.1\r\n" + END
            + "Content-Type: application/json\r\nAccept: application/json;q=0.5, */*\r\nContent-Length: 2\r\n\r\n{}";
    private static final String[] SNIPPETS = {
        "",
        "\r\n",
        "\n",
        "\0",
        " ",
        "//",
        "%",
        "%00",
        "%zz",
        ":",
        ",",
        ";q=2",
        "?",
        "#",
        "é",
        "chunked",
        "\r\nTransfer-Encoding: chunked\r\n",
        "\r\nContent-Encoding: gzip\r\n",
        "\r\nContent-Encoding: zstd\r\n",
        "\r\nExpect: 100-continue\r\n",
        "HTTP/2.0",
        "-1",
        "9".repeat(30)
    };

    @Inject
    EmbeddedServer server;

    @Inject
    MeterRegistry meters;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            no line             | 400 | 0    | GARBAGE
            no path             | 400 | 0    | GET  HTTP/1.1
            a path in no code   | 400 | 0    | GET /% HTTP/1.1
            an endless path     | 431 | 5000 | GET /{} HTTP/1.1
            an endless header   | 431 | 9000 | GET /parcels HTTP/1.1~X: {}
            a header of no name | 400 | 0    | GET /parcels HTTP/1.1~A B: c
            two lengths         | 400 | 0    | POST /parcels HTTP/1.1~Content-Length: 1~Content-Length: 2
            too much            | 413 | 0    | POST /parcels HTTP/1.1~Content-Type: application/json~Content-Length: 99999
            an unknown method   | 405 | 0    | BREW /parcels HTTP/1.1
            an unknown path     | 404 | 0    | GET /nowhere HTTP/1.1
            a good one          | 200 | 0    | GET /parcels HTTP/1.1""")
    void every_answer_has_the_headers_that_are_promised(String what, int status, int length, String head) {
        String request = head.replace("{}", "x".repeat(length)).replace("~", "\r\n") + "\r\n" + END + "\r\n";

        assertThat(Wire.ask(server.getPort(), request, false))
                .containsPattern("^HTTP/1\\.[01] " + status)
                .containsIgnoringCase("X-Content-Type-Options: nosniff")
                .containsIgnoringCase("Referrer-Policy: no-referrer")
                .containsIgnoringCase("Content-Security-Policy: default-src 'none'")
                .containsIgnoringCase("Cache-Control: no-store");
    }

    /** A phone that loses its network. */
    @Test
    void an_upload_that_is_reset_in_the_middle_is_the_callers_mistake() throws IOException {
        double failures = answered("500");
        double mistakes = answered("400");
        try (Socket caller = Wire.connect(server.getPort())) {
            caller.getOutputStream()
                    .write(
                            ("POST /parcels HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: 300\r\n"
                                            + "Expect: 100-continue\r\n\r\n")
                                    .getBytes(ISO_8859_1));
            assertThat(Wire.head(caller.getInputStream())).startsWith("HTTP/1.1 100");
            caller.getOutputStream().write("{\"name\":".getBytes(ISO_8859_1));
            // Closing resets it then.
            caller.setSoLinger(true, 0);
        }

        await().until(() -> answered("400") > mistakes);
        assertThat(answered("500")).isEqualTo(failures);
    }

    @Test
    void a_mangled_request_is_answered_or_hung_up_on() {
        long seed = TestSeed.of(AnyRequestTest.class);
        var random = new Random(seed);
        for (int i = 0; i < 400; i++) {
            int start = random.nextInt(GOOD.length());
            int end = Math.min(GOOD.length(), start + random.nextInt(12));
            String request = GOOD.substring(0, start) + SNIPPETS[random.nextInt(SNIPPETS.length)] + GOOD.substring(end);

            String answer = Wire.ask(server.getPort(), request, true);

            assertThat(answer)
                    .as("seed %s, request %s: %s", seed, i, request)
                    .matches(Pattern.compile("|HTTP/1\\.[01] [1-4].*", Pattern.DOTALL));
        }
    }

    private double answered(String status) {
        return meters.find("http.server.requests").tag("status", status).timers().stream()
                .mapToLong(timer -> timer.count())
                .sum();
    }
}
