package dev.warren.edge.problem;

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

/** Puts into words, for the caller, why a request came to nothing. What is not the caller's to know is {@code INTERNAL}. */
@Singleton
final class Problems {

    private final List<Mistakes> mistakes;
    private final long maxRequestSize;

    Problems(List<Mistakes> mistakes, HttpServerConfiguration server) {
        this.maxRequestSize = server.getMaxRequestSize();
        this.mistakes = mistakes;
    }

    Problem explain(HttpRequest<?> request, Throwable thrown) {
        return switch (thrown) {
            case ProblemException known -> known.problem();
            case ConversionErrorException unread
            when unread.getCause() instanceof ProblemException known -> known.problem();
            case ConversionErrorException unread -> Arguments.unread(unread);
            case UnsatisfiedBodyRouteException missing -> Arguments.missingBody();
            case UnsatisfiedRouteException missing -> Arguments.missing(missing.getArgument());
            case ConstraintViolationException violated
            when !violated.getConstraintViolations().isEmpty() -> Violations.explain(violated);
            case ContentLengthExceededException large -> ofStatus(request, HttpStatus.REQUEST_ENTITY_TOO_LARGE);
            case BufferLengthExceededException large -> tooLarge(large.getAdvertisedLength());
            case NotAcceptableException unheard ->
                Problem.of(
                        HttpStatus.NOT_ACCEPTABLE,
                        Codes.NOT_ACCEPTABLE,
                        "This path produces " + unheard.getProduceableContentTypes() + " but Accept was "
                                + Shown.cut(unheard.getAcceptedTypes().toString()));
            case UnsupportedMediaException unknown ->
                Problem.of(
                        HttpStatus.UNSUPPORTED_MEDIA_TYPE,
                        Codes.UNSUPPORTED_MEDIA_TYPE,
                        "This path accepts " + unknown.getAcceptableContentTypes() + " but Content-Type was "
                                + Shown.cut(unknown.getContentType()));
            case HttpStatusException status -> ofStatus(request, status.getStatus());
            case EOFException brokenOff ->
                Problem.of(
                        HttpStatus.BAD_REQUEST,
                        Codes.MALFORMED_REQUEST,
                        "The request body is incomplete. Send the whole body");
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
            default -> mistake(thrown).orElseGet(() -> Outages.causedBy(thrown) ? unavailable() : internal());
        };
    }

    /** For answers that come without an exception. */
    Problem ofStatus(HttpRequest<?> request, HttpStatus status) {
        String asked = request.getMethodName() + " " + Shown.cut(request.getPath());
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

    /** Tells an outage of the database from a failure of ours. */
    private static final class Outages {

        /** Connection lost; shut down by its operator; no connection left; cannot connect now; a time-out of the server; read-only after a fail-over. */
        private static final Set<String> STATES =
                Set.of("57P01", "57P02", "57P03", "53300", "57014", "55P03", "25P03", "57P05", "25006");

        private Outages() {}

        static boolean causedBy(Throwable thrown) {
            int depth = 0;
            for (Throwable cause = thrown; cause != null && depth < 20; cause = cause.getCause(), depth++) {
                if (cause instanceof SQLException sql && isOutage(sql)) {
                    return true;
                }
            }
            return false;
        }

        private static boolean isOutage(SQLException sql) {
            String state = sql.getSQLState() == null ? "" : sql.getSQLState();
            return sql instanceof SQLTransientException
                    || sql instanceof SQLRecoverableException
                    || sql instanceof SQLNonTransientConnectionException
                    || state.startsWith("08")
                    || STATES.contains(state);
        }
    }

    /** What is wrong with a controller's arguments: query, path, headers, and a body that is not there. */
    private static final class Arguments {

        private Arguments() {}

        static Problem missingBody() {
            return Problem.of(
                    HttpStatus.BAD_REQUEST, Codes.MISSING_BODY, "A JSON body is required but was missing or null");
        }

        static Problem missing(Argument<?> argument) {
            if (argument.getAnnotationMetadata().hasAnnotation(Body.class)) {
                return missingBody();
            }
            String name = argument.getName();
            return Problem.of(HttpStatus.BAD_REQUEST, Codes.MISSING_FIELD, name + " must be present but was missing")
                    .at(name, null);
        }

        static Problem unread(ConversionErrorException unread) {
            Argument<?> argument = unread.getArgument();
            String name = argument.getName();
            Object value = unread.getConversionError().getOriginalValue().orElse(null);
            if (argument.getType() == UUID.class) {
                return Problem.of(
                                HttpStatus.BAD_REQUEST,
                                Codes.MALFORMED_ID,
                                name + " must be a UUID" + Shown.butWas(name, value))
                        .at(name, value);
            }
            return Problem.of(
                            HttpStatus.BAD_REQUEST,
                            Codes.INVALID_VALUE,
                            name + " " + Forms.rule(argument.getType()) + Shown.butWas(name, value))
                    .at(name, value);
        }
    }
}
