package dev.warren.internal.runtime;

import dev.warren.internal.recovery.MarkerCheck;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** Runs all checks, one after the other. */
public final class DeploymentCheck {
    private final Deployment deployment;
    private final Duration timeout;
    private final Findings findings = new Findings();

    private DeploymentCheck(Deployment deployment, Duration timeout) {
        this.deployment = deployment;
        this.timeout = timeout;
    }

    /**
     * The queries for what a start would refuse.
     *
     * @param sagas returns the problems of the stored sagas
     * @param listeners returns the listeners that would be renamed
     * @param json returns why a starter's JSON would change
     * @param fields returns the published fields that this build lacks
     */
    public record Refusals(
            Sql.Work<List<String>> sagas,
            Sql.Work<List<String>> listeners,
            Sql.Work<List<String>> json,
            Sql.Work<List<String>> fields) {}

    /** @param timeout for each part */
    public static List<String> run(Deployment deployment, Refusals refusals, Duration timeout)
            throws InterruptedException {
        var check = new DeploymentCheck(deployment, timeout);
        check.broker(check.database(refusals));
        check.managementApi();
        return check.findings.lines();
    }

    /** Returns whether there is a connection. */
    private boolean database(Refusals refusals) throws InterruptedException {
        var database = new DatabaseCheck(deployment);
        if (!findings.run("the connection to the database", timeout, database::connection)) {
            findings.notChecked(
                    "the database, its pool and the stored sagas and events", "there is no connection to PostgreSQL");
            return false;
        }
        findings.run("the database's settings", timeout, database::settings);
        findings.run("the pool", timeout, database::pool);
        findings.run("the tables and migrations", timeout, it -> new TableCheck(deployment, it).run());
        query("STORED_SAGAS", "the stored sagas", refusals.sagas());
        query("RENAMED_LISTENER", "the listeners' names", refusals.listeners());
        query("EARLIER_JSON", "the JSON of earlier releases", refusals.json());
        query("REMOVED_FIELD", "the fields of the published events", refusals.fields());
        for (StoredEvents events : StoredEvents.all(deployment)) {
            findings.run("the " + events.name(), timeout, it -> events.check(deployment, samplingTime(), it));
        }
        return true;
    }

    private void query(String code, String subject, Sql.Work<List<String>> problems) throws InterruptedException {
        findings.run(
                subject,
                timeout,
                it -> RolledBack.run(deployment.database(), problems).forEach(problem -> it.add(code, problem)));
    }

    private void broker(boolean hasDatabase) throws InterruptedException {
        findings.run("the broker", timeout, it -> BrokerCheck.run(deployment, /* onlyOwnQueues= */ false, it));
        if (findings.has(BrokerCheck.UNAVAILABLE)) {
            findings.notChecked("the broker's permissions and queues, and the journal", "there is no connection");
        } else {
            findings.run(JournalSample.SUBJECT, timeout, it -> new JournalSample(deployment, samplingTime(), it).run());
            if (hasDatabase) {
                findings.run("whether the database and the broker have the same history", timeout, this::history);
            }
        }
    }

    private void history(Findings found) throws IOException, TimeoutException, SQLException, InterruptedException {
        var broker = deployment.connect(deployment.service().name() + " checks");
        try {
            new MarkerCheck(deployment.service(), deployment.database())
                    .run(broker)
                    .ifPresent(cause -> found.add(
                            cause.name(),
                            cause.description()
                                    + ". Check that the database and the broker belong together. If they do, start the"
                                    + " service, and recover or dismiss its gap"));
        } finally {
            new Probes(broker).close();
        }
    }

    private void managementApi() throws InterruptedException {
        var api = deployment.managementApi();
        if (!api.isConfigured()) {
            findings.notChecked("the broker's policies and limits", "messaging.management-uri is not set");
            return;
        }
        var limits = new LimitCheck(deployment, api);
        findings.run(PolicyCheck.SUBJECT, timeout, it -> PolicyCheck.run(deployment, api, it));
        findings.run("the limits of the virtual host", timeout, limits::ofVhost);
        findings.run("the limits of the broker user", timeout, limits::ofUser);
    }

    /** Leaves time to report what was read. */
    private Duration samplingTime() {
        return timeout.dividedBy(3);
    }
}
