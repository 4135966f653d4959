package dev.warren.console.internal;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.console.internal.Call.Route;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.connections.Failures;
import dev.warren.messaging.recovery.Gap;
import dev.warren.messaging.recovery.Recovery;
import dev.warren.messaging.recovery.RecoveryPeriod;
import dev.warren.messaging.recovery.RestoreReport;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** The routes for the events that are missing after a restore, a fail-over or a move to another broker. */
final class GapRoutes {

    static final List<Route> ALL = List.of(
            new Route("GET gap", GapRoutes::gap),
            new Route("POST gap/forecast", GapRoutes::forecast),
            new Route("POST period/forecast", call -> ofPeriod(call, false), "from", "to", "handler", "types"),
            new Route("POST period/recover", call -> ofPeriod(call, true), "from", "to", "handler", "types"),
            new Route("POST restore/plan", call -> ofRestore(call, false), "snapshot"),
            new Route("POST restore/recover", call -> ofRestore(call, true), "snapshot"),
            new Route("POST gap/lost-broker", GapRoutes::reportLostBroker),
            new Route("POST gap/{id}/recover", call -> done(recovery(call).recover(call.id(), call.actor()))),
            new Route("POST gap/{id}/dismiss", call -> done(recovery(call).dismiss(call.id(), call.actor()))));

    private record GapView(@JsonUnwrapped Gap gap, long missing, String description) {}

    private GapRoutes() {}

    private static Recovery recovery(Call call) {
        return call.warren().recovery();
    }

    private static GapView gap(Call call) throws SQLException, InterruptedException {
        try {
            Gap gap = recovery(call).gap().orElseThrow(() -> Problem.notFound("No gap is open"));
            return new GapView(gap, gap.missing(), gap.cause().description());
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** A forecast is audited because it runs handlers, whose work outside the transaction is not rolled back. */
    private static BulkRoutes.ForecastView forecast(Call call) throws SQLException, InterruptedException {
        call.operations().log().record("FORECAST", "missing events", call.actor());
        try {
            return BulkRoutes.ForecastView.of(recovery(call).forecast());
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static Object ofPeriod(Call call, boolean delivers) throws SQLException, InterruptedException {
        try {
            var period = new RecoveryPeriod(
                    time(call, "from"),
                    time(call, "to"),
                    call.parameters().optional("handler").orElse(null));
            Set<String> types = call.parameters()
                    .optional("types")
                    .map(it -> Set.copyOf(List.of(it.strip().split("[,\\s]+"))))
                    .orElse(null);
            if (delivers) {
                return types == null
                        ? recovery(call).recover(period, call.actor())
                        : recovery(call).recover(period, types, call.actor());
            }
            call.operations().log().record("FORECAST", "missing events", call.actor());
            return BulkRoutes.ForecastView.of(
                    types == null
                            ? recovery(call).forecast(period)
                            : recovery(call).forecast(period, types));
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw Problem.invalid(Failures.describe(e));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static RestoreReport ofRestore(Call call, boolean recovers) throws SQLException, InterruptedException {
        Instant snapshot = time(call, "snapshot");
        try {
            return recovers
                    ? recovery(call).recoverRestore(snapshot, call.actor())
                    : recovery(call).planRestore(snapshot);
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw Problem.invalid(Failures.describe(e));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static Object reportLostBroker(Call call) throws SQLException {
        recovery(call).reportLostBroker(call.actor());
        return Call.DONE;
    }

    private static Instant time(Call call, String name) {
        return Parameters.required(
                name, call.parameters().parsed(name, "a time such as 2026-11-21T08:00:00Z", Instant::parse));
    }

    private static Problem unreadable(IOException e) {
        return new Problem(503, "JOURNAL_UNAVAILABLE", "The journal cannot be read: " + BrokerFailures.describe(e));
    }

    private static Object done(boolean isChanged) {
        if (!isChanged) {
            throw new Problem(409, "CHANGED_MEANWHILE", "This gap is closed or has grown. Look at it again");
        }
        return Call.DONE;
    }
}
