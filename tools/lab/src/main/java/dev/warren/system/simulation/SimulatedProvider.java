package dev.warren.system.simulation;

import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.Charge;
import dev.warren.payments.provider.NextAction;
import dev.warren.payments.provider.OutcomeUnknownException;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.RefundBasis;
import dev.warren.payments.provider.Returns;
import dev.warren.simulation.internal.Chance;
import dev.warren.simulation.internal.Fault;
import dev.warren.system.check.Amount;
import dev.warren.system.check.Ledger.Entry;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** A payment provider that honours idempotency keys, and often leaves it open whether it has moved the money. */
class SimulatedProvider implements PaymentProvider, Acquirer {

    private final Chance chance;
    private final Clock clock;
    private final Map<String, Entry> done = new LinkedHashMap<>();

    /** Calls that were answered by a time-out and are carried out all the same, by key. */
    private final Map<String, Runnable> late = new LinkedHashMap<>();

    SimulatedProvider(Chance chance, Clock clock) {
        this.chance = chance;
        this.clock = clock;
    }

    @Override
    public PaymentProvider client() {
        return this;
    }

    @Override
    public String method(UserId user) {
        return "pm_card_visa";
    }

    @Override
    public List<Entry> ledger() {
        return List.copyOf(done.values());
    }

    @Override
    public boolean isLate() {
        return !late.isEmpty();
    }

    /** Carries out one of the calls that are late. */
    @Override
    public void catchUp() {
        List.copyOf(late.values()).get(chance.below(late.size())).run();
    }

    @Override
    public CaptureAnswer capture(Charge charge) {
        return capture(charge.key(), charge.amount());
    }

    CaptureAnswer capture(String key, Money amount) {
        Entry entry = call(key, () -> take(key, amount));
        return entry.reference() == null ? new CaptureAnswer.Refused() : new CaptureAnswer.Taken(entry.reference());
    }

    @Override
    public Refund refund(String key, String captureReference, Money amount) {
        call(key, () -> giveBack(key, captureReference, amount));
        return new Refund(key, amount, Refund.RefundStatus.SUCCEEDED, reference(key));
    }

    /** It has no dashboard and no disputes, so no basis becomes outdated. */
    @Override
    public Refund refund(String key, String captureReference, Money amount, RefundBasis basis) {
        return refund(key, captureReference, amount);
    }

    @Override
    public CaptureAnswer cancel(String reference) {
        throw new IllegalStateException("The simulated provider has no open payments, so none can be cancelled");
    }

    @Override
    public Optional<NextAction> authentication(String reference) {
        return Optional.empty();
    }

    @Override
    public Returns look(String captureReference) {
        throw new IllegalStateException("The simulated provider has no pending refunds, so none can be looked up");
    }

    private Entry call(String key, Supplier<Entry> action) {
        if (chance.happens(Fault.PROVIDER_AWAY)) {
            throw new OutcomeUnknownException("the provider answers 500");
        }
        if (late.containsKey(key)) {
            throw new OutcomeUnknownException("the provider is still at it");
        }
        if (!done.containsKey(key) && chance.happens(Fault.PROVIDER_LATE)) {
            late.put(key, () -> {
                late.remove(key);
                done.put(key, action.get());
            });
            throw new OutcomeUnknownException("no answer in time");
        }
        Entry entry = done.computeIfAbsent(key, it -> action.get());
        if (chance.happens(Fault.PROVIDER_REPLY_LOST)) {
            throw new OutcomeUnknownException("the connection was reset");
        }
        return entry;
    }

    private Entry take(String key, Money amount) {
        String currency = amount.getCurrencyUnit().getCode();
        return chance.happens(Fault.PROVIDER_DECLINES)
                ? entry(key, "DECLINE", null, new Amount(0, currency), null)
                : entry(key, "CAPTURE", reference(key), new Amount(amount.getAmountMinorLong(), currency), null);
    }

    /** Unlike a real provider, it refunds more than remains, so that the checker sees such a request. */
    private Entry giveBack(String key, String captureReference, Money amount) {
        var back = new Amount(
                -amount.getAmountMinorLong(), amount.getCurrencyUnit().getCode());
        return entry(key, "REFUND", reference(key), back, captureReference);
    }

    private static String reference(String key) {
        return "at-" + key;
    }

    private Entry entry(
            String key, String kind, @Nullable String reference, Amount amount, @Nullable String captureReference) {
        return new Entry(key, kind, orderOf(key), reference, amount, captureReference, clock.instant());
    }

    /** Keys read {@code <direction>-<order>}. */
    private static UUID orderOf(String key) {
        return OrderId.parse(key.substring(key.indexOf('-') + 1).substring(0, 36))
                .value();
    }
}
