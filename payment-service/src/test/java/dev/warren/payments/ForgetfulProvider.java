package dev.warren.payments;

import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.Charge;
import dev.warren.payments.provider.NextAction;
import dev.warren.payments.provider.OutcomeUnknownException;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.joda.money.Money;

/** A provider in memory that keeps its promise and no more: it moves money once per key for the 24 hours that it knows the key. */
public final class ForgetfulProvider implements PaymentProvider {

    private static final Duration KEYS_KEPT = Duration.ofHours(24);

    /** What goes wrong on the way to the provider or back. */
    public enum Trouble {
        NONE,
        NOT_REACHED,
        REPLY_LOST
    }

    private record Known(Object answer, Instant at) {}

    private final InstantSource clock;
    private final boolean declines;
    private final boolean refusesRefunds;
    private final Map<String, Known> known = new HashMap<>();
    private Trouble trouble = Trouble.NONE;
    private int captures;
    private int refunds;

    public ForgetfulProvider(InstantSource clock, boolean declines, boolean refusesRefunds) {
        this.clock = clock;
        this.declines = declines;
        this.refusesRefunds = refusesRefunds;
    }

    public void next(Trouble next) {
        trouble = next;
    }

    public int captures() {
        return captures;
    }

    public int refunds() {
        return refunds;
    }

    @Override
    public CaptureAnswer capture(Charge charge) {
        return (CaptureAnswer) call(charge.key(), () -> {
            if (declines) {
                return new CaptureAnswer.Refused();
            }
            return new CaptureAnswer.Taken("capture-" + ++captures);
        });
    }

    @Override
    public Refund refund(String key, String captureReference, Money amount) {
        return (Refund) call(key, () -> {
            if (refusesRefunds) {
                return new Refund(key, amount, RefundStatus.FAILED, null);
            }
            return new Refund(key, amount, RefundStatus.SUCCEEDED, "refund-" + ++refunds);
        });
    }

    @Override
    public CaptureAnswer cancel(String reference) {
        throw new AssertionError("nothing was opened");
    }

    @Override
    public Optional<NextAction> authentication(String reference) {
        return Optional.empty();
    }

    @Override
    public Returns look(String captureReference) {
        throw new AssertionError("nothing is pending");
    }

    private Object call(String key, Supplier<Object> work) {
        if (trouble == Trouble.NOT_REACHED) {
            throw new OutcomeUnknownException("not reached");
        }
        var remembered = known.get(key);
        if (remembered == null || !clock.instant().isBefore(remembered.at().plus(KEYS_KEPT))) {
            remembered = new Known(work.get(), clock.instant());
            known.put(key, remembered);
        }
        if (trouble == Trouble.REPLY_LOST) {
            throw new OutcomeUnknownException("the reply was lost");
        }
        return remembered.answer();
    }
}
