package dev.warren.edge.json;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.warren.edge.json.Place.Expected;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.Mistakes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.problem.Shown;
import io.micronaut.http.HttpStatus;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Says why a body could not be read, in the caller's terms. Jackson's own words would name classes and quote the body. */
@Singleton
final class UnreadableBodies {

    private static final ObjectMapper ANY_JSON = StrictJson.anyJson();

    private final Refusals refusals;

    UnreadableBodies(List<Mistakes> mistakes) {
        this.refusals = new Refusals(mistakes);
    }

    /** What is no JSON at all is said first: then no field is to blame. */
    ProblemException explain(byte[] body, Exception problem) {
        try {
            return explain(Place.of(ANY_JSON.readTree(body), problem), problem);
        } catch (IOException noJson) {
            return explain(new Place("", MissingNode.getInstance()), noJson);
        }
    }

    private ProblemException explain(Place place, Exception problem) {
        return switch (root(problem)) {
            case InvalidDefinitionException ours ->
                throw new IllegalStateException("The request body type of this operation cannot be deserialized", ours);
            case UnrecognizedPropertyException unknown -> unknown(place, unknown);
            case MismatchedInputException mismatch -> mismatch(place, mismatch);
            case InputCoercionException coercion -> wrong(place, coercion.getTargetType());
            case StreamConstraintsException limit -> beyondLimits(limit);
            case JsonMappingException refused -> refusals.refused(place, refused.getOriginalMessage());
            case JsonProcessingException malformed -> Malformed.explain(place, malformed);
            case RuntimeException thrown -> refusals.thrown(place, thrown);
            default -> problem(Codes.MALFORMED_JSON, "The body is not UTF-8 encoded JSON");
        };
    }

    /** Jackson wraps what happens inside of an object, to add the path to it. */
    private static Throwable root(Exception problem) {
        Throwable root = problem;
        while (root instanceof JsonMappingException
                && !(root instanceof MismatchedInputException)
                && root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    private static ProblemException unknown(Place place, UnrecognizedPropertyException unknown) {
        String known = unknown.getKnownPropertyIds() == null
                ? ""
                : ". The known fields are "
                        + unknown.getKnownPropertyIds().stream()
                                .map(String::valueOf)
                                .sorted()
                                .toList();
        return problem(Codes.UNKNOWN_FIELD, Shown.cut(place.field()) + " is not a field of this request" + known)
                .at(Shown.cut(place.field()), place.value());
    }

    private static ProblemException mismatch(Place place, MismatchedInputException mismatch) {
        String message = mismatch.getOriginalMessage();
        if (message.startsWith("Trailing token")) {
            return problem(
                    Codes.TRAILING_CONTENT, "The body has extra content after its JSON value. Send exactly one value");
        }
        if (message.startsWith("No content to map")) {
            return problem(Codes.MISSING_BODY, "A JSON body is required but was missing");
        }
        return wrong(place, mismatch.getTargetType());
    }

    private static ProblemException wrong(Place place, @Nullable Class<?> type) {
        Expected expected = Expected.of(type);
        String subject = place.field().isEmpty() ? "The body" : place.field();
        if (place.isNothing()) {
            boolean mayBeOptional = place.node().isNull()
                    && !place.field().isEmpty()
                    && !place.field().endsWith("]");
            String next = mayBeOptional ? "; if it is optional, leave it out instead" : "";
            return problem(Codes.MISSING_FIELD, subject + " must be present but was missing or null" + next)
                    .at(place.field(), null);
        }
        boolean rightKind = expected.kind().equals(place.kind());
        String actual = rightKind && place.value() != null
                ? Shown.butWas(place.field(), place.value())
                : " but was " + place.kind();
        ProblemException problem =
                problem(rightKind ? Codes.INVALID_VALUE : Codes.WRONG_TYPE, subject + " " + expected.words() + actual);
        return place.field().isEmpty() ? problem : problem.at(place.field(), place.value());
    }

    static ProblemException beyondLimits(StreamConstraintsException limit) {
        return limit.getOriginalMessage().contains("nesting depth")
                ? problem(Codes.TOO_DEEP, "The body is nested deeper than %s levels".formatted(StrictJson.MAX_DEPTH))
                : problem(Codes.INVALID_VALUE, "The body contains a field name, number or string that is too long");
    }

    static ProblemException problem(String code, String detail) {
        return new ProblemException(HttpStatus.BAD_REQUEST, code, detail);
    }

    /** Bodies that are no JSON, or say a field twice. */
    private static final class Malformed {

        private static final Pattern DUPLICATE = Pattern.compile("Duplicate field '(.*)'", Pattern.DOTALL);

        private Malformed() {}

        static ProblemException explain(Place place, JsonProcessingException malformed) {
            Matcher duplicate = DUPLICATE.matcher(malformed.getOriginalMessage());
            if (duplicate.matches()) {
                String field = Shown.cut(place.within(duplicate.group(1)).field());
                return UnreadableBodies.problem(
                                Codes.DUPLICATE_FIELD, field + " appears twice. Send each field only once")
                        .at(field, null);
            }
            JsonLocation at = malformed.getLocation();
            String where = at == null ? "" : " at line %s, column %s".formatted(at.getLineNr(), at.getColumnNr());
            return UnreadableBodies.problem(
                    Codes.MALFORMED_JSON, "The body is not valid JSON" + where + ": " + hint(malformed));
        }

        /** Only the kind of mistake: Jackson's text would quote what was sent. */
        private static String hint(JsonProcessingException malformed) {
            String message = malformed.getOriginalMessage();
            if (malformed instanceof JsonEOFException) {
                return "it ends before the value is complete";
            }
            if (message.startsWith("Unrecognized token")) {
                return "an unquoted word other than true, false or null";
            }
            if (message.contains("UTF-8")) {
                return "it is not UTF-8";
            }
            if (message.contains("double-quote to start field name")) {
                return "a field name in double quotes was expected";
            }
            return message.contains("control character") || message.contains("CTRL-CHAR")
                    ? "a control character must be escaped"
                    : "an unexpected character";
        }
    }
}
