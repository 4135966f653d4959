package dev.warren.edge.problem;

import io.micronaut.http.HttpStatus;
import org.jspecify.annotations.Nullable;

/**
 * Ends a request with a problem. The caller sees its text, which must contain no internals and no personal data. It is
 * not logged.
 */
public final class ProblemException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Problem problem;

    /**
     * @param code stable, upper case with underscores, for programs
     * @param detail what, which one, the actual value and what to do next, for people
     */
    public ProblemException(HttpStatus status, String code, String detail) {
        this(Problem.of(status, code, detail));
    }

    private ProblemException(Problem problem) {
        super(problem.code() + ": " + problem.detail(), null, false, false);
        this.problem = problem;
    }

    /**
     * 400 {@code INVALID_VALUE}.
     *
     * @param reason the rule and the actual value, worded to follow the field's name
     */
    public static ProblemException invalid(String field, @Nullable Object value, String reason) {
        return new ProblemException(HttpStatus.BAD_REQUEST, Codes.INVALID_VALUE, field + " " + reason).at(field, value);
    }

    /** @throws ProblemException 400 {@code INVALID_VALUE}, without the value, if a payment token is a card number */
    public static void requireNoCardNumber(String field, @Nullable String token) {
        if (token != null && CardNumbers.isIn(token)) {
            throw invalid(
                    field,
                    null,
                    "must be the payment provider's token, such as pm_card_visa, but is a card number. Send card"
                            + " details only to the provider");
        }
    }

    /**
     * 404 {@code NOT_FOUND}.
     *
     * @param what for example {@code order}
     */
    public static ProblemException notFound(String what, Object id) {
        return new ProblemException(
                HttpStatus.NOT_FOUND,
                Codes.NOT_FOUND,
                "There is no " + what + " " + SafeValues.cut(String.valueOf(id)));
    }

    /**
     * The same problem, blamed on one field.
     *
     * @param field in JSON form, for example {@code items[0].quantity}, or the name of a query parameter
     * @param value as the caller sent it; cut when long, never shown for a field that holds personal data
     */
    public ProblemException at(String field, @Nullable Object value) {
        return new ProblemException(problem.at(field, value));
    }

    public Problem problem() {
        return problem;
    }
}
