package dev.warren.internal.saga;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;

/**
 * A pending reminder is stored under its position in the step. The instance also stores the reminders that the step
 * had, so that a release can remove, reorder or delay them.
 */
final class ReminderFormat {

    private record Reminder(String event, long millis) {}

    private static final List<BiPredicate<Reminder, Reminder>> BEST_MATCH_FIRST =
            List.of(Reminder::equals, (a, b) -> a.event().equals(b.event()), (a, b) -> a.millis() == b.millis());

    private ReminderFormat() {}

    private static List<Reminder> of(Step<?> step) {
        return step.flow().reminders().stream()
                .map(it -> new Reminder(it.type().getSimpleName(), it.after().toMillis()))
                .toList();
    }

    static void write(JsonGenerator json, Step<?> step, SagaEventTypes types) throws IOException {
        for (var reminder : step.flow().reminders()) {
            json.writeStartObject();
            json.writeStringField("event", reminder.type().getSimpleName());
            json.writeStringField("name", types.name(reminder.type()));
            json.writeNumberField("after", reminder.after().toMillis());
            json.writeEndObject();
        }
    }

    /**
     * Returns the pending reminders of a step under their current names, without those that were removed.
     *
     * @param written what {@link #write} has stored
     */
    static Map<String, StepState> relocate(
            Step<?> step, JsonNode written, Map<String, StepState> pending, SagaEventTypes types) {
        var former = new ArrayList<Reminder>();
        written.forEach(it -> former.add(
                new Reminder(currentClass(step, it, types), it.path("after").asLong())));
        List<Reminder> current = of(step);
        if (former.equals(current)) {
            return pending;
        }
        int[] positions = match(former, current);
        var moved = new HashMap<String, StepState>();
        pending.forEach((name, state) -> {
            int from = position(name);
            int to = positions[from];
            if (to >= 0) {
                long later = current.get(to).millis() - former.get(from).millis();
                Instant due = state.due() == null ? null : state.due().plusMillis(later);
                moved.put(
                        StepNames.reminder(owner(name), to),
                        StepChange.from(state).withDue(due).build());
            }
        });
        return moved;
    }

    private static String currentClass(Step<?> step, JsonNode written, SagaEventTypes types) {
        String name = SagaEventTypes.withoutVersion(written.path("name").asText());
        return step.flow().reminders().stream()
                .filter(it ->
                        SagaEventTypes.withoutVersion(types.name(it.type())).equals(name))
                .map(it -> it.type().getSimpleName())
                .findFirst()
                .orElse(written.path("event").asText());
    }

    /** Returns the current position of each former reminder, or -1. */
    private static int[] match(List<Reminder> former, List<Reminder> current) {
        var positions = new int[former.size()];
        Arrays.fill(positions, -1);
        var isTaken = new boolean[current.size()];
        for (var matches : BEST_MATCH_FIRST) {
            for (int from = 0; from < positions.length; from++) {
                for (int to = 0; to < isTaken.length && positions[from] < 0; to++) {
                    if (!isTaken[to] && matches.test(former.get(from), current.get(to))) {
                        positions[from] = to;
                        isTaken[to] = true;
                    }
                }
            }
        }
        return positions;
    }

    /** For an instance that has stored only positions: returns whether the step could have scheduled these times. */
    static boolean fit(Step<?> step, Map<String, StepState> pending) {
        List<Reminder> current = of(step);
        long longest = current.stream().mapToLong(Reminder::millis).max().orElse(0);
        var starts = new HashMap<String, List<Instant>>();
        var lastPending = new HashMap<String, Long>();
        for (var it : pending.entrySet()) {
            if (position(it.getKey()) >= current.size()) {
                return false;
            }
            long millis = current.get(position(it.getKey())).millis();
            Instant due = it.getValue().due();
            if (due != null) {
                starts.computeIfAbsent(owner(it.getKey()), name -> new ArrayList<>())
                        .add(due.minusMillis(millis));
                lastPending.merge(owner(it.getKey()), millis, Math::max);
            }
        }
        return starts.entrySet().stream()
                .allMatch(it -> it.getValue().size() == 1
                        ? lastPending.getOrDefault(it.getKey(), 0L) == longest
                        : it.getValue().stream().distinct().count() == 1);
    }

    private static String owner(String reminder) {
        return Objects.requireNonNull(StepNames.ownerOfReminder(reminder));
    }

    private static int position(String reminder) {
        return Integer.parseInt(reminder.substring(reminder.lastIndexOf('/') + 1)) - 1;
    }
}
