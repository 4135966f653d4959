package dev.warren.messaging.requests;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Map;
import java.util.TreeMap;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** A request that was not answered, and why. The caller goes on without the answer, or asks again; nothing has changed anywhere. */
@API(status = STABLE)
public final class RequestException extends RuntimeException {

    /** Why there is no answer. */
    public enum Reason {
        /** The service knows nothing of what was asked for. */
        NOT_FOUND(404, "Not Found"),
        /** The service cannot understand the question. */
        BAD_REQUEST(400, "Bad Request"),
        /** The service does not read the question's format, or does not write the one wanted. */
        UNSUPPORTED_CONTENT_TYPE(415, "Unsupported Media Type"),
        /** The service tried and could not. */
        FAILED(500, "Internal Server Error"),
        TIMED_OUT(504, "Gateway Timeout"),
        /** No queue is bound for this request. */
        NOBODY_ANSWERS(503, "Service Unavailable"),
        /** No connection to the broker, or it was lost while the answer was awaited, or the broker takes no messages. */
        BROKER_AWAY(503, "Service Unavailable"),
        /** As many requests as allowed await their answer already. */
        TOO_MANY(503, "Service Unavailable"),
        /** What came back is no answer. */
        UNREADABLE_ANSWER(502, "Bad Gateway");

        private final int status;
        private final String title;

        /** As HTTP would answer. */
        Reason(int status, String title) {
            this.status = status;
            this.title = title;
        }

        /** Above 500 it is the way to the service that has failed. */
        boolean isAnswered() {
            return status <= 500;
        }
    }

    private final Reason reason;
    private final String detail;

    public RequestException(Reason reason, String detail) {
        this(reason, detail, null);
    }

    public RequestException(Reason reason, String detail, @Nullable Throwable cause) {
        super(reason + ": " + detail, cause);
        this.reason = reason;
        this.detail = detail;
    }

    public Reason reason() {
        return reason;
    }

    public String detail() {
        return detail;
    }

    /** As problem details (RFC 9457), with the members that they have over HTTP. */
    public Map<String, Object> problem() {
        return new TreeMap<>(Map.of(
                "type",
                "about:blank",
                "title",
                reason.title,
                "status",
                reason.status,
                "code",
                reason.name(),
                "detail",
                detail));
    }
}
