package dev.warren.console.internal;

import java.util.Map;

/** Ends a request with an error response. */
final class Problem extends RuntimeException {

    private final int status;
    private final String code;
    private final String detail;

    Problem(int status, String code, String detail) {
        super(detail, null, false, false);
        this.status = status;
        this.code = code;
        this.detail = detail;
    }

    static Problem invalid(String detail) {
        return new Problem(400, "INVALID", detail);
    }

    static Problem notFound(String detail) {
        return new Problem(404, "NOT_FOUND", detail);
    }

    ConsoleResponse response() {
        return Json.response(status, Map.of("status", status, "code", code, "detail", detail));
    }
}
