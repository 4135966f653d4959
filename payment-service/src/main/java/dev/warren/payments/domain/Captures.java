package dev.warren.payments.domain;

import dev.warren.events.PaymentRefusal;
import dev.warren.events.PaymentStep;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Decision.Decided;
import dev.warren.payments.domain.Payment.Capturing;
import dev.warren.payments.domain.Payment.Declined;
import dev.warren.payments.domain.Payment.Unresolved;
import dev.warren.payments.provider.CaptureAnswer.Held;
import dev.warren.payments.provider.CaptureAnswer.Stage;
import dev.warren.payments.provider.CaptureAnswer.Waiting;
import dev.warren.payments.provider.Charge;
import dev.warren.payments.provider.Hold;
import dev.warren.payments.provider.ProviderTerms;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The steps of the payment table until the money is taken, or never will be. */
record Captures(ProviderTerms terms) {

    Decision<Payment, ProviderCall> begin(Bill bill, Instant now) {
        return call(new Capturing(bill, false, Asking.first(now, terms)), now);
    }

    /** The first reference that is stored is the only one by which money moves. */
    Decision<Payment, ProviderCall> opened(Capturing it, String reference, Instant now) {
        return it.reference() != null
                ? Decision.ignore()
                : askAnew(
                        new Capturing(it.bill(), reference, it.attempt(), it.isCancelled(), it.sequence(), it.asking()),
                        now);
    }

    /** Once a reference is stored, a hold without it is the late answer to an earlier call. */
    static Decision<Payment, ProviderCall> hold(Capturing it, Held held, Instant now) {
        return it.reference() == null || it.reference().equals(held.reference())
                ? Decision.become(new Unresolved(it, now, held.reason()))
                : Decision.ignore();
    }

    Decision<Payment, ProviderCall> waiting(Capturing it, int attempt, Waiting answer, Instant now) {
        Stage stage = answer.stage();
        if (attempt != it.attempt().number() || stage.compareTo(it.attempt().stage()) <= 0) {
            return attempt == it.attempt().number() ? rest(it, now) : Decision.ignore();
        }
        var action = stage.action();
        if (action != null && it.isCancelled() || stage == Stage.ANOTHER_METHOD && attempt >= Attempt.MOST) {
            return call(enter(it, answer, now, it.sequence(), now), now);
        }
        Bill bill = it.bill();
        Instant until =
                now.plus(action == null || stage == Stage.INSTRUCTIONS ? terms.bankWait() : terms.customerWait());
        PaymentStep step = action == null
                ? new PaymentStep.PaymentSettling(
                        bill.paymentId(),
                        bill.orderId(),
                        bill.userId(),
                        bill.amount(),
                        until,
                        bill.reference(),
                        bill.locale())
                : new PaymentStep.ActionRequired(
                        bill.paymentId(), bill.orderId(), bill.userId(), bill.amount(), action, until);
        return rest(enter(it, answer, until, it.sequence() + 1, now), now).publish(step, it.sequence() + 1, now);
    }

    private Capturing enter(Capturing it, Waiting answer, Instant until, long sequence, Instant now) {
        var attempt = new Attempt(it.attempt().number(), it.attempt().method(), answer.stage(), until, answer.reason());
        return new Capturing(it.bill(), it.reference(), attempt, it.isCancelled(), sequence, Asking.first(now, terms));
    }

    /** Until the next look, which is no later than the end of the wait. */
    private Decided<Payment, ProviderCall> rest(Capturing it, Instant now) {
        Instant until = it.attempt().until();
        Asking next = it.asking().polling(now, terms);
        if (it.attempt().stage() == Stage.AUTHENTICATION) {
            next = next.by(now.plus(terms.longestBackOff()));
        }
        return Decision.become(it.asking(until != null && now.isBefore(until) ? next.by(until) : next));
    }

    /** During an authentication, the same method again is a repeated request and not a new attempt. */
    static boolean takesAnother(Capturing it, String method, Instant now) {
        Attempt attempt = it.attempt();
        return needsAnother(it, now)
                || attempt.stage().action() != null
                        && !isOver(it, now)
                        && attempt.number() < Attempt.MOST
                        && !method.equals(attempt.method());
    }

