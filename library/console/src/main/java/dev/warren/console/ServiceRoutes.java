package dev.warren.console;

import dev.warren.Statistics;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The routes for this instance's health, queues and handlers. */
final class ServiceRoutes {

    /** The one route that answers without the database. */
    static final String OVERVIEW = "GET overview";

    static final Map<String, Call.Route> ALL = Map.of(
            OVERVIEW,
            ServiceRoutes::overview,
            "GET activity",
            call -> call.operations().log().latest(call.parameters().limit()),
            "POST handlers/pause",
            call -> {
                call.warren().pause(auditedHandler(call, "PAUSED"));
                return Call.DONE;
            },
            "POST handlers/resume",
            call -> {
                call.warren().resume(auditedHandler(call, "RESUMED"));
                return Call.DONE;
            });

    /** @param millis a monotonic time, from which the page computes rates */
    private record Overview(
            long millis,
            Map<String, Object> health,
            Statistics.Totals totals,
            List<Statistics.Queue> queues,
            List<Statistics.Handler> handlers) {}

    private ServiceRoutes() {}

    private static Overview overview(Call call) {
        Statistics statistics = call.operations().statistics();
        return new Overview(
                System.nanoTime() / 1_000_000,
                call.warren().health(),
                statistics.totals(),
                statistics.queues(),
                statistics.handlers());
    }

    private static String auditedHandler(Call call, String action) throws SQLException {
        String name = call.parameters().text("name");
        var names = call.operations().statistics().handlers().stream()
                .map(Statistics.Handler::name)
                .toList();
        if (!names.contains(name)) {
            throw Problem.notFound("There is no handler %s; the handlers are %s".formatted(name, names));
        }
        call.operations().log().record(action, "handler " + name, call.actor());
        return name;
    }
}
