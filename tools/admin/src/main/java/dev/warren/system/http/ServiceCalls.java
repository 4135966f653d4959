package dev.warren.system.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.internal.connections.Failures;
import dev.warren.local.errors.LocalException;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Calls a service for a command. A refusal becomes a {@link LocalException} with the service's code and message. */
public final class ServiceCalls {
    private ServiceCalls() {}

    public interface Call {
        Edge.Answer answer() throws IOException;
    }

    public static String parameter(String name, Optional<String> value) {
        return value.map(it -> "&" + name + "=" + URLEncoder.encode(it, StandardCharsets.UTF_8))
                .orElse("");
    }

    public static JsonNode done(Call call) {
        var answer = answer(call);
        if (answer.status() / 100 != 2) {
            throw new LocalException(
                    answer.body().path("code").asText("REFUSED"),
                    answer.body().path("detail").asText());
        }
        return answer.body();
    }

    static Edge.Answer answer(Call call) {
        try {
            return call.answer();
        } catch (IOException e) {
            throw new LocalException(
                    "NO_ANSWER",
                    "a service is unreachable (%s). Check ./warren status".formatted(Failures.describe(e)),
                    e);
        }
    }
}
