package dev.warren.simulation.generated;

import dev.warren.Event;
import java.util.List;

/** The events that the sagas publish. The content of a request is the list of the updates that the saga has applied. */
final class Messages {

    /** @param attachment if present, the request equals no other, because arrays are compared by identity */
    @Event("sagas.perform.v1")
    record Perform(String key, String saga, String step, List<String> content, int[] attachment) {}

    @Event("sagas.undo.v1")
    record Undo(String key, String saga, String step, List<String> content) {}

    @Event("sagas.reminder.v1")
    record Reminder(String key, String saga, String step, long afterMillis) {}

    /** @param failure null if the saga has completed */
    @Event("sagas.ended.v1")
    record Ended(String key, String saga, String failure, String voucher, Basket basket) {}

    private Messages() {}
}
