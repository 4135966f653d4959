package dev.warren.system.check;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Everything a check needs to know of one run, of the real system or of a simulated one, taken when it was quiet. What nobody
 * can tell is absent, and then {@link Checker#unknown} names the invariants that cannot be computed.
 *
 * @param calls what the clients asked and were answered, in the order of asking: all of them, from the system's first order on
 */
public record Evidence(
        Instant takenAt,
        Limits limits,
        Optional<List<Call>> calls,
        Ledger books,
        Traffic traffic,
        Optional<Broker> broker,
        Optional<Mailroom> mailroom,
        Optional<Instances> instances,
        Optional<List<Resource>> resources) {

    /**
     * The broker at rest.
     *
     * @param queues every queue that must be empty: no journal, no dead letters, no registry
     */
    public record Broker(List<Queue> queues, Set<Binding> bindings, Set<Binding> catalogue) {

        public record Queue(String name, long ready, long unacknowledged) {}

        public record Binding(String exchange, String queue, String routingKey) {}
    }

    /**
     * What the mail server saw.
     *
     * @param windows how often it took a mail and the sender could not have known or recorded it: each may cost one duplicate
     */
    public record Mailroom(List<Mail> mails, Set<String> refused, int windows) {

        /**
         * @param order that it is about, or null if it names none
         * @param template ORDER_CONFIRMED or ORDER_CANCELLED, by its subject; otherwise the subject
         */
        public record Mail(
                String messageId, String to, @Nullable UUID order, String template) {}
    }

    /** Who runs, and who is believed to. An instance reads {@code service@port}. */
    public record Instances(Set<String> live, Map<String, Set<String>> views, List<Pause> pauses) {

        /** When the others saw what; null is never. */
        public record Pause(
                String instance,
                Instant paused,
                @Nullable Instant suspect,
                @Nullable Instant gone,
                Instant resumed,
                @Nullable Instant returned) {}
    }

    /**
     * Something that must come back to what it was, such as connections or threads.
     *
     * @param tolerance how far it may be above the baseline for reasons of its own
     */
    public record Resource(String name, long baseline, long now, long tolerance) {}
}
