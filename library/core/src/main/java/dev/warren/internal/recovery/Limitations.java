package dev.warren.internal.recovery;

import dev.warren.internal.health.Declared;
import dev.warren.internal.health.Peers;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Instant;
import java.util.TreeSet;

/** Describes the handlers and event types about which the journal cannot tell everything. */
final class Limitations {

    private Limitations() {}

    static void describe(RecoveryContext context, Selection.Scope scope, Subscriptions stored, Peers peers, Tally tally)
            throws SQLException {
        Participant service = context.service();
        if (scope.isOtherBroker()
                && !(service.consumes().isEmpty() && context.running(peers).isEmpty())) {
            tally.lacksPeriod(
                    "If the broker was replaced or has lost its data, the events that were still waiting there are unknown");
        }
        var unjournalled = new TreeSet<>(service.consumes());
        unjournalled.removeIf(
                it -> !context.unjournalled().contains(it) && !service.routes().hasSource(it));
        peers.lacking(Declared.Kind.UNJOURNALLED).forEach(it -> unjournalled.add(it.name()));
        if (!unjournalled.isEmpty()) {
            tally.unknown("The journal does not keep %s, so missing events of these types are unknown"
                    .formatted(String.join(", ", unjournalled)));
        }
        var aliased = new TreeSet<>(context.contract().aliases().values());
        aliased.retainAll(service.consumes());
        if (!aliased.isEmpty()) {
            tally.unknown(
                    "The journal does not keep the messages that arrive under an alias of %s, so missing ones are unknown"
                            .formatted(String.join(", ", aliased)));
        }
        String isRecent = "select from /*warren.*/caught_up where at > ?";
        if (service.catchesUp()
                && !Sql.select(context.database(), isRecent, it -> true, scope.completeUntil())
                        .isEmpty()) {
            tally.unknown(
                    "Past events of the catch-up may have been in the queues, and are not compared. To repeat the catch-up, delete the row in caught_up and restart the service");
        }
        Instant drained = scope.completeUntil().plus(MarkerTable.MARGIN);
        for (var other : stored.otherThan(context.running(peers), drained)) {
            tally.unknown("Every running instance lacks the handler %s of %s, so its events are not delivered"
                    .formatted(other.subscriber(service).recipient().label(), other.type()));
        }
    }
}
