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
        for (Plan.Part part : plan.parts()) {
            long actual = times.getOrDefault(part.name(), 0L);
            boolean runs = part.action() != Plan.Action.WAIT && (order.extra() || !part.isConditional());
            // Either release may have finished an instance that the old one started.
            boolean isOptional = ending.completed()
                    ? part.equals(Plan.ADDED) && order instanceof Order.Old
                    : part.compensation() == Plan.Compensation.NOT_NEEDED;
            if (isOptional ? actual > 1 : actual != (ending.completed() && runs ? 1 : 0)) {
                faults.add("%s is in effect %s times after %s".formatted(part.name(), actual, ending));
            }
            if (runs && part.action() != Plan.Action.NOTIFY) {
                receipts.add(Participants.receipt(plan.name(), part.name()));
            }
        }
        if (!Objects.equals(ending.voucher(), order.voucher())
                || (ending.completed() && !ending.receipts().equals(receipts.toString()))) {
            faults.add("the data ended as " + ending);
        }
        return faults;
    }
}
