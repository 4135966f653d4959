package dev.warren.edge.problem;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of an error response (RFC 9457).
 *
 * @param type Always {@code about:blank}. Use {@code code} to identify the error.
 * @param code A stable error code for programs.
 * @param detail A description of the error and how to resolve it, cut off after 2,000 characters.
 * @param field The first invalid field, if any. A long name is cut off.
 * @param value The value of that field. Omitted for personal data, and cut off if it is long.
 * @param errors The invalid fields, if several were found. At most 20 are listed.
 * @param instance The request path.
 */
@Introspected
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonPropertyOrder({"type", "title", "status", "code", "detail", "field", "value", "errors", "instance"})
public record Problem(
        String type,
        String title,
        int status,
        String code,
        String detail,
        @Nullable String field,
        @Nullable Object value,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FieldError> errors,
        @Nullable String instance) {

    public static final String CONTENT_TYPE = "application/problem+json";

    static final int MAX_ERRORS = 20;

    private static final int LONGEST_DETAIL = 2000;
    private static final int LONGEST_MESSAGE = 500;

    /** Bounds the size of a problem, however much of the request its author has quoted. */
    public Problem {
        detail = SafeValues.cut(detail, LONGEST_DETAIL);
        field = field == null ? null : SafeValues.cut(field);
        errors = errors.stream().limit(MAX_ERRORS).toList();
    }

    public static Problem of(HttpStatus status, String code, String detail) {
        return new Problem(
                "about:blank", status.getReason(), status.getCode(), code, detail, null, null, List.of(), null);
    }

    public Problem at(String field, @Nullable Object value) {
        return new Problem(type, title, status, code, detail, field, SafeValues.value(field, value), errors, instance);
    }

    /** The first error also becomes the {@code field} and {@code value} of the problem. */
    Problem with(List<FieldError> errors) {
        FieldError first = errors.getFirst();
        return new Problem(type, title, status, code, detail, first.field(), first.value(), errors, instance);
    }

    public Problem about(String instance) {
        return new Problem(type, title, status, code, detail, field, value, errors, instance);
    }

    /**
     * A validation error in one field.
     *
     * @param field The path of the field, for example {@code items[0].quantity}.
     * @param value The value of the field. Omitted for personal data.
     * @param code The error code, with the same values as the code of a problem.
     */
    @Introspected
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record FieldError(String field, @Nullable Object value, String code, String message) {

        public FieldError {
            value = SafeValues.value(field, value);
            field = SafeValues.cut(field);
            message = SafeValues.cut(message, LONGEST_MESSAGE);
        }
    }
}
