package dev.warren.simulation.generated;

import dev.warren.Event;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** All generated sagas use the same replies, so each also receives the replies to the others. */
final class Messages {

    @Event("sagas.perform.v1")
    record Perform(String key, String saga, String step) {}

    @Event("sagas.undo.v1")
    record Undo(String key, String saga, String step) {}

    @Event("sagas.completed.v1")
    record Completed(String key, String saga, String voucher, List<String> receipts) {}

    @Event("sagas.failed.v1")
    record Failed(String key, String saga, String voucher) {}

    /** Arrives without a request. */
    @Event("partner.arrived.v1")
    record Arrived(String key) {}

    /** Arrives for every key. */
    @Event("partner.certain.v1")
    record Certain(String key) {}

    @Event("partner.touched.v1")
    record Touched(String key) {}

    @Event("sagas.reminder.v1")
    record Reminder(String key) {}

    interface Done {
        String receipt();
    }

    @Event("partner.done-0.v1")
    record Done0(String key, String receipt) implements Done {}

    @Event("partner.done-1.v1")
    record Done1(String key, String receipt) implements Done {}

    @Event("partner.done-2.v1")
    record Done2(String key, String receipt) implements Done {}

    @Event("partner.refused-0.v1")
    record Refused0(String key) {}

    @Event("partner.refused-1.v1")
    record Refused1(String key) {}

    @Event("partner.refused-2.v1")
    record Refused2(String key) {}

    @Event("partner.undone-0.v1")
    record Undone0(String key) {}

    @Event("partner.undone-1.v1")
    record Undone1(String key) {}

    @Event("partner.undone-2.v1")
    record Undone2(String key) {}

    /** The replies to the step at one position. */
    record Replies(
            BiFunction<String, String, Done> done, Function<String, Object> refused, Function<String, Object> undone) {
        Class<? extends Done> doneType() {
            return done.apply("", "").getClass();
        }

        Class<?> refusedType() {
            return refused.apply("").getClass();
        }

        Class<?> undoneType() {
            return undone.apply("").getClass();
        }
    }

    static final List<Replies> REPLIES = List.of(
            new Replies(Done0::new, Refused0::new, Undone0::new),
            new Replies(Done1::new, Refused1::new, Undone1::new),
            new Replies(Done2::new, Refused2::new, Undone2::new));

    private Messages() {}
}
