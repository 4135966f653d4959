package dev.warren.system.chaos.handlers;

import dev.warren.Warren;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.RefusedException;
import dev.warren.system.chaos.handlers.JobEvents.Noted;
import dev.warren.system.chaos.handlers.JobEvents.Sequenced;
import dev.warren.system.chaos.handlers.JobEvents.Submitted;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What an instance does besides handling: it publishes messages, and acts as the operator of the ordered handler. */
record JobPublisher(Warren warren, DataSource database, Path folder) implements Runnable {

    private static final Logger log = LoggerFactory.getLogger(JobPublisher.class);

    /** Nothing is published while a file of this name is in the run's folder. */
    static final String STOP_FILE = "stop-publishing";

    /** Messages in one transaction, so that batches form and ordered events have to wait. */
    static final int BURST = 4;

    private static final int SUBJECTS = 13;
    private static final int ROLL_BACK_ONE_IN = 11;

    /** After a restore, the events before a dead letter may be undone, and discarding it would let later ones overtake them. */
    private static final String PARKED_IN_TURN = """
            with letters as (
                select id, status, (convert_from(body, 'UTF8')::json ->> 'message')::bigint as number
                from dead_letters where handler = ?)
            select id from letters join messages as parked using (number)
            where status = 'PARKED' and not exists (
                select from messages as earlier
                where earlier.subject = parked.subject and earlier.position < parked.position
                    and earlier.number not in (select message from effects where handler = 'ORDERED')
                    and earlier.number not in (select number from letters where status <> 'PARKED'))""";

    @Override
    public void run() {
        try {
            if (!Files.exists(folder.resolve(STOP_FILE))) {
                publishBurst();
            }
            discardOrderedDeadLetters();
        } catch (SQLException | RuntimeException e) {
            log.warn("The publisher failed and continues at the next interval: {}", e.toString());
        }
    }

    private void publishBurst() throws SQLException {
        try (Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            long burst = Sql.select(connection, "select nextval('bursts')", row -> row.number("nextval"))
                    .getFirst();
            long subject = burst % SUBJECTS;
            warren.publish(connection, new Noted(burst * BURST));
            for (long message = burst * BURST; message < (burst + 1) * BURST; message++) {
                warren.publish(connection, new Submitted(message));
                warren.publish(connection, new Sequenced(subject, message));
                // The subject is locked until the commit, so the generated position is the commit order.
                Sql.update(connection, "insert into messages (number, subject) values (?, ?)", message, subject);
            }
            if (burst % ROLL_BACK_ONE_IN == 0) {
                connection.rollback();
            } else {
                connection.commit();
            }
        }
    }

    /** A parked ordered event holds back its successors until it is discarded. */
    private void discardOrderedDeadLetters() throws SQLException {
        String handler = JobService.NAME + "/" + HandlerKind.ORDERED;
        for (var id : Sql.select(database, PARKED_IN_TURN, row -> row.id("id"), handler)) {
            try {
                warren.deadLetters().discard(id, "release its successors", "chaos");
            } catch (RefusedException e) {
                log.debug("Dead letter {} was already discarded by the other service instance", id, e);
            }
        }
    }
}
