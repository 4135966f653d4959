package dev.warren.system.check;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The rows of the four databases. They are lists, because a second row with the same id is a violation to find.
 *
 * @param timelines the events that the orders received and published, each in the order of handling
 */
public record Ledger(
        List<Order> orders,
        List<Account> accounts,
        List<Reservation> reservations,
        List<Payment> payments,
        List<Entry> ledger,
        List<Recipient> recipients,
        List<Notification> notifications,
        List<Line> timelines) {

    /**
     * @param reason of a cancellation, as order-service shows it, or null
     * @param outstanding what a cancelled order still waits for: NOTHING, RELEASE, REFUND, RELEASE_AND_REFUND; null
     *     unless cancelled
     * @param sequence of its last event
     * @param awaiting the approvers that have yet to answer, separated by commas, or null
     * @param refusedBy the approver that refused it, those that missed the deadline, or null
     * @param confirmedAt null if it was never confirmed, or only earlier releases have changed it since
     */
    public record Order(
            UUID id,
            UUID userId,
            Amount total,
            @Nullable String key,
            String status,
            @Nullable String reason,
            @Nullable String outstanding,
            long sequence,
            @Nullable Instant deadline,
            @Nullable String awaiting,
            @Nullable String refusedBy,
            @Nullable String refusalCode,
            @Nullable Instant confirmedAt) {

        /** An earlier release keeps the approvers' names when it cancels the order. */
        boolean awaitsApproval() {
            return status.equals("PLACED") && awaiting != null;
        }

        boolean isOpen() {
            return !status.equals("CONFIRMED") && !status.equals("CANCELLED");
        }

        /** An order holds credit from the reservation until it is confirmed or cancelled. */
        boolean holdsCredit() {
            return !isFree() && (status.equals("CREDIT_RESERVED") || awaitsApproval());
        }

        boolean isFree() {
            return total.minor() == 0;
        }

        boolean isSettled() {
            return status.equals("CONFIRMED") || status.equals("CANCELLED") && "NOTHING".equals(outstanding);
        }
    }

    /**
     * @param reserved for the unpaid orders that were placed under a limit
     * @param sequence of the last event about the user
     */
    public record Account(UUID userId, Amount limit, Amount reserved, boolean isErased, long sequence) {}

    /**
     * @param status RESERVED, WAIVED, PAID, REFUSED, RELEASED or TOMBSTONE
     * @param amount null where nothing was reserved
     */
    public record Reservation(
            UUID orderId,
            UUID userId,
            String status,
            @Nullable Amount amount) {}

    /**
     * @param id null of a tombstone, as are amount and references
     * @param reason of a decline, or null
     * @param returned what it records as returned, in minor units; null unless there is more to it than one whole refund
     * @param kept what rightly stays at the provider after a cancellation, in minor units: the customer was repaid
     *     another way, or the shop cancelled the refund; null for nothing
     * @param refunds the amounts that it has asked the provider to refund, without those that were withdrawn or
     *     cancelled, in minor units by key; may be null unless there is more to it than one whole refund
     * @param isLeftToOperator whether it is listed for an operator, or one has decided on money that it owed
     */
    public record Payment(
            @Nullable UUID id,
            UUID orderId,
            @Nullable Amount amount,
            String status,
            @Nullable String reason,
            @Nullable String captureReference,
            @Nullable String refundReference,
            @Nullable Long returned,
            @Nullable Long kept,
            @Nullable Map<String, Long> refunds,
            boolean isLeftToOperator) {}

    /**
     * One entry of the provider's ledger.
     *
     * @param kind CAPTURE, DECLINE or REFUND
     * @param orderId the order that the key names, or null if it names none
     * @param amount positive for a capture, negative for a refund, zero for a decline
     * @param captureReference the capture that a refund reverses; otherwise null
     */
    public record Entry(
            String key,
            String kind,
            @Nullable UUID orderId,
            @Nullable String reference,
            Amount amount,
            @Nullable String captureReference,
            Instant at) {

        /** A lost dispute is entered as a refund, under the dispute's id. */
        boolean isChargeback() {
            return kind.equals("REFUND") && reference != null && reference.startsWith("du_");
        }
    }

    /** @param email null if it was never received, or is erased */
    public record Recipient(UUID userId, @Nullable String email, boolean isErased) {}

    /**
     * @param template ORDER_CONFIRMED or ORDER_CANCELLED; of every further mail about the order its kind, # and its serial
     * @param failure the reason of a FAILED one, or null
     */
    public record Notification(
            UUID id,
            UUID orderId,
            UUID userId,
            String template,
            String status,
            @Nullable String failure) {}

    /** @param said true for a published event, and false for a received one */
    public record Line(UUID orderId, UUID eventId, boolean said) {}
}
