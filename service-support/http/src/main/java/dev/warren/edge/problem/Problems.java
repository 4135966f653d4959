package dev.warren.edge.problem;

import dev.warren.internal.connections.Failures;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.UnavailableException;
import io.micronaut.core.convert.exceptions.ConversionErrorException;
import io.micronaut.core.type.Argument;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.exceptions.BufferLengthExceededException;
import io.micronaut.http.exceptions.ContentLengthExceededException;
import io.micronaut.http.exceptions.HttpStatusException;
import io.micronaut.http.server.HttpServerConfiguration;
import io.micronaut.http.server.exceptions.NotAcceptableException;
import io.micronaut.http.server.exceptions.UnsupportedMediaException;
import io.micronaut.web.router.exceptions.UnsatisfiedBodyRouteException;
import io.micronaut.web.router.exceptions.UnsatisfiedRouteException;
import io.netty.handler.codec.compression.DecompressionException;
import jakarta.inject.Singleton;
import jakarta.validation.ConstraintViolationException;
import java.io.EOFException;
import java.net.URISyntaxException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Translates exceptions and bare statuses into problems. An unexpected failure shows no details. */
@Singleton
final class Problems {

    /** The database is stopping or starting, has no free connection, timed out, or is read-only after a failover. */
    private static final Set<String> OUTAGE_STATES =
            Set.of("57P01", "57P02", "57P03", "53300", "57014", "55P03", "25P03", "57P05", "25006");

    private final List<ProblemMapper> mistakes;
    private final long maxRequestSize;
    private final long maxDecompressedSize;

    Problems(List<ProblemMapper> mistakes, HttpServerConfiguration server) {
        this.maxRequestSize = server.getMaxRequestSize();
        this.maxDecompressedSize = Math.min(maxRequestSize, server.getMaxRequestBufferSize());
        this.mistakes = mistakes;
    }

    Problem explain(HttpRequest<?> request, Throwable thrown) {
        return switch (thrown) {
            case ProblemException known -> known.problem();
            case ConversionErrorException unread
            when unread.getCause() instanceof ProblemException known -> known.problem();
            case ConversionErrorException unread -> unconvertible(unread);
            case UnsatisfiedRouteException missing -> missing(missing);
            case ConstraintViolationException violated
            when !violated.getConstraintViolations().isEmpty() -> Violations.explain(violated);
            case ContentLengthExceededException large -> ofStatus(request, HttpStatus.REQUEST_ENTITY_TOO_LARGE);
            case BufferLengthExceededException large -> tooLarge(large.getAdvertisedLength());
            case NotAcceptableException unacceptable ->
                Problem.of(
                        HttpStatus.NOT_ACCEPTABLE,
                        Codes.NOT_ACCEPTABLE,
                        "This path produces " + unacceptable.getProduceableContentTypes() + " but Accept was "
                                + SafeValues.cut(unacceptable.getAcceptedTypes().toString()));
            case UnsupportedMediaException unknown ->
                Problem.of(
                        HttpStatus.UNSUPPORTED_MEDIA_TYPE,
                        Codes.UNSUPPORTED_MEDIA_TYPE,
                        "This path accepts " + unknown.getAcceptableContentTypes() + " but Content-Type was "
                                + SafeValues.cut(unknown.getContentType()));
            case HttpStatusException status -> ofStatus(request, status.getStatus());
            case EOFException brokenOff ->
                Problem.of(
                        HttpStatus.BAD_REQUEST,
                        Codes.MALFORMED_REQUEST,
                        "The request body is incomplete. Send the whole body");
            // Netty has no other sign that a body has outgrown the buffer while it was decompressed.
            case DecompressionException large
            when String.valueOf(large.getMessage()).contains("reached maximum size") -> tooLarge(maxDecompressedSize);
            case DecompressionException unpacked ->
                Problem.of(
                        HttpStatus.BAD_REQUEST,
                        Codes.MALFORMED_REQUEST,
                        "The body cannot be decompressed with the given Content-Encoding");
            case URISyntaxException malformed -> ofStatus(request, HttpStatus.BAD_REQUEST);
            case NonRetryableException contradiction ->
                Problem.of(
                        HttpStatus.CONFLICT,
                        Codes.CONFLICT,
                        "The request conflicts with the current state: " + contradiction.getMessage());
            case UnavailableException unavailable -> unavailable();
            default -> mistake(thrown).orElseGet(() -> isOutage(thrown) ? unavailable() : internal());
        };
    }

