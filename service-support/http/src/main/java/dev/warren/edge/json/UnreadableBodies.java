package dev.warren.edge.json;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.Expected;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.problem.ProblemMapper;
import dev.warren.edge.problem.SafeValues;
import io.micronaut.http.HttpStatus;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Explains why a body could not be read. Jackson's own messages would name classes and quote the body. */
@Singleton
final class UnreadableBodies {

    private static final ObjectMapper ANY_JSON = StrictJson.anyJson();

    private static final Pattern DUPLICATE = Pattern.compile("Duplicate field '(.*)'", Pattern.DOTALL);
    private static final String FIELD = "[a-z]\\w*(?:\\[\\d{1,9}])?(?:\\.[a-z]\\w*(?:\\[\\d{1,9}])?)*";

    /** The form of the shop's own messages: {@code quantity must be between 1 and 10 but was 0}. */
    private static final Pattern FIELD_AND_RULE =
            Pattern.compile("(" + FIELD + ") ((?:must|is|has) .*)", Pattern.DOTALL);

    /** Marks a message as Jackson's. */
    private static final Pattern CLASS_NAME = Pattern.compile("\\b[a-z]\\w*(?:\\.[a-z]\\w*)*\\.[A-Z]\\w*|`");

    private static final Pattern TOKEN = Pattern.compile(" but was (?:VALUE|START|END)_[A-Z_]+$");
    private static final int LONGEST_RULE = 500;

    private final List<ProblemMapper> mistakes;

    UnreadableBodies(List<ProblemMapper> mistakes) {
        this.mistakes = mistakes;
    }

    /** A syntax error takes precedence, because no field is at fault then. */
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
            case FieldChecks.WrongSizeException size -> size.at(place.field());
            case JsonMappingException refused -> violated(place, refused.getOriginalMessage());
            case JsonProcessingException malformed -> malformed(place, malformed);
            case RuntimeException thrown -> refusedByConstructor(place, thrown);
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
        return problem(Codes.UNKNOWN_FIELD, SafeValues.cut(place.field()) + " is not a field of this request" + known)
                .at(SafeValues.cut(place.field()), place.value());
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
        if (place.isNothing()) {
            boolean mayBeOptional = place.node().isNull()
                    && !place.field().isEmpty()
                    && !place.field().endsWith("]");
            String next = mayBeOptional ? "; if it is optional, leave it out instead" : "";
            return problem(place, Codes.MISSING_FIELD, "must be present but was missing or null" + next);
        }
        boolean rightKind = expected.kind().equals(place.kind());
        String actual = rightKind && place.value() != null
                ? SafeValues.butWas(place.field(), place.value())
                : " but was " + place.kind();
        return problem(place, rightKind ? Codes.INVALID_VALUE : Codes.WRONG_TYPE, expected.rule() + actual);
    }

    private ProblemException refusedByConstructor(Place place, RuntimeException thrown) {
        String message = mistakes.stream()
                .flatMap(known -> known.explain(thrown).stream())
                .map(known -> known.problem().detail())
                .findFirst()
                .orElse(thrown instanceof IllegalArgumentException ? String.valueOf(thrown.getMessage()) : "");
        Matcher parts = FIELD_AND_RULE.matcher(message);
        return parts.matches() ? violated(place.at(parts.group(1)), parts.group(2)) : violated(place, "is not valid");
    }

    private static ProblemException violated(Place place, String message) {
        boolean isOurs =
                message.length() <= LONGEST_RULE && !CLASS_NAME.matcher(message).find();
        String rule = isOurs ? TOKEN.matcher(message).replaceFirst(" but was " + place.kind()) : "is not valid";
        if (rule.startsWith("must be present")) {
            return problem(place, Codes.MISSING_FIELD, rule);
        }
        return problem(place, rule.contains("must be a JSON ") ? Codes.WRONG_TYPE : Codes.INVALID_VALUE, rule);
    }

    private static ProblemException malformed(Place place, JsonProcessingException malformed) {
        Matcher duplicate = DUPLICATE.matcher(malformed.getOriginalMessage());
        if (duplicate.matches()) {
            String field = SafeValues.cut(place.within(duplicate.group(1)).field());
            return problem(Codes.DUPLICATE_FIELD, field + " appears twice. Send each field only once")
                    .at(field, null);
        }
        JsonLocation at = malformed.getLocation();
        String where = at == null ? "" : " at line %s, column %s".formatted(at.getLineNr(), at.getColumnNr());
        return problem(Codes.MALFORMED_JSON, "The body is not valid JSON in UTF-8" + where);
    }

    static ProblemException beyondLimits(StreamConstraintsException limit) {
        return limit.getOriginalMessage().contains("nesting depth")
                ? problem(Codes.TOO_DEEP, "The body is nested deeper than %s levels".formatted(StrictJson.MAX_DEPTH))
                : problem(Codes.INVALID_VALUE, "The body contains a field name, number or string that is too long");
    }

    static ProblemException problem(String code, String detail) {
        return new ProblemException(HttpStatus.BAD_REQUEST, code, detail);
    }

    private static ProblemException problem(Place place, String code, String rule) {
        // The key of a map is the caller's text.
        String field = SafeValues.cut(place.field());
        return field.isEmpty()
                ? problem(code, "The body " + rule)
                : problem(code, field + " " + rule).at(field, place.value());
    }
}
