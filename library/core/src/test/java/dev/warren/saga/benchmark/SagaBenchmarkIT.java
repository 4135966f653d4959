package dev.warren.saga.benchmark;

import static dev.warren.saga.Trips.*;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.internal.servers.RabbitNode;
import dev.warren.local.internal.servers.TestNodes;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.ReplyMatching;
import dev.warren.saga.Trips.*;
import dev.warren.saga.benchmark.Partners.TripRequested;
import dev.warren.saga.benchmark.TripDecider.Input;
import dev.warren.saga.benchmark.TripDecider.Signal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;

/**
 * Prints the throughput and the CPU time of the manual's saga, as a definition and as a hand-written decider.
 *
 * <p>Run it with {@code -Dwarren.benchmark=true -Dtest.flags=-XX:TieredStopAtLevel=4}. The figures are medians of
 * alternating rounds, with 1,000 open sagas. The participants share the JVM and store nothing. The decider stores no
 * history, running calls or indexes for operators. On two virtual cores with RabbitMQ 3.10, the definition reached 80%
 * of its throughput, with 2.5 CPU-ms per saga against 1.9.
 */
@EnabledIfSystemProperty(named = "warren.benchmark", matches = "true", disabledReason = "it only measures")
@ExtendWith(NeedsLocalNode.class)
class SagaBenchmarkIT {

    private static final int SAGAS = Integer.getInteger("warren.sagas", 10_000);
    private static final int WARM_UPS = 2;
    private static final int ROUNDS = Integer.getInteger("warren.rounds", 3);

    @AutoClose
    private final RabbitNode broker = TestNodes.dedicated();

    @AutoClose
    private final HikariDataSource definitionDatabase =
            (HikariDataSource) TestDatabase.fresh().pool();

    @AutoClose
    private final HikariDataSource deciderDatabase =
            (HikariDataSource) TestDatabase.fresh().pool();

    /** The CPU times are in milliseconds per saga. */
    private record Round(double perSecond, double service, double database, double broker) {}

    @Test
    void a_definition_is_compared_with_a_hand_written_decider() throws Exception {
        ((Logger) LoggerFactory.getLogger("dev.warren")).setLevel(Level.WARN);
        var definitionRounds = new ArrayList<Round>();
        var deciderRounds = new ArrayList<Round>();
        try (Warren definition = startDefinition();
                Warren decider = startDecider();
                Partners ofDefinition = partners(definition, "definition");
                Partners ofDecider = partners(decider, "decider")) {
            for (int round = 0; round < WARM_UPS + ROUNDS; round++) {
                definitionRounds.add(measure("definition", ofDefinition));
                deciderRounds.add(measure("decider", ofDecider));
            }
        }
        Round definition = median(definitionRounds);
        Round decider = median(deciderRounds);
        print("median of definition", definition);
        print("median of decider", decider);
        System.out.printf("The definition reaches %.0f%%%n", 100 * definition.perSecond() / decider.perSecond());
    }

    private Warren startDefinition() throws InterruptedException {
        return service("definition", definitionDatabase)
                // The partners answer the decider too, so they name no command.
                .saga(TRIP.matchReplies(ReplyMatching.FINAL_EVENTS_BY_KEY)
                        .startsOn(TripRequested.class, it -> new Trip(it.trip(), it.cents(), null)))
                .effect(CHARGE, (trip, key) -> {})
                .effect(REFUND, (trip, key) -> {})
                .start();
    }

    private Warren startDecider() throws InterruptedException, SQLException {
        Sql.transact(deciderDatabase, it -> Sql.update(it, TripTable.CREATE));
        return service("decider", deciderDatabase)
                .consumes(TripRequested.class, RoomReserved.class, RoomRefused.class)
                .consumes(FlightBooked.class, FlightRefused.class)
                .publishes(ReserveRoom.class, ReleaseRoom.class, BookFlight.class, CancelFlight.class)
                .publishes(TripBooked.class, TripCancelled.class)
                .start(
                        new TripDecider(),
                        new TripTable(),
                        call -> new Input(call.trip(), call.isRefund() ? Signal.REFUNDED : Signal.CHARGED))
                .warren();
    }

    private WarrenBuilder service(String vhost, DataSource database) {
        broker.admin().createVhost(vhost);
        return Warren.service("agency")
                .database(database)
                .broker(broker.admin().connections("127.0.0.1", broker.amqpPort(), vhost));
    }

    private Partners partners(Warren service, String vhost) throws Exception {
        service.awaitBroker(Await.LIMIT);
        return new Partners(broker.admin()
                .connections("127.0.0.1", broker.amqpPort(), vhost)
                .newConnection());
    }

    private Round measure(String name, Partners partners) throws Exception {
        var service = CpuTime.ofThisJvm();
        var database = CpuTime.ofServer(deciderDatabase);
        var node = CpuTime.withChildren(broker.process().orElseThrow().pid());
        long began = System.nanoTime();
        partners.book(SAGAS);
        double seconds = (System.nanoTime() - began) / 1e9;
        var round =
                new Round(SAGAS / seconds, service.millisPer(SAGAS), database.millisPer(SAGAS), node.millisPer(SAGAS));
        print(name, round);
        return round;
    }

    private static Round median(List<Round> all) {
        var measured = all.subList(WARM_UPS, all.size());
        return new Round(
                median(measured, Round::perSecond),
                median(measured, Round::service),
                median(measured, Round::database),
                median(measured, Round::broker));
    }

    private static double median(List<Round> rounds, ToDoubleFunction<Round> value) {
        return rounds.stream().mapToDouble(value).sorted().toArray()[rounds.size() / 2];
    }

    private static void print(String name, Round round) {
        System.out.printf(
                Locale.ROOT,
                "%-20s %5.0f sagas/s; CPU-ms per saga: JVM %.2f, database %.2f, broker %.2f%n",
                name,
                round.perSecond(),
                round.service(),
                round.database(),
                round.broker());
    }
}
