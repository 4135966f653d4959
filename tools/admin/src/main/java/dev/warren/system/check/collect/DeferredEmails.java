package dev.warren.system.check.collect;

import dev.warren.system.check.Invariant;
import dev.warren.system.check.Violation;
import java.util.Set;

/**
 * The emails that their recipients' servers defer, such as for a full mailbox. They are retried for days.
 *
 * @param names as a violation gives them
 */
record DeferredEmails(Set<String> names) {

    /** A refusal of the shop's account is the shop's fault. */
    static final String CONDITION = "status = 'SENDING' and put_off_since is not null and not is_account_refused";

    private static final String NAMES =
            "select concat_ws('#', template, nullif(serial, 0)) || ' of order ' || order_id from notifications where "
                    + CONDITION;

    static DeferredEmails in(Snapshot notifications) {
        return new DeferredEmails(Set.copyOf(notifications.rows(String.class, NAMES)));
    }

    /** Returns whether a violation states only that one of these emails is not sent yet. */
    boolean explain(Violation violation) {
        return violation.invariant() == Invariant.I13
                && violation.actual().startsWith("SENDING")
                && names.contains(violation.which());
    }
}
