package dev.warren.system.check;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The published events, their consumers, and what became of them.
 *
 * @param hears the types that each service is bound to, by service
 * @param events every published event, without duplicates; it may include the {@code poison} messages
 */
public record Traffic(
        Map<String, Set<String>> hears,
        List<Event> events,
        Map<String, Set<UUID>> inboxes,
        Map<String, Set<UUID>> outboxes,
        List<Parked> parked,
        List<Poison> poison) {

    /** For a period whose events the journal no longer stores. */
    public static final Traffic FORGOTTEN = new Traffic(Map.of(), List.of(), Map.of(), Map.of(), List.of(), List.of());

    /**
     * @param type the wire name of its newest version, whichever was published; the first part names the aggregate
     * @param order the correlation id, or null
     * @param cause the id of the message that caused it; null if a command, a deadline or the result of a call did
     * @param amount total, amount or limit, or null
     * @param reason of a refusal, a decline, a cancellation or a failure, the action that a payment requires, or the
     *     outcome of a dispute; otherwise null
     * @param approver of an answer to an approval request; otherwise null
     * @param byStaff of a cancellation
     * @param abandoned of a declined payment
     * @param contents the lines or units in an order's event, or null
     */
    public record Event(
            UUID id,
            String type,
            UUID subject,
            long sequence,
            Instant at,
            @Nullable UUID order,
            @Nullable UUID cause,
            @Nullable Amount amount,
            @Nullable String reason,
            @Nullable String approver,
            boolean byStaff,
            boolean abandoned,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Contents contents) {

        /** An event without flags that is not an approver's answer. */
        public Event(
                UUID id,
                String type,
                UUID subject,
                long sequence,
                Instant at,
                @Nullable UUID order,
                @Nullable UUID cause,
                @Nullable Amount amount,
                @Nullable String reason) {
            this(id, type, subject, sequence, at, order, cause, amount, reason, null, false, false, null);
        }

        /**
         * An approver's answer. Its sequence and cause are left out, because order-service ignores them.
         *
         * @param code null for a grant
         */
        public static Event ofApprover(
                UUID id, String type, UUID order, Instant at, String approver, @Nullable String code) {
            return new Event(id, type, order, 1, at, order, null, null, code, approver, false, false, null);
        }

        /** Returns a copy without an amount. */
        public Event withoutAmount() {
            return new Event(
                    id, type, subject, sequence, at, order, cause, null, reason, approver, byStaff, abandoned,
                    contents);
        }

        Contents contentsOrNone() {
            return contents == null ? Contents.NONE : contents;
        }

        /** Returns the type without its version, so that a new version of an event needs no change of the checks. */
        public String kind() {
            int version = type.lastIndexOf(".v");
            return version < 0 ? type : type.substring(0, version);
        }

        /** An event of an added service. Only its delivery is checked, so it is the first event of its own subject. */
        public static Event ofAddedService(UUID id, String type) {
            return new Event(id, type, id, 1, Instant.EPOCH, null, null, null, null);
        }
    }

    /** @param messageId null if the message had none */
    public record Parked(
            String service,
            @Nullable String messageId,
            @Nullable String reason) {}

    /**
     * @param service that must park it: a message that reaches two services is listed twice
     * @param messageId null if it has none
     */
    public record Poison(String service, @Nullable String messageId) {}
}
