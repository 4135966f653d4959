package dev.warren.simulation.generated;

import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import javax.sql.DataSource;

/** Judges each instance by the participants' tables alone. */
record Ledger(DataSource participants) {

    /** An instance that the test has started. */
    record Started(Plan plan, Order data) {}

    private record Ending(boolean completed, String voucher, String receipts) {}

    List<String> wrongOutcomes(List<Started> instances) throws SQLException {
        var wrong = new ArrayList<String>();
        for (Started it : instances) {
            for (String fault : faults(it.plan(), it.data())) {
                wrong.add("%s: %s in %s".formatted(it.data(), fault, it.plan()));
            }
        }
        return wrong;
    }

    private List<String> faults(Plan plan, Order order) throws SQLException {
        var endings = Sql.select(
                participants,
                "select * from endings where saga = ? and key = ?",
                row -> new Ending(row.flag("completed"), row.text("voucher"), row.text("receipts")),
                plan.name(),
                order.key());
        if (endings.size() != 1) {
            return List.of("the final events are " + endings);
        }
        Ending ending = endings.getFirst();
        var times = new HashMap<String, Long>();
        Sql.select(
                        participants,
                        "select step, times from effects where saga = ? and key = ?",
                        row -> Map.entry(row.text("step"), row.number("times")),
                        plan.name(),
                        order.key())
                .forEach(it -> times.put(it.getKey(), it.getValue()));
        var faults = new ArrayList<String>();
        var receipts = new TreeSet<String>();
        for (Part part : plan.parts()) {
            var actual = part.requests().stream()
                    .map(it -> times.getOrDefault(it, 0L))
                    .toList();
            if (!isRight(part, order, ending.completed(), actual)) {
                faults.add("%s is in effect %s times after %s".formatted(part.name(), actual, ending));
            }
            part.requests().stream()
                    .filter(it -> part.action() != Part.Action.NOTIFY && times.getOrDefault(it, 0L) > 0)
                    .forEach(it -> receipts.add(Participants.receipt(plan.name(), it)));
        }
        if (times.containsKey(Plan.OWN)
                != (!ending.completed() && plan.extras().contains(Plan.Extra.ONLY_COMPENSATES))) {
            faults.add("the caller's own step is not as it should be after " + ending);
        }
        if (!Objects.equals(ending.voucher(), order.voucher())
                || (ending.completed() && !ending.receipts().equals(receipts.toString()))) {
            faults.add("the data ended as " + ending);
        }
        return faults;
    }

    /** @param times how often each of the step's requests is in effect */
    private static boolean isRight(Part part, Order order, boolean completed, List<Long> times) {
        long sum = times.stream().mapToLong(it -> it).sum();
        if (times.stream().anyMatch(it -> it > 1)) {
            return false;
        }
        if (!completed) {
            return sum == 0
                    || (part.compensation() == Part.Compensation.NOT_NEEDED
                            && part.construct() != Part.Construct.PIVOT);
        }
        // Either release may have finished an instance that the old one started.
        if (part.action() == Part.Action.WAIT || (part.name().equals(Plan.ADDED) && order instanceof Order.Old)) {
            return true;
        }
        return switch (part.construct()) {
            case CONDITION -> sum == (order.extra() ? 1 : 0);
            case ALTERNATIVE -> sum == 1;
            // The receipts show whether the saga knows of it.
            case CONTINUES_ON_TIMEOUT -> true;
            case NONE, PIVOT, FOR_EACH, LOOP -> sum == times.size();
        };
    }
}
