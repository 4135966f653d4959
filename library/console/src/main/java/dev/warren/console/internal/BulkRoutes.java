package dev.warren.console.internal;

import dev.warren.console.internal.Call.Route;
import dev.warren.internal.deadletters.DeadLetterGroups;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Forecast;
import dev.warren.messaging.deadletters.Redrive;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The routes for several parked dead letters, which are selected by {@code group}, or else by {@code type} and {@code reason}. */
final class BulkRoutes {

    static final List<Route> ALL = List.of(
            new Route(
                    "GET dead-letters/selection",
                    call -> Selection.of(selected(call)),
                    "group",
                    "status",
                    "type",
                    "reason"),
            new Route("POST dead-letters/forecast", BulkRoutes::forecast, "group", "status", "type", "reason", "force"),
            new Route(
                    "POST dead-letters/redrive",
                    BulkRoutes::redrive,
                    "group",
                    "status",
                    "type",
                    "reason",
                    "force",
                    Selection.PARAMETER),
            new Route("POST dead-letters/discard", BulkRoutes::discard, "group", "reason", Selection.PARAMETER),
            new Route(
                    "GET dead-letters/redrives",
                    call -> call.warren()
                            .deadLetters()
                            .redrives(call.parameters().limit()),
                    "limit"),
            new Route("POST dead-letters/redrives/{id}/stop", BulkRoutes::stop),
            new Route(
                    "GET dead-letters/redrives/{id}",
                    call -> call.warren().deadLetters().findRedrive(call.id())));

    record ForecastView(
            long matching,
            long handled,
            Map<String, Long> failing,
            long skipped,
            List<String> warnings,
            String summary) {

        static ForecastView of(Forecast it) {
            return new ForecastView(
                    it.matching(), it.handled(), it.failing(), it.skipped(), it.warnings(), it.toString());
        }
    }

    private BulkRoutes() {}

    /** @param filters the parameters that cannot be combined with a group */
    static Optional<Long> group(Call call, String... filters) {
        Optional<Long> group = call.parameters().number("group");
        if (group.isPresent()) {
            requireParked(call);
            for (String name : filters) {
                if (call.parameters().content(name).isPresent()) {
                    throw Problem.invalid("group cannot be combined with %s. Remove one of them".formatted(name));
                }
            }
        }
        return group;
    }

    private static void requireParked(Call call) {
        var status =
                call.parameters().constant("status", DeadLetter.Status.class).orElse(DeadLetter.Status.PARKED);
        if (status != DeadLetter.Status.PARKED) {
            throw Problem.invalid(
                    "This applies only to parked dead letters, so status must be PARKED but was " + status);
        }
    }

    private static List<UUID> selected(Call call) throws SQLException {
        requireParked(call);
        Optional<Long> group = group(call, "type", "reason");
        return group.isPresent() ? members(call, group.get()) : letters(call).matching(DeadLetterRoutes.filter(call));
    }

    private static List<UUID> members(Call call, long group) throws SQLException {
        if (!DeadLetterRoutes.areGrouped(call)) {
            throw new Problem(
                    503, "INDEX_NOT_READY", "The dead letters are still being grouped. Try again in a minute");
        }
        return letters(call).oldest(group, Integer.MAX_VALUE);
    }

    /** A forecast is audited because it runs handlers, whose work outside the transaction is not rolled back. */
    private static ForecastView forecast(Call call) throws SQLException, InterruptedException {
        boolean force = call.parameters().flag("force");
        long most = group(call).isPresent() ? DeadLetterGroups.MOST_COUNTED : Long.MAX_VALUE;
        List<UUID> ids = selected(call).stream().limit(most).toList();
        call.operations().log().record("FORECAST", "dead letters", call.actor());
        return ForecastView.of(letters(call).forecast(ids, force));
    }

    private static Redrive redrive(Call call) throws SQLException {
        boolean force = call.parameters().flag("force");
        List<UUID> ids = selected(call);
        // A running redrive has changed the selection, and is the better answer to a repeated request.
        letters(call).requireNoRedrive();
        return letters(call).redrive(Selection.confirmed(call.parameters(), ids), force, call.actor());
    }

    private static Redrive stop(Call call) throws SQLException {
        if (call.warren().deadLetters().findRedrive(call.id()).status() == Redrive.Status.RUNNING) {
            call.operations().log().record("STOPPED", "redrive " + call.id(), call.actor());
        }
        return call.warren().deadLetters().stopRedrive(call.id(), call.actor());
    }

    private static Object discard(Call call) throws SQLException {
        String reason = call.parameters().text("reason");
        List<UUID> ids =
                Selection.confirmed(call.parameters(), members(call, Parameters.required("group", group(call))));
        return Map.of("discarded", letters(call).discard(ids, reason, call.actor()));
    }

    private static DeadLetterGroups letters(Call call) {
        return call.operations().deadLetterGroups();
    }
}
