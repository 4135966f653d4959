package dev.warren.simulation.generated;

import static org.awaitility.Awaitility.await;

import dev.warren.Warren;
import dev.warren.simulation.generated.Customers.Purchase;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Takes the instances of many sagas through a pause, a crash, a rolling release, a broker outage, and downtime that
 * ends with changed definitions. New instances start before each of these, and older ones run on through them.
 */
final class Round {

    private final Timeline timeline = new Timeline();
    private final List<Family> families;
    private final Systems systems;
    private final long seed;
    private final Random random;
    private Customers customers;

    Round(List<Family> families, Systems systems, long seed) {
        this.families = families;
        this.systems = systems;
        this.seed = seed;
        random = new Random(seed);
    }

    void run(Report report) throws Exception {
        var crashing = systems.start(Release.FIRST, Set.of());
        var old = systems.start(Release.FIRST, Set.of());
        Warren partner = systems.startPartner();
        customers = new Customers(families, partner, seed);

        Instant began = Instant.now();
        pause(crashing, old);
        crash(crashing);
        timeline.endsNow(Feature.TWO_INSTANCES, began);

        var next = systems.start(Release.SECOND, Set.of());
        rollOut(old, next);
        stop(next);

        Set<String> refused = systems.refusals(Release.THIRD);
        var last = systems.start(Release.THIRD, refused);
        customers.catchUp();
        systems.awaitEnd(last.warren, partner);
        new Audit(report, timeline, refused, seed).check(systems, last.warren, families, customers.all);
    }

    private void pause(SagaProcess first, SagaProcess second) throws Exception {
        var running = orderAndLetRun(first);
        first.pause();
        second.pause();
        Instant began = Instant.now();
        customers.changeTheirMinds(running);
        customers.changeTheirMinds(customers.order(second));
        awaitDeadlines();
        customers.comeLate(running);
        timeline.endsNow(Feature.PAUSE, began);
        first.resume();
        second.resume();
        customers.catchUp();
    }

    private void crash(SagaProcess process) throws Exception {
        customers.changeTheirMinds(orderAndLetRun(process));
        Instant began = Instant.now();
        process.crash();
        timeline.endsNow(Feature.CRASH, began);
    }

    private void rollOut(SagaProcess old, SagaProcess next) throws Exception {
        Instant began = Instant.now();
        var ofOld = customers.order(old);
        var ofNext = orderAndLetRun(next);
        customers.changeTheirMinds(ofOld);
        customers.changeTheirMinds(ofNext);
        customers.cancelSome(ofOld, next);
        interruptBroker(old, next);
        customers.catchUp();
        await().until(() -> Systems.count(systems.partners, "endings where voucher is not null") > 0);
        timeline.endsNow(Feature.ROLLING_RELEASE, began);
        old.warren.close();
    }

    /** Half of the outages are long enough to extend the timeouts. */
    private void interruptBroker(SagaProcess old, SagaProcess next) throws Exception {
        old.broker.cut();
        next.broker.cut();
        Instant began = Instant.now();
        var purchases = customers.order(next);
        customers.changeTheirMinds(purchases);
        customers.cancelSome(purchases, next);
        String silence =
                "publishing where last_at < now() - interval '%s seconds'".formatted(random.nextBoolean() ? 6 : 0);
        await().until(() -> Systems.count(systems.sagas, silence) == 1);
        timeline.endsNow(Feature.BROKER_OUTAGE, began);
        old.broker.restore();
        next.broker.restore();
        next.warren.awaitBroker(Deployment.STARTUP_LIMIT);
    }

    private void stop(SagaProcess process) throws Exception {
        var running = orderAndLetRun(process);
        var fresh = customers.order(process);
        if (random.nextBoolean()) {
            process.crash();
        } else {
            process.warren.close();
        }
        Instant began = Instant.now();
        customers.changeTheirMinds(running);
        customers.changeTheirMinds(fresh);
        awaitDeadlines();
        customers.comeLate(running);
        customers.comeLate(fresh);
        timeline.endsNow(Feature.DOWNTIME, began);
    }

    /** Lets the instances get to different steps. */
    private List<Purchase> orderAndLetRun(SagaProcess process) throws SQLException {
        var purchases = customers.order(process);
        letPass(Duration.ofMillis(200 + random.nextInt(1_000)));
        return purchases;
    }

    /** Waits until every sleep, timeout and reminder that has begun is due. */
    private void awaitDeadlines() {
        letPass(Customers.LONG_NAP);
    }

    /** The passing of time is an input here. No check assumes that anything has happened meanwhile. */
    private static void letPass(Duration time) {
        Instant end = Instant.now().plus(time);
        await().until(() -> Instant.now().isAfter(end));
    }
}
