package dev.warren.simulation.generated;

import dev.warren.Warren;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaInstance.HistoryEntry;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.sql.DataSource;

/**
 * Checks that each message for an instance has had an effect, or shows in its history or as a dead letter.
 *
 * @param rejected the event types of the instance's dead letters
 */
record TraceChecks(Evidence evidence, List<HistoryEntry> history, List<String> rejected) {

    private static final Map<Feature, String> UPDATES = Map.of(
            Feature.UPDATE,
            "Repriced",
            Feature.ORDERED_UPDATE,
            "Revised",
            Feature.LIMITED_UPDATE,
            "Bid",
            Feature.STARTING_UPDATE,
            "Offered");

    static TraceChecks read(Evidence evidence, Warren service, DataSource database) throws SQLException {
        String saga = evidence.plan().name();
        String key = evidence.terms().key();
        String letters =
                "select type from dead_letters where handler = ? and strpos(convert_from(body, 'UTF8'), ?) > 0";
        return new TraceChecks(
                evidence,
                service.sagas().find(saga, key).orElseThrow().history(),
                Sql.select(database, letters, row -> row.text("type"), "sagas/saga." + saga, '"' + key + '"'));
    }

    void check(Verdict verdict) {
        UPDATES.forEach((feature, kind) -> {
            if (evidence.plan().has(feature)) {
                long withoutEffect = evidence.sent(kind)
                        .filter(it -> !evidence.ending().basket().updates().contains(it.value()))
                        .count();
                long ignored = history.stream()
                        .flatMap(it -> it.actions().stream())
                        .filter(it -> it.startsWith("ignored: ") && it.contains(kind))
                        .count();
                long parked = rejected.stream()
                        .filter(it -> it.contains(kind.toLowerCase(Locale.ROOT)))
                        .count();
                verdict.check(
                        Rule.MESSAGE_LEAVES_A_TRACE,
                        withoutEffect == ignored + parked,
                        List.of(kind, history, rejected));
            }
        });
        if (evidence.plan().has(Feature.CANCEL_EVENT)) {
            checkEntries(verdict, "cancel", evidence.sent("Cancelled").count());
        }
        var replies = evidence.sent().stream()
                .filter(it ->
                        it.value().startsWith(Basket.receipt(evidence.plan().name(), "")))
                .map(Evidence.Sent::kind)
                .toList();
        replies.stream()
                .distinct()
                .forEach(kind -> checkEntries(
                        verdict, kind, replies.stream().filter(kind::equals).count()));
    }

    private void checkEntries(Verdict verdict, String input, long sent) {
        long entries = history.stream().filter(it -> it.input().endsWith(input)).count();
        verdict.check(Rule.MESSAGE_LEAVES_A_TRACE, entries >= sent, List.of(input, history));
    }
}
