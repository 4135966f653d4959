package dev.warren.payments.ledger;

import dev.warren.events.PaymentStep.Outcome;
import dev.warren.payments.ledger.Movement.Type;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The state of a captured payment at one moment.
 *
 * @param changedAt when the state began; null for an opening state, which the payment had before the ledger existed
 * @param outflows all its refunds, repayments and chargebacks, oldest first
 * @param units the units of each return, by its number, as far as they are known
 */
public record Snapshot(
        Account account,
        @Nullable Instant changedAt,
        Movement sale,
        List<Movement> outflows,
        Map<Integer, List<Units>> units) {

    /** The state that the provider reports. */
    public Snapshot(Account account, Money paid, Instant now, Returns returns) {
        this(account, now, sale(account, paid, now), outflows(account, paid, now, returns), Map.of());
    }

    static Movement sale(Account account, Money paid, Instant capturedAt) {
        UUID id = Objects.requireNonNullElse(account.paymentId(), account.orderId());
        return new Movement(id, Type.SALE, "", paid, capturedAt, "CAPTURED", account.captureReference(), null, null);
    }

    private static List<Movement> outflows(Account account, Money paid, Instant now, Returns returns) {
        UUID id = account.orderId();
        var outflows = new ArrayList<Movement>();
        for (Refund it : returns.refunds()) {
            Type type = it.status() == RefundStatus.REPAID ? Type.REPAYMENT : Type.REFUND;
            outflows.add(new Movement(
                    id, type, it.key(), it.amount(), now, it.status().name(), it.reference(), null, null));
        }
        for (Dispute it : returns.disputes()) {
            if (it.outcome() == Outcome.LOST) {
                Money amount = it.amount().isSameCurrency(paid) ? it.amount() : paid;
                outflows.add(new Movement(
                        id, Type.CHARGEBACK, it.reference(), amount, now, "LOST", it.reference(), null, null));
            }
        }
        return outflows;
    }
}
