package dev.warren.system.simulation;

import dev.warren.events.OrderId;
import dev.warren.payments.provider.OutcomeUnknownException;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.PaymentProvider.CaptureAnswer;
import dev.warren.payments.provider.PaymentProvider.RefundAnswer;
import dev.warren.simulation.internal.Chance;
import dev.warren.simulation.internal.Fault;
import dev.warren.system.check.Amount;
import dev.warren.system.check.Books.Entry;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** A payment provider that honours idempotency keys, and often leaves it open whether it has moved the money. */
final class SimulatedProvider implements PaymentProvider {

    private final Chance chance;
    private final Clock clock;
    private final Map<String, Entry> done = new LinkedHashMap<>();

    /** Calls that were answered by a time-out and are carried out all the same, by key. */
    private final Map<String, Runnable> late = new LinkedHashMap<>();

    SimulatedProvider(Chance chance, Clock clock) {
        this.chance = chance;
        this.clock = clock;
    }

    List<Entry> ledger() {
        return List.copyOf(done.values());
    }

    boolean isLate() {
        return !late.isEmpty();
    }

    /** Carries out one of the calls that are late. */
    void catchUp() {
        List.copyOf(late.values()).get(chance.below(late.size())).run();
    }

    @Override
    public CaptureAnswer capture(String key, Money amount, String method) {
        Entry entry = call(key, () -> take(key, amount));
        return entry.reference() == null ? new CaptureAnswer.Declined() : new CaptureAnswer.Captured(entry.reference());
    }

    @Override
    public RefundAnswer refund(String key, String captureReference) {
        call(key, () -> giveBack(key, captureReference));
        return new RefundAnswer.Refunded(reference(key));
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

    private Entry giveBack(String key, String captureReference) {
        Amount captured = done.values().stream()
                .filter(it -> captureReference.equals(it.reference()))
                .findFirst()
                .orElseThrow()
                .amount();
        var back = new Amount(-captured.minor(), captured.currency());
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
