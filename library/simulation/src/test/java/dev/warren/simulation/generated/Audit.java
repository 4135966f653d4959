package dev.warren.simulation.generated;

import dev.warren.Warren;
import dev.warren.messaging.database.Sql;
import dev.warren.simulation.generated.Customers.Purchase;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;

/**
 * Applies every check to every instance of a round that has ended.
 *
 * @param refused the sagas whose change the release check has refused
 */
record Audit(Report report, Timeline timeline, Set<String> refused, long seed) {

    static final String COMPLETED = "instances completed";
    static final String COMPENSATED = "instances compensated";

    void check(Systems systems, Warren service, List<Family> families, List<Purchase> purchases) throws SQLException {
        var tables = new Tables(systems.partners);
        for (Purchase purchase : purchases) {
            for (Plan plan : purchase.family().plans) {
                Evidence evidence = tables.of(plan, purchase.terms());
                check(evidence, purchase.release());
                if (evidence.endings().size() == 1) {
                    TraceChecks.read(evidence, service, systems.sagas).check(new Verdict(report, evidence, seed));
                }
            }
        }
        var plans = families.stream().flatMap(it -> it.plans.stream()).toList();
        for (Plan plan : plans) {
            report.count("definitions");
            boolean isRefused = refused.contains(plan.name());
            if (plan.change() == Plan.Change.NONE || plan.change() == Plan.Change.RENAMED_STEPS) {
                report.check(Rule.SAFE_CHANGE_IS_ACCEPTED, !isRefused, plan::toString);
            } else {
                report.count(plan.change() + (isRefused ? " refused" : " deployed"));
            }
        }
        checkDeadLetters(systems.sagas, plans);
        checkDeadLetters(systems.partners, plans);
    }

    private void check(Evidence evidence, Release<?> release) {
        var verdict = new Verdict(report, evidence, seed);
        verdict.check(Rule.ENDS_ONCE, evidence.endings().size() == 1, "the final events");
        if (evidence.endings().size() != 1) {
            return;
        }
        Plan plan = evidence.plan();
        var change = refused.contains(plan.name()) ? Plan.Change.NONE : plan.change();
        new Ledger(evidence, plan.startsOnEvent() ? null : release, change == Plan.Change.REMOVED_ALTERNATIVES)
                .check(verdict);
        new DeadlineChecks(evidence, verdict).check();
        new LateMessageChecks(evidence, verdict).check();
        new ContentChecks(evidence, verdict, change == Plan.Change.REMOVED_ALTERNATIVES).check();
        report.cover(timeline.metBy(evidence, change != Plan.Change.NONE));
        report.count(evidence.ending().completed() ? COMPLETED : COMPENSATED);
    }

    /** The only expected dead letter is an update that contradicts a step. */
    private void checkDeadLetters(DataSource database, List<Plan> plans) throws SQLException {
        for (String reason : Sql.select(database, "select reason from dead_letters", row -> row.text("reason"))) {
            report.check(
                    Rule.ONLY_UPDATES_ARE_REJECTED,
                    plans.stream()
                            .filter(Plan::mayRejectUpdates)
                            .anyMatch(it -> reason.contains("Saga %s cannot apply".formatted(it.name()))),
                    () -> "%s in round %s".formatted(reason, seed));
        }
    }
}
