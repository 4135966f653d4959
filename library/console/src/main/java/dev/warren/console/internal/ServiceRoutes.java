package dev.warren.console.internal;

import dev.warren.Warren;
import dev.warren.console.internal.Call.Route;
import dev.warren.internal.consume.ServicePauses;
import dev.warren.internal.spi.Operations;
import dev.warren.internal.spi.Statistics;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The routes for this instance's health, queues and handlers. */
final class ServiceRoutes {

    /** The one route that answers without the database. */
    static final String OVERVIEW = "GET overview";

    static final List<Route> ALL = List.of(
            new Route(OVERVIEW, ServiceRoutes::overview),
            new Route(
                    "GET activity",
                    call -> call.operations().log().latest(call.parameters().limit()),
                    "limit"),
            new Route("POST handlers/pause", ServiceRoutes::pause, "name", "scope", "reason"),
            new Route("POST handlers/resume", ServiceRoutes::resume, "name", "scope"));

    /**
     * @param millis a monotonic time, from which the page computes rates
     * @param postponed by queue and type, the messages of stopped handlers that wait in the outbox
     * @param pauses those of the whole service, by handler
     * @param decider the name under which the decider is paused, or null if the service has handlers instead
     */
    private record Overview(
            long millis,
            Map<String, Object> health,
            Statistics.Totals totals,
            List<Statistics.Queue> queues,
            List<Statistics.Handler> handlers,
            Map<String, Map<String, Long>> postponed,
            Map<String, ServicePauses.Pause> pauses,
            @Nullable String decider) {}

    private ServiceRoutes() {}

    /** The service notices an outage of the database only after the pool's timeout, so the console asks it. */
    static Map<String, Object> health(Warren warren) {
        var health = new LinkedHashMap<>(warren.health());
        if ("up".equals(health.get("database"))) {
            warren.unwrap(Operations.class).databaseProblem().ifPresent(it -> health.put("database", it));
        }
        return health;
    }

    private static Overview overview(Call call) throws SQLException {
        Statistics statistics = call.operations().statistics();
        Map<String, Object> health = health(call.warren());
        List<Statistics.Handler> handlers = statistics.handlers();
        List<String> stopped = handlers.stream()
                .filter(it -> isStopped(it.name(), health))
                .flatMap(it -> it.types().stream())
                .distinct()
                .toList();
        Map<String, Map<String, Long>> postponed = stopped.isEmpty() || !"up".equals(health.get("database"))
                ? Map.of()
                : call.operations().scheduledEvents().postponed(stopped);
        return new Overview(
                System.nanoTime() / 1_000_000,
                health,
                statistics.totals(),
                statistics.queues(),
                handlers,
                postponed,
                call.operations().pauses().map(ServicePauses::current).orElse(Map.of()),
                call.operations().decider().orElse(null));
    }

    private static boolean isStopped(String handler, Map<String, Object> health) {
        return (health.get("handlers") instanceof Map<?, ?> states && "paused".equals(states.get(handler)))
                || (health.get("circuitBreakers") instanceof Map<?, ?> breakers
                        && breakers.get("handler " + handler) instanceof String state
                        && !state.equals("closed"));
    }

    private static Object pause(Call call) throws SQLException, InterruptedException {
        String name = handler(call);
        Optional<String> refusal = call.operations().pauseRefusal();
        if (refusal.isPresent()) {
            throw new Problem(409, "PAUSE_REFUSED", refusal.get());
        }
        Optional<String> reason = call.parameters().optional("reason");
        String target = "handler " + name + (isForService(call) ? " in all instances" : "")
                + reason.map(": "::concat).orElse("");
        if (isForService(call)) {
            call.operations()
                    .log()
                    .record(
                            "PAUSED",
                            target,
                            call.actor(),
                            it -> pauses(call).add(it, name, call.actor(), reason.orElse(null)));
            pauses(call).refresh();
        } else {
            call.operations().log().record("PAUSED", target, call.actor());
            call.warren().pause(name);
        }
        return Call.DONE;
    }

    private static Object resume(Call call) throws SQLException, InterruptedException {
        String name = handler(call);
        if (isForService(call)) {
            call.operations()
                    .log()
                    .record(
                            "RESUMED",
                            "handler %s in all instances".formatted(name),
                            call.actor(),
                            it -> pauses(call).remove(it, name));
            pauses(call).refresh();
        } else if (pauses(call).current().containsKey(name)) {
            throw new Problem(
                    409,
                    "PAUSED_IN_SERVICE",
                    "Handler %s is paused in all instances. Resume it with scope=service".formatted(name));
        } else {
            call.operations().log().record("RESUMED", "handler " + name, call.actor());
            call.warren().resume(name);
        }
        return Call.DONE;
    }

    private static boolean isForService(Call call) {
        String scope = call.parameters().optional("scope").orElse("instance");
        if (!scope.equals("service") && !scope.equals("instance")) {
            throw Problem.invalid("scope must be service or instance but was " + scope);
        }
        if (scope.equals("instance") && call.operations().decider().isPresent()) {
            throw Problem.invalid("A decider is paused and resumed only in all instances. Use scope=service");
        }
        return scope.equals("service");
    }

    private static ServicePauses pauses(Call call) {
        return call.operations().pauses().orElseThrow();
    }

    private static String handler(Call call) throws SQLException {
        String name = call.parameters().text("name");
        var names = Stream.concat(
                        call.operations().statistics().handlers().stream().map(Statistics.Handler::name),
                        call.operations().decider().stream())
                .toList();
        if (!names.contains(name) && !(call.operations().otherHandlers().contains(name) && isForService(call))) {
            throw Problem.notFound("There is no handler %s; the handlers are %s".formatted(name, names));
        }
        return name;
    }
}