    private static boolean needsAnother(Capturing it, Instant now) {
        return it.attempt().stage() == Stage.ANOTHER_METHOD && !isOver(it, now);
    }

    private static boolean isOver(Capturing it, Instant now) {
        return it.isCancelled() || it.attempt().isAbandoned(now);
    }

    Decision<Payment, ProviderCall> tryAnother(Capturing it, String method, Instant now) {
        var next = new Attempt(it.attempt().number() + 1, method, Stage.PROVIDER, null, null);
        return askAnew(new Capturing(it.bill(), it.reference(), next, false, it.sequence(), it.asking()), now);
    }

    static Decision<Payment, ProviderCall> declined(Capturing it, Instant now) {
        var reason = it.isCancelled() && it.reference() != null
                ? PaymentRefusal.ORDER_CANCELLED
                : PaymentRefusal.DECLINED_BY_PROVIDER;
        // A customer who chooses no other method has had one declined.
        boolean isAbandoned = !it.isCancelled()
                && it.attempt().isAbandoned(now)
                && it.attempt().stage() != Stage.ANOTHER_METHOD;
        return answer(new Declined(it.bill(), it.reference(), reason, new Answer(it.sequence() + 1, now), isAbandoned));
    }

    /** Also again: what was stored has the sequence and the time with which it was published first. */
    static Decision<Payment, ProviderCall> answer(Declined it) {
        return Decision.<Payment, ProviderCall>become(it)
                .publish(it.event(), it.answer().sequence(), it.answer().at());
    }

    Decision<Payment, ProviderCall> backOff(Capturing it, Instant now) {
        return Decision.become(it.asking(it.asking().afterUnknown(now, terms)));
    }

    /** A deadline that was read before the state moved on is no reason to ask. */
    Decision<Payment, ProviderCall> askAgain(Capturing it, Instant now) {
        if (now.isBefore(it.asking().deadline())) {
            return Decision.ignore();
        }
        return now.isBefore(validUntil(it))
                ? call(it.asking(it.asking().again(now, terms)), now)
                : Decision.become(new Unresolved(it, now));
    }

    /** Two calls that change the same payment at a time would only be in each other's way. */
    Decision<Payment, ProviderCall> askUnlessAsking(Capturing it, Instant now) {
        return it.attempt().stage() == Stage.PROVIDER
                ? Decision.become(it)
                : call(it.asking(it.asking().again(now, terms)), now);
    }

    Decision<Payment, ProviderCall> askAnew(Capturing it, Instant now) {
        return call(it.asking(Asking.first(now, terms)), now);
    }

    /** The review applies to this one call. If its outcome is unknown, the payment may be held again. */
    Decision<Payment, ProviderCall> retry(Capturing it, @Nullable Hold reviewed, Instant now) {
        return call(it.asking(Asking.first(now, terms)), reviewed, now);
    }

    private Decided<Payment, ProviderCall> call(Capturing it, Instant now) {
        return call(it, null, now);
    }

    private Decided<Payment, ProviderCall> call(Capturing it, @Nullable Hold reviewed, Instant now) {
        Attempt attempt = it.attempt();
        if (needsAnother(it, now)) {
            // The provider has no more to tell of a declined method, which must not be tried twice.
            return rest(it, now);
        }
        var charge = new Charge(
                it.orderId(),
                it.bill().userId(),
                it.bill().amount(),
                attempt.method(),
                attempt.number(),
                it.reference(),
                it.bill().returnUrl(),
                attempt.stage() != Stage.PROVIDER,
                it.bill().checkoutHash(),
                it.bill().reference());
        return Decision.<Payment, ProviderCall>become(it)
                .perform(
                        it.reference() != null && isOver(it, now)
                                ? new ProviderCall.Cancel(it.orderId(), it.reference(), attempt.number(), reviewed)
                                : new ProviderCall.Capture(charge, validUntil(it), reviewed));
    }

    /** A reference is never forgotten. */
    private Instant validUntil(Capturing it) {
        return it.reference() == null ? it.asking().validUntil(terms) : Instant.MAX;
    }
}