    /** Explains a response that has no exception. */
    Problem ofStatus(HttpRequest<?> request, HttpStatus status) {
        String asked = request.getMethodName() + " " + SafeValues.cut(request.getPath());
        return switch (status) {
            case BAD_REQUEST -> Problem.of(status, Codes.MALFORMED_REQUEST, "The request is not valid HTTP");
            case NOT_FOUND -> Problem.of(status, Codes.NOT_FOUND, asked + " was not found. Check the path");
            case METHOD_NOT_ALLOWED ->
                Problem.of(
                        status,
                        Codes.METHOD_NOT_ALLOWED,
                        asked + " is not allowed. The Allow header lists the methods that this path supports");
            case NOT_ACCEPTABLE ->
                Problem.of(
                        status,
                        Codes.NOT_ACCEPTABLE,
                        asked + " cannot respond with a media type that the Accept header allows");
            case UNSUPPORTED_MEDIA_TYPE ->
                Problem.of(status, Codes.UNSUPPORTED_MEDIA_TYPE, asked + " requires Content-Type application/json");
            case REQUEST_ENTITY_TOO_LARGE -> tooLarge(maxRequestSize);
            case REQUEST_HEADER_FIELDS_TOO_LARGE ->
                Problem.of(
                        status,
                        Codes.HEADERS_TOO_LARGE,
                        "The request line or headers exceed the size limit. Shorten the URL or the headers");
            case SERVICE_UNAVAILABLE -> unavailable();
            default ->
                status.getCode() >= 500
                        ? internal()
                        : Problem.of(status, status.name(), asked + " was refused: " + status.getReason());
        };
    }

    private Optional<Problem> mistake(Throwable thrown) {
        return mistakes.stream()
                .flatMap(known -> known.explain(thrown).stream())
                .map(ProblemException::problem)
                .findFirst();
    }

    private static Problem tooLarge(long limit) {
        return Problem.of(
                HttpStatus.REQUEST_ENTITY_TOO_LARGE,
                Codes.BODY_TOO_LARGE,
                "The request body exceeds the limit of %s bytes. Send a smaller body".formatted(limit));
    }

    private static Problem unavailable() {
        return Problem.of(
                HttpStatus.SERVICE_UNAVAILABLE,
                Codes.UNAVAILABLE,
                "The service is temporarily unavailable, and nothing was changed. Try again in a few seconds");
    }

    private static Problem internal() {
        return Problem.of(
                HttpStatus.INTERNAL_SERVER_ERROR,
                Codes.INTERNAL,
                "An internal error occurred. Report the X-Request-Id header of"
                        + " this response to the operator of the service");
    }

    private static boolean isOutage(Throwable thrown) {
        return Failures.causes(thrown).stream()
                .anyMatch(cause -> cause instanceof SQLTransientException
                        || cause instanceof SQLRecoverableException
                        || cause instanceof SQLNonTransientConnectionException
                        || (cause instanceof SQLException sql
                                && sql.getSQLState() instanceof String state
                                && (state.startsWith("08") || OUTAGE_STATES.contains(state))));
    }

    private static Problem missing(UnsatisfiedRouteException missing) {
        Argument<?> argument = missing.getArgument();
        if (missing instanceof UnsatisfiedBodyRouteException || argument.isAnnotationPresent(Body.class)) {
            return Problem.of(
                    HttpStatus.BAD_REQUEST, Codes.MISSING_BODY, "A JSON body is required but was missing or null");
        }
        String name = argument.getName();
        return Problem.of(HttpStatus.BAD_REQUEST, Codes.MISSING_FIELD, name + " must be present but was missing")
                .at(name, null);
    }

    private static Problem unconvertible(ConversionErrorException failure) {
        String name = failure.getArgument().getName();
        Class<?> type = failure.getArgument().getType();
        Object value = failure.getConversionError().getOriginalValue().orElse(null);
        String detail = name + " " + Expected.of(type).rule() + SafeValues.butWas(name, value);
        return Problem.of(HttpStatus.BAD_REQUEST, type == UUID.class ? Codes.MALFORMED_ID : Codes.INVALID_VALUE, detail)
                .at(name, value);
    }
}
