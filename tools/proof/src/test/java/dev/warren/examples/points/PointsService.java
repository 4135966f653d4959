package dev.warren.examples.points;

import static dev.warren.messaging.Decision.become;
import static dev.warren.messaging.database.Table.column;
import static dev.warren.messaging.database.Table.fixed;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import dev.warren.events.EventContract;
import dev.warren.events.OrderEvent.OrderConfirmed;
import dev.warren.events.UserId;
import dev.warren.messaging.Commands;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Messaging;
import dev.warren.messaging.Participant;
import dev.warren.messaging.States;
import dev.warren.messaging.database.Table;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.joda.money.Money;

/** The manual's fifth service. */
// manual:begin
@Factory
public class PointsService {

    public static final Participant PARTICIPANT =
            new Participant("points-service", "points", Set.of("order.confirmed.v1")).catchingUp();

    record Points(UserId user, long points) {}

    record Earned(UserId user, Money total) {}

    /** Pure: what an input means for the state. */
    static final class PointsDecider implements Decider<UserId, Points, Earned, Void> {

        @Override
        public Earned hear(Object event, long sequence) {
            var confirmed = (OrderConfirmed) event;
            return new Earned(confirmed.userId(), confirmed.total());
        }

        @Override
        public UserId key(Earned earned) {
            return earned.user();
        }

        @Override
        public Decision<Points, Void> decide(Points state, Earned earned, Instant now) {
            long before = state == null ? 0 : state.points();
            return become(new Points(earned.user(), before + earned.total().getAmountMajorLong()));
        }
    }

    /** Reads and writes in the transaction of the batch. */
    static final class PointsTable implements States<UserId, Points, Earned> {

        private static final Table<Points> POINTS = new Table<>(
                "points",
                row -> new Points(new UserId(row.id("user_id")), row.number("points")),
                fixed("user_id", "uuid", points -> points.user().value()),
                column("points", "bigint", Points::points));

        @Override
        public Map<UserId, Points> load(Connection transaction, Collection<Earned> inputs) throws SQLException {
            var users = inputs.stream().map(earned -> earned.user().value()).collect(toSet());
            return POINTS.lock(transaction, users).stream().collect(toMap(Points::user, points -> points));
        }

        @Override
        public void save(Connection transaction, Collection<Change<Points>> changes) throws SQLException {
            POINTS.save(transaction, changes);
        }
    }

    @Context
    Commands<Earned, Points> points(Messaging messaging) {
        return messaging.serve(PARTICIPANT, EventContract.IMPERSONAL, new PointsDecider(), new PointsTable());
    }
}
// manual:end
