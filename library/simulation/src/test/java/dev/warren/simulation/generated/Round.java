package dev.warren.simulation.generated;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warren;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Function;
import javax.sql.DataSource;

/** Runs some sagas together, all on the same keys, through a crash, a rolling release and a broker outage. */
final class Round implements AutoCloseable {

    private final TestVhost vhost = TestBroker.freshVhost();
    private final TestDatabase tables = TestDatabase.fresh();
    private final HikariDataSource sagas = (HikariDataSource) tables.pool();
    private final HikariDataSource partners =
            (HikariDataSource) TestDatabase.fresh().pool();
    private final List<AutoCloseable> running = new ArrayList<>();
    private final List<Ledger.Started> started = new ArrayList<>();
    private final Participants participants;
    private final Random random;
    private int keys;

    Round(List<Plan> plans, long seed) {
        sagas.setMaximumPoolSize(1);
        partners.setMaximumPoolSize(6);
        var byName = new TreeMap<String, Plan>();
        plans.forEach(it -> byName.put(it.name(), it));
        participants = new Participants(partners, byName, seed);
        random = new Random(seed);
    }

    /** Returns the number of instances that completed, and of those that failed. */
    List<Long> run() throws Exception {
        Sql.transact(partners, it -> Sql.update(it, Participants.TABLES));
        Warren partner =
                participants.service().broker(vhost.amqpUri().toString()).start();
        running.add(partner);
        partner.awaitBroker(Await.LIMIT);
        var crashing = start(Plan::oldRelease);
        var old = start(Plan::oldRelease);
        order(crashing, false, partner);
        order(old, false, partner);
        awaitProgress(random.nextInt(10));
        crashing.crash();

        var next = start(Plan::newRelease);
        order(next, true, partner);
        order(old, false, partner);
        order(next, true, partner);
        awaitProgress(random.nextInt(30));
        interruptBroker(old, next, partner);
        await().until(() -> count(partners, "endings where voucher is not null") > 0);
        old.warren.close();

        awaitEnd(next.warren, partner);
        assertThat(new Ledger(partners).wrongOutcomes(started)).isEmpty();
        assertThat(count(sagas, "dead_letters") + count(partners, "dead_letters"))
                .as("dead letters")
                .isZero();
        return List.of(count(partners, "endings where completed"), count(partners, "endings where not completed"));
    }

    private SagaProcess start(Function<Plan, SagaDefinition<?>> release) throws InterruptedException {
        var process = new SagaProcess(tables, vhost, participants, release);
        running.add(process);
        return process;
    }

    private void order(SagaProcess process, boolean isNew, Warren partner) throws SQLException {
        String key = "order-" + keys++;
        boolean extra = random.nextBoolean();
        var before = new Order.Old(key, extra, List.of());
        var after = new Order.New(key, extra, List.of(), "WINTER");
        process.warren.transact(it -> {
            for (Plan plan : participants.plans().values()) {
                started.add(new Ledger.Started(plan, isNew ? after : before));
                assertThat(
                                isNew
                                        ? process.warren.startSaga(it, plan.newRelease(), after)
                                        : process.warren.startSaga(it, plan.oldRelease(), before))
                        .isTrue();
            }
            return key;
        });
        boolean arrives = random.nextInt(5) > 0;
        partner.transact(it -> {
            partner.publish(it, new Messages.Touched(key));
            partner.publish(it, new Messages.Certain(key));
            if (arrives) {
                partner.publish(it, new Messages.Arrived(key));
            }
            return key;
        });
        Plan cancelled = started.get(
                        started.size() - 1 - random.nextInt(participants.plans().size()))
                .plan();
        if (isNew) {
            process.warren.transact(
                    it -> process.warren.cancelSaga(it, cancelled.newRelease(), key, "by the customer"));
        }
    }

    private void awaitProgress(int effects) throws SQLException {
        long before = count(partners, "effects");
        await().pollInterval(ofMillis(10))
                .until(() -> count(partners, "effects") >= before + effects
                        || count(sagas, "warren_sagas where step is not null") == 0);
    }

    /** Half of the outages are long enough to extend the timeouts. */
    private void interruptBroker(SagaProcess old, SagaProcess next, Warren partner) throws Exception {
        old.broker.cut();
        next.broker.cut();
        order(next, true, partner);
        String silence =
                "publishing where last_at < now() - interval '%s seconds'".formatted(random.nextBoolean() ? 6 : 0);
        await().until(() -> count(sagas, silence) == 1);
        old.broker.restore();
        next.broker.restore();
    }

    /** A late answer can reopen a saga, so it has ended only after a pass in which no message was handled. */
    private void awaitEnd(Warren service, Warren partner) throws Exception {
        long handled;
        do {
            handled = count(sagas, "inbox") + count(partners, "inbox");
            await().until(() -> service.sagas().waiting(), List::isEmpty);
            service.awaitIdle(Await.LIMIT);
            partner.awaitIdle(Await.LIMIT);
            await().until(() -> count(sagas, "outbox") + count(partners, "outbox") == 0);
        } while (handled != count(sagas, "inbox") + count(partners, "inbox"));
    }

    private static long count(DataSource database, String rows) throws SQLException {
        return Sql.select(database, "select count(*) from " + rows, row -> row.number("count"))
                .getFirst();
    }

    @Override
    public void close() throws InterruptedException, ExecutionException {
        try (vhost;
                sagas;
                partners;
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var closing = running.stream()
                    .<Callable<Object>>map(it -> () -> {
                        it.close();
                        return it;
                    })
                    .toList();
            for (var closed : threads.invokeAll(closing)) {
                closed.get();
            }
        }
    }
}
