package dev.warren.notifications.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.events.Channel;
import dev.warren.notifications.domain.NotificationStatus;
import io.micronaut.core.annotation.Introspected;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A notification to a customer. It contains no name or email address.
 *
 * @param template the email template: order-confirmed, order-cancelled, order-shipped, payment-settling,
 *     refund-succeeded or refund-failed
 * @param reason why the notification failed; null unless it failed
 * @param sentAt when the notification was sent; null if it was not sent
 * @param updatedAt when the notification entered its current status
 * @param resendable whether staff can resend the email now
 */
@Introspected
@JsonInclude(JsonInclude.Include.ALWAYS)
public record NotificationSummary(
        UUID id,
        UUID orderId,
        UUID userId,
        Channel channel,
        String template,
        NotificationStatus status,
        @Nullable String reason,
        @Nullable Instant sentAt,
        Instant updatedAt,
        boolean resendable) {}
