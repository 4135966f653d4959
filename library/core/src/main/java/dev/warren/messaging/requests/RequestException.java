package dev.warren.messaging.requests;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Signals that a request failed or received no reply. Warren does not retry requests: the caller either continues
 * without the reply or sends the request again. A {@link Handler} can throw it to send an error reply.
 *
 * @since 0.1.0
 */
public final class RequestException extends RuntimeException {

    /** Why a request failed. */
    public enum Reason {
        /** The requested entity does not exist in the replying service. */
        NOT_FOUND(404, "Not Found"),
        /** The request is invalid, or the replying service does not handle its type. */
        BAD_REQUEST(400, "Bad Request"),
        /** The format of the request or of the requested reply is not supported. */
        UNSUPPORTED_CONTENT_TYPE(415, "Unsupported Media Type"),
        /** The handler failed. The log of the replying service has the cause. */
        FAILED(500, "Internal Server Error"),
        /** No reply arrived within the timeout. */
        TIMED_OUT(504, "Gateway Timeout"),
        /** No queue is bound for this request type. */
        NOBODY_ANSWERS(503, "Service Unavailable"),
        /** The broker is unreachable or is blocking publishers, or the connection was lost before the reply arrived. */
        BROKER_AWAY(503, "Service Unavailable"),
        /** The number of requests that wait for a reply has reached {@code messaging.requests.outstanding}. */
        TOO_MANY(503, "Service Unavailable"),
        /** A reply arrived but could not be deserialized. */
        UNREADABLE_ANSWER(502, "Bad Gateway");

        private final int status;
        private final String title;

        /** As HTTP would answer. */
        Reason(int status, String title) {
            this.status = status;
            this.title = title;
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

    /** Returns the description of the failure, without the reason code that {@link #getMessage()} begins with. */
    public String detail() {
        return detail;
    }

    /** Returns the failure as RFC 9457 problem details, with the HTTP status that corresponds to the reason. */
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
