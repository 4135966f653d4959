package dev.warren.system.check;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The input of a check: the state of a real or simulated system after it became idle. A part that could not be
 * collected is absent, and {@link Checker#unknown} names the invariants that need it.
 *
 * @param calls all requests of the clients since the system's first order, with their outcomes, in the order of sending
 */
public record Evidence(
        Instant takenAt,
        Limits limits,
        Optional<List<Call>> calls,
        Ledger books,
        Traffic traffic,
        Optional<Broker> broker,
        Optional<ReceivedEmails> receivedEmails,
        Optional<Instances> instances,
        Optional<List<Resource>> resources) {

    /**
     * The queues and bindings of the idle broker.
     *
     * @param queues every queue that must be empty, which excludes the journal, the dead letters and the registry
     */
    public record Broker(List<Queue> queues, Set<Binding> bindings, Set<Binding> catalogue) {

        public record Queue(String name, long ready, long unacknowledged) {}

        public record Binding(String exchange, String queue, String routingKey) {}
    }

    /**
     * The emails that the mail server received.
     *
     * @param windows how often it accepted an email that the sender could not record; each may cause one duplicate
     */
    public record ReceivedEmails(List<Mail> mails, Set<String> refused, int windows) {

        /**
         * @param order that it is about, or null if it names none
         * @param template ORDER_CONFIRMED or ORDER_CANCELLED, by its subject; otherwise the subject
         */
        public record Mail(
                String messageId, String to, @Nullable UUID order, String template) {}
    }

    /** The running instances, and each one's view of the registry. An instance is named {@code service@port}. */
    public record Instances(Set<String> live, Map<String, Set<String>> views, List<Pause> pauses) {

        /** When the registry showed each state of a paused instance; null if it never did. */
        public record Pause(
                String instance,
                Instant paused,
                @Nullable Instant suspect,
                @Nullable Instant gone,
                Instant resumed,
                @Nullable Instant returned) {}
    }

    /**
     * A count that must return to its baseline, such as that of connections or threads.
     *
     * @param tolerance how far it may normally exceed the baseline
     */
    public record Resource(String name, long baseline, long now, long tolerance) {}
}
