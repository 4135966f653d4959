package dev.warren.local;

import dev.warren.local.management.ManagementException;

/** A test's broker refused a request of {@link RabbitAdmin}, or could not be reached. */
public final class RabbitAdminException extends ManagementException {

    RabbitAdminException(String request, int status, String body) {
        super(request, status, body);
    }

    RabbitAdminException(String request, Throwable cause) {
        super(request, cause);
    }
}
