package dev.warren.edge.gateway;

import io.micronaut.http.client.exceptions.HttpClientException;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;

/** Why an attempt to forward a request failed. */
enum Failure {
    /** There was no connection, so nothing was sent. */
    UNREACHABLE("cannot be reached"),
    BROKEN("closed the connection or sent an invalid response"),
    TIMEOUT("did not respond in time"),
    UNAVAILABLE("reported that it is unavailable"),

    /** The caller left, or its request could not be read to the end. The instance is not at fault. */
    ABORTED("");

    /** Follows the instance's name in the log. */
    final String description;

    Failure(String description) {
        this.description = description;
    }

    static Failure of(Throwable thrown) {
        if (thrown instanceof TimeoutException) {
            return TIMEOUT;
        }
        if (Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(20)
                .anyMatch(Failure::isBeforeSending)) {
            return UNREACHABLE;
        }
        // The client does not wrap the failure of a write. An EOFException means that the caller has left.
        boolean isWriteFailure = thrown instanceof IOException && !(thrown instanceof EOFException);
        return thrown instanceof HttpClientException || isWriteFailure ? BROKEN : ABORTED;
    }

    private static boolean isBeforeSending(Throwable cause) {
        return cause instanceof ConnectException
                || cause instanceof SSLHandshakeException
                || cause instanceof NoRouteToHostException
                || cause instanceof UnknownHostException;
    }
}
