package dev.warren.simulation.generated;

import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warren;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.awaitility.core.ConditionTimeoutException;

/** The broker, the databases and the processes of one round. */
final class Systems implements AutoCloseable {

    /** An instance that is stuck has no final event, which the checks report. */
    private static final String MOVING = """
            warren_sagas where deadline < now() + interval '1 hour'
                or (saga, key) in (select saga, key from warren_saga_calls)""";

    private static final Pattern SAGA_NAME = Pattern.compile("\\bsaga[0-9]+\\b");

    final HikariDataSource partners = (HikariDataSource) TestDatabase.fresh().pool();
    private final TestDatabase tables = TestDatabase.fresh();
    final HikariDataSource sagas = (HikariDataSource) tables.pool();
    private final TestVhost vhost = TestBroker.freshVhost();
    private final List<AutoCloseable> running = new ArrayList<>();
    private final List<Family> families;
    private final Participants participants;

    Systems(List<Family> families, long seed) {
        this.families = families;
        sagas.setMaximumPoolSize(2);
        partners.setMaximumPoolSize(10);
        participants = new Participants(partners, families, seed);
    }

    /** To be called after {@link #start}, whose definitions show which events the sagas consume. */
    Warren startPartner() throws InterruptedException, SQLException {
        var service = participants.service().broker(vhost.amqpUri().toString());
        families.forEach(it -> participants.addSagas(service, it));
        Warren partner = service.start();
        running.add(partner);
        partner.awaitBroker(Await.LIMIT);
        Sql.transact(partners, it -> Sql.update(it, Participants.TABLES + ";" + Journal.TABLES));
        return partner;
    }

    SagaProcess start(Release<?> release, Set<String> refused) throws InterruptedException {
        var process = new SagaProcess(tables, vhost, new Deployment(families, participants, release, refused));
        running.add(process);
        return process;
    }

    /** Returns the sagas for which the release check refuses a release. */
    Set<String> refusals(Release<?> release) throws SQLException {
        return new Deployment(families, participants, release, Set.of())
                .service(sagas).checkSagas().stream()
                        .flatMap(it -> SAGA_NAME.matcher(it).results())
                        .map(it -> it.group())
                        .collect(Collectors.toSet());
    }

    /** A late answer can reopen a saga, so it has ended only after a pass in which no message was handled. */
    void awaitEnd(Warren service, Warren partner) throws Exception {
        long handled;
        do {
            handled = count(sagas, "inbox") + count(partners, "inbox");
            if (!comesToRest(service)) {
                break;
            }
            service.awaitIdle(Await.LIMIT);
            partner.awaitIdle(Await.LIMIT);
            await().until(() -> count(partners, MOVING) + count(sagas, "outbox") + count(partners, "outbox") == 0);
            service.awaitIdle(Await.LIMIT);
        } while (discardDeadLetters(service) || handled != count(sagas, "inbox") + count(partners, "inbox"));
        String active =
                "select concat_ws(' ', saga, key, deadline, progress) as row from warren_sagas where step is not null";
        Sql.select(sagas, active, row -> row.text("row")).forEach(it -> System.out.println("Has not ended: " + it));
    }

    /** Waits for as long as instances keep ending, so that a slow machine only takes longer. */
    private boolean comesToRest(Warren service) throws Exception {
        for (long left = count(sagas, MOVING); left > 0; left = count(sagas, MOVING)) {
            long before = left;
            try {
                await().until(() -> discardDeadLetters(service) || count(sagas, MOVING) < before);
            } catch (ConditionTimeoutException stuck) {
                return false;
            }
        }
        return true;
    }

    /** Like an operator: a rejected update holds back the ordered ones after it, and with them the deadlines. */
    private boolean discardDeadLetters(Warren service) throws SQLException {
        var parked = Sql.select(sagas, "select id from dead_letters where status = 'PARKED'", row -> row.id("id"));
        for (UUID id : parked) {
            service.deadLetters().discard(id, "too late", "operator");
        }
        return !parked.isEmpty();
    }

    static long count(DataSource database, String rows) throws SQLException {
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
