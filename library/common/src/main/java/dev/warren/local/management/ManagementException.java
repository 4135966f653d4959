package dev.warren.local.management;

import dev.warren.local.errors.LocalException;
import java.util.Objects;

/** The management API refused a request or could not be reached. A request that was refused changed nothing. */
public class ManagementException extends LocalException {
    private final int status;
    private final String body;

    protected ManagementException(String request, int status, String body) {
        super("BROKER_ADMIN_REFUSED", request + " returned HTTP status " + status + ": " + body);
        this.status = status;
        this.body = body;
    }

    protected ManagementException(String request, Throwable cause) {
        super(
                "BROKER_ADMIN_UNREACHABLE",
                request + " got no response: " + Objects.requireNonNullElse(cause.getMessage(), "no connection"),
                cause);
        this.status = 0;
        this.body = "";
    }

    /** The HTTP status, or 0 when there was no answer. */
    public int status() {
        return status;
    }

    /** What the broker said, or an empty text when there was no answer. */
    public String body() {
        return body;
    }
}
