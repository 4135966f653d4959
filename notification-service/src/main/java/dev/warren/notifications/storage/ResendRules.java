package dev.warren.notifications.storage;

import dev.warren.notifications.domain.Topic;

/**
 * SQL conditions on whether the row {@code email} of {@code notifications} can be resent. They repeat the decider's
 * rules, so that lists offer only what it accepts. {@code serial} is that of {@link Topic}.
 */
final class ResendRules {

    /** Staff can resend the email: its original is finished, and another copy is allowed. */
    static final String BY_STAFF =
            unlessCopy("other.serial % 16 = 15 or other.serial % 16 = 0 and other.status not in ('SENT', 'FAILED')");

    /** The row is the last copy of an email of which all copies have failed, and another copy is allowed. */
    static final String AFTER_FAILURE =
            unlessCopy("other.serial % 16 = 15 or other.serial > email.serial or other.status <> 'FAILED'");

    private ResendRules() {}

    /**
     * The user is neither unknown nor erased, the email is not outdated, and neither its original nor a copy meets the condition. The
     * ids of an order's notifications share their first half.
     */
    private static String unlessCopy(String condition) {
        return """
                email.cancellation_reason is distinct from 'UNKNOWN_USER'
                and exists (select from recipients where user_id = email.user_id and not is_erased offset 0)
                and not exists (
                    select from notifications other
                    where other.notification_id
                            between (left(email.notification_id::text, 19) || '0000-000000000000')::uuid
                            and (left(email.notification_id::text, 19) || 'ffff-ffffffffffff')::uuid
                        and other.order_id = email.order_id
                        and (other.template = email.template and other.serial / 16 = email.serial / 16 and (%s)
                            or (email.template, other.template) in (
                                ('ORDER_CONFIRMED', 'ORDER_CANCELLED'),
                                ('PAYMENT_SETTLING', 'ORDER_CANCELLED'),
                                ('PAYMENT_SETTLING', 'ORDER_CONFIRMED'))
                            or (email.template, other.template) = ('ORDER_SHIPPED', 'ORDER_SHIPPED')
                                and other.serial / 16 > email.serial / 16
                                and other.details::json #>> '{shipment,number}' = email.details::json #>> '{shipment,number}'
                            or (email.template, other.template) = ('REFUND_SUCCEEDED', 'REFUND_FAILED')
                                and other.total_minor = email.total_minor and other.serial > email.serial
                                and (email.refund_reference is null or email.refund_reference = other.refund_reference))
                    -- Keeps this an index lookup for each email, and no join with the whole table.
                    offset 0)
                """.formatted(condition);
    }
}
