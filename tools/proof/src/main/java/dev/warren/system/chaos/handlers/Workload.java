package dev.warren.system.chaos.handlers;

import dev.warren.Warren;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.RefusedException;
import dev.warren.system.chaos.handlers.JobEvents.Sequenced;
import dev.warren.system.chaos.handlers.JobEvents.Submitted;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What an instance does besides handling: it publishes messages, and acts as the operator of the ordered handler. */
record Workload(Warren warren, DataSource database, Path folder) implements Runnable {

    private static final Logger log = LoggerFactory.getLogger(Workload.class);

    /** Nothing is published while a file of this name is in the run's folder. */
    static final String STOP_FILE = "stop-publishing";

    static final Duration INTERVAL = Duration.ofMillis(500);

    /** Messages in one transaction, so that batches form and ordered events have to wait. */
    private static final int BURST = 4;

    private static final int SUBJECTS = 13;
    private static final int ROLL_BACK_ONE_IN = 11;

    @Override
    public void run() {
        try {
            if (!Files.exists(folder.resolve(STOP_FILE))) {
                publishBurst();
            }
            discardOrderedDeadLetters();
        } catch (SQLException | RuntimeException e) {
            log.warn("The workload failed and continues at the next interval: {}", e.toString());
        }
    }

    private void publishBurst() throws SQLException {
        try (Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            long burst = Sql.select(connection, "select nextval('bursts')", row -> row.number("nextval"))
                    .getFirst();
            long subject = burst % SUBJECTS;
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
        String parked = "select id from dead_letters where status = 'PARKED' and handler = ?";
        for (var id : Sql.select(database, parked, row -> row.id("id"), JobService.NAME + "/" + HandlerKind.ORDERED)) {
            try {
                warren.deadLetters().discard(id, "release its successors", "chaos");
            } catch (RefusedException e) {
                log.debug("Dead letter {} was already discarded by the other service instance", id, e);
            }
        }
    }
}
