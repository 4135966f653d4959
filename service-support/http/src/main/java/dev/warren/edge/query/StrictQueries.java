package dev.warren.edge.query;

import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.Expected;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.problem.SafeValues;
import dev.warren.edge.security.PartsOfPage;
import io.micronaut.core.order.Ordered;
import io.micronaut.core.reflect.ReflectionUtils;
import io.micronaut.core.type.Argument;
import io.micronaut.http.HttpParameters;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.filter.ServerFilterPhase;
import io.micronaut.web.router.MethodBasedRouteMatch;
import io.micronaut.web.router.RouteAttributes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Refuses a query parameter that is unknown, repeated or not in the canonical form of its type. An ignored filter would
 * list everything. It runs after security, so that only permitted callers learn the parameters. Pages accept any
 * parameter, because mail and chat programs add their own to links.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
final class StrictQueries implements Ordered {

    /** The console knows the parameters of its routes, and refuses the others itself. */
    private static final String CONSOLE = "dev.warren.edge.console";

    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?(0|[1-9][0-9]{0,18})");

    @RequestFilter
    void check(HttpRequest<?> request) {
        HttpParameters query = request.getParameters();
        if (!query.names().isEmpty()
                && RouteAttributes.getRouteMatch(request).orElse(null) instanceof MethodBasedRouteMatch<?, ?> operation
                && operation.hasAnnotation(Controller.class)
                && !operation.hasAnnotation(PartsOfPage.class)
                && !operation.getDeclaringType().getPackageName().equals(CONSOLE)) {
            Map<String, Class<?>> known = parameters(operation);
            query.names().forEach(name -> check(name, query.getAll(name), known));
        }
    }

    /** Returns the types of a method's query parameters, by name. */
    private static Map<String, Class<?>> parameters(MethodBasedRouteMatch<?, ?> operation) {
        var parameters = new TreeMap<String, Class<?>>();
        for (Argument<?> argument : operation.getArguments()) {
            if (argument.getType() == PageRequest.class) {
                PageRequest.PARAMETERS.forEach(name -> parameters.put(name, String.class));
            } else if (argument.getAnnotationMetadata().hasAnnotation(QueryValue.class)) {
                parameters.put(
                        argument.getAnnotationMetadata()
                                .stringValue(QueryValue.class)
                                .orElse(argument.getName()),
                        argument.getType());
            }
        }
        return parameters;
    }

    private static void check(String name, List<String> values, Map<String, Class<?>> known) {
        Class<?> type = known.get(name);
        if (type == null) {
            throw refused(
                    Codes.UNKNOWN_FIELD,
                    name,
                    SafeValues.cut(name) + " is not a query parameter of this operation. "
                            + (known.isEmpty()
                                    ? "The operation has no query parameters"
                                    : "The valid parameters are " + String.join(", ", known.keySet())));
        }
        if (values.size() > 1) {
            throw refused(
                    Codes.DUPLICATE_FIELD,
                    name,
                    name + " must be given once but was given " + values.size() + " times");
        }
        String value = values.getFirst();
        if (!isCanonical(type, value)) {
            throw ProblemException.invalid(name, value, Expected.of(type).rule() + SafeValues.butWas(name, value));
        }
    }

    /** Micronaut's conversions accept many forms, and turn any unknown text into false. */
    private static boolean isCanonical(Class<?> declared, String text) {
        Class<?> type = ReflectionUtils.getWrapperType(declared);
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants())
                    .anyMatch(it -> ((Enum<?>) it).name().equals(text));
        }
        if (type == Boolean.class) {
            return text.equals("true") || text.equals("false");
        }
        return (type != Integer.class && type != Long.class)
                || WHOLE_NUMBER.matcher(text).matches();
    }

    private static ProblemException refused(String code, String name, String detail) {
        return new ProblemException(HttpStatus.BAD_REQUEST, code, detail).at(SafeValues.cut(name), null);
    }

    @Override
    public int getOrder() {
        return ServerFilterPhase.SECURITY.after();
    }
}
