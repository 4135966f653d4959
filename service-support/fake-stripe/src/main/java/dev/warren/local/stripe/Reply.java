package dev.warren.local.stripe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An answer of the API.
 *
 * @param status 0 if the connection is cut in its place
 * @param isReplayed whether it is the stored answer of its idempotency key
 */
public record Reply(int status, String body, boolean isReplayed) {
    static final Reply CUT = new Reply(0, "", false);
    static final Reply BROKEN = error(500, "api_error", "internal");

    static Reply ok(JsonNode body) {
        return new Reply(200, body.toString(), false);
    }

    static Reply invalid(String code) {
        return error(code.equals("resource_missing") ? 404 : 400, "invalid_request_error", code);
    }

    static Reply error(int status, String type, String code) {
        return error(status, type, code, null);
    }

    static Reply error(int status, String type, String code, @Nullable JsonNode intent) {
        var body = JsonNodeFactory.instance.objectNode();
        body.putObject("error")
                .put("type", type)
                .put("code", code)
                .put("message", code.replace('_', ' '))
                .set("payment_intent", intent);
        return new Reply(status, body.toString(), false);
    }

    public Map<String, List<String>> headers() {
        var headers = new HashMap<>(
                Map.of("Content-Type", List.of("application/json"), "Request-Id", List.of("req_standin")));
        if (isReplayed) {
            headers.put("Idempotent-Replayed", List.of("true"));
        }
        return headers;
    }
}
