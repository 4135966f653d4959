package dev.warren.console.internal;

import dev.warren.Warren;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.spi.Operations;
import dev.warren.messaging.deadletters.RefusedException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes the calls of the JSON API. Every route that changes something, or runs a handler, is a POST. */
final class Api {

    private static final Logger log = LoggerFactory.getLogger(Api.class);
    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final Supplier<Warren> service;
    private final Map<String, Call.Route> routes = new HashMap<>();

    private final @Nullable SpanSource spans;

    Api(Supplier<Warren> service, @Nullable SpanSource spans) {
        this.service = service;
        this.spans = spans;
        Stream.of(
                        ServiceRoutes.ALL,
                        SearchRoutes.ALL,
                        DeadLetterRoutes.ALL,
                        BulkRoutes.ALL,
                        SagaRoutes.ALL,
                        SagaRepairRoutes.ALL,
                        EventRoutes.ALL,
                        GapRoutes.ALL)
                .flatMap(List::stream)
                .forEach(route -> routes.put(route.name(), route));
    }

    private record Session(String service, String user, boolean mayChange, Map<String, String> csrfHeaders) {}

    ConsoleResponse call(ConsoleRequest request, String path, Access.Operator operator) {
        var id = ID.matcher(path);
        String name = request.method() + " " + id.replaceFirst("{id}");
        Warren warren = warren();
        if (name.equals("GET session")) {
            Parameters.of(request).requireOnly(name, List.of());
            return Json.response(
                    200,
                    new Session(
                            warren.unwrap(Operations.class).service(),
                            operator.name(),
                            operator.mayChange(),
                            request.csrfHeaders()));
        }
        if (name.equals("GET spans") && spans != null) {
            Parameters query = Parameters.of(request);
            query.requireOnly(name, List.of("trace", "signature"));
            return Json.response(200, spans.find(query.text("trace")));
        }
        Call.Route route = routes.get(name);
        if (route == null) {
            throw Problem.notFound("The console's API has no route " + name);
        }
        Parameters parameters = Parameters.of(request);
        parameters.requireOnly(name, route.parameters());
        if (id.reset().find()) {
            parameters.values().put("id", id.group());
        }
        if (!name.equals(ServiceRoutes.OVERVIEW)) {
            requireDatabase(warren);
        }
        return answer(name, route, new Call(warren, parameters, operator.name()));
    }

    private Warren warren() {
        try {
            return service.get();
        } catch (IllegalStateException e) {
            throw new Problem(503, "NOT_STARTED", Failures.describe(e));
        }
    }

    /** Otherwise a call would wait until the pool gives up, and a change could take effect long after it was asked for. */
    private static void requireDatabase(Warren warren) {
        Object database = ServiceRoutes.health(warren).get("database");
        if (!"up".equals(database)) {
            throw new Problem(503, "DATABASE_UNAVAILABLE", "This requires the database. Its state is: " + database);
        }
    }

    private static ConsoleResponse answer(String name, Call.Route route, Call call) {
        try {
            return Json.response(200, route.answer().to(call));
        } catch (RefusedException e) {
            throw switch (e.reason()) {
                case NO_SUCH_DEAD_LETTER, NO_SUCH_REDRIVE -> Problem.notFound(Failures.describe(e));
                case INVALID_EDIT -> new Problem(400, e.reason().name(), Failures.describe(e));
                case NOT_PARKED,
                        CHANGED_MEANWHILE,
                        OLDER_THAN_INBOX,
                        INCOMPLETE,
                        ALIKE,
                        DUPLICATE_ID,
                        REDRIVE_RUNNING -> new Problem(409, e.reason().name(), Failures.describe(e));
            };
        } catch (SQLException e) {
            log.warn("The console's call {} failed: {}", name, Failures.reason(e));
            throw new Problem(503, "DATABASE_UNAVAILABLE", "The database call failed: " + Failures.reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Problem(503, "STOPPING", "The service is stopping. Try another instance");
        } catch (Problem e) {
            throw e;
        } catch (RuntimeException e) {
            log.error("The console's call {} failed", name, e);
            throw new Problem(500, "INTERNAL_ERROR", "The call failed. The service's log has the details");
        }
    }
}
