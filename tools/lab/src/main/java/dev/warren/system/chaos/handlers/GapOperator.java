package dev.warren.system.chaos.handlers;

import dev.warren.Warren;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.Gap;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches an instance's health, records its alarms, and approves the recoveries that wait for an operator. */
final class GapOperator implements Runnable {

    private static final Logger log = LoggerFactory.getLogger(GapOperator.class);

    static final Duration INTERVAL = Duration.ofMillis(200);

    /** Each look at a gap reads the journal. */
    private static final int ROUNDS_BETWEEN_LOOKS = 10;

    /** A lost queue needs an approval too if its worker has been restarted. */
    private static final String WAITS = """
            select from warren_markers where gap_id = ? and gap_approved_by is null and gap_offset < 0 and (gap_undone
                or gap_offset = -2 and exists (select from warren_subscriptions where returned_at is not null))""";

    private final Warren warren;
    private final Alarms alarms;
    private final DataSource database;
    private int roundsWithGap;
    private String cause = "";

    GapOperator(Warren warren, DataSource database, Alarms alarms) {
        this.database = database;
        this.warren = warren;
        this.alarms = alarms;
    }

    @Override
    public void run() {
        try {
            var health = warren.health();
            Object report = health.getOrDefault("gap", health.get("suspectedGap"));
            if (report == null && roundsWithGap > 0) {
                roundsWithGap = 0;
                alarms.end();
            } else if (report != null
                    && (++roundsWithGap == 1 || !report.toString().startsWith(cause))) {
                cause = report.toString().split(":", 2)[0];
                alarms.raise(report.toString());
            } else if (report != null && roundsWithGap % ROUNDS_BETWEEN_LOOKS == 0) {
                approve();
            }
        } catch (IOException | SQLException | RuntimeException e) {
            log.warn("The operator failed and continues at the next interval: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Events that never reached the service must arrive without this. All workers must be running. */
    private void approve() throws IOException, SQLException, InterruptedException {
        Gap gap = warren.recovery().gap().orElse(null);
        if (gap != null
                && gap.unknown().stream().noneMatch(it -> it.contains("running instance"))
                && !Sql.select(database, WAITS, row -> true, gap.id()).isEmpty()) {
            log.warn("The operator approves the recovery of {}", gap);
            warren.recovery().recover(gap.id(), "chaos");
        }
    }
}
